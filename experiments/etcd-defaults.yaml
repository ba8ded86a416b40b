# etcd 3.4 with its defaults, which lack PreVote. Its elections are also predicted: see docs/systems.md.
system: etcd
name: etcd-defaults
trials: 1000
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 100
  electionTimeout: 1000
  preVote: false
  clientLoadPerSecond: 10
