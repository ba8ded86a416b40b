# Slow WAL syncs around the election timeout, without PreVote: the leader survives most of them.
system: etcd
name: etcd-slow-disk-marginal
kind: steady
observeMs: 60000
trials: 16
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 50
  electionTimeout: 500
  preVote: false
  clientLoadPerSecond: 10
environment:
  persist: 0+2%:uniform:200:900
