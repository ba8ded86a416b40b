# etcd without PreVote, between sites 15 ms apart.
system: etcd
name: etcd-regions
trials: 1000
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 30
  electionTimeout: 240
  latency: 15
  preVote: false
  clientLoadPerSecond: 0
