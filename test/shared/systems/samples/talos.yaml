cluster:
  etcd:
    extraArgs:
      heartbeat-interval: '400'
      election-timeout: '4000'
