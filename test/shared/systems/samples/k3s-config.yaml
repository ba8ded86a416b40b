# /etc/rancher/k3s/config.yaml
cluster-init: true
write-kubeconfig-mode: '0644'
tls-san:
  - kube.example.org
etcd-expose-metrics: true
etcd-arg:
  - quota-backend-bytes=4294967296
