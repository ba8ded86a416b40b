# PreVote, which etcd enables by default since 3.5, between sites 20 ms apart.
system: etcd
name: etcd-pre-vote
trials: 1000
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 50
  electionTimeout: 500
  latency: 20
  preVote: true
  clientLoadPerSecond: 10
