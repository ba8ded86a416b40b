# Five etcd members, 5 ms apart, with a fifth of the default timeouts.
system: etcd
name: etcd-five
trials: 1000
concurrency: 4
cluster:
  nodes: 5
  heartbeatMs: 20
  electionTimeout: 200
  latency: 5
  preVote: false
  clientLoadPerSecond: 0
