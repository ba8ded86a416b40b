# Seven ticks per timeout, 5 ms links, and slow WAL syncs of any length.
system: etcd
name: etcd-slow-disk-tail
kind: steady
observeMs: 60000
trials: 12
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 60
  electionTimeout: 420
  preVote: true
  latency: 5
  clientLoadPerSecond: 8
environment:
  persist: 0+2.5%:exponential:600
