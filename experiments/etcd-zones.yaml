# etcd without PreVote, with clients, on links whose delay varies.
system: etcd
name: etcd-zones
trials: 1000
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 25
  electionTimeout: 350
  latency: lognormal:3:0.4
  preVote: false
  clientLoadPerSecond: 10
