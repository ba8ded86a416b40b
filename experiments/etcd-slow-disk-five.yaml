# Five members with short timeouts, on disks whose slow WAL syncs have a long tail.
system: etcd
name: etcd-slow-disk-five
kind: steady
observeMs: 60000
trials: 12
concurrency: 3
cluster:
  nodes: 5
  heartbeatMs: 30
  electionTimeout: 300
  preVote: true
  clientLoadPerSecond: 10
environment:
  persist: 2+1.5%:lognormal:350:0.5
