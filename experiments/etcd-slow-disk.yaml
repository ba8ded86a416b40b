# etcd's defaults on a disk where one WAL sync in 400 takes 2.5 s.
system: etcd
name: etcd-slow-disk
kind: steady
observeMs: 60000
trials: 18
concurrency: 6
cluster:
  nodes: 3
  heartbeatMs: 100
  electionTimeout: 1000
  preVote: true
  clientLoadPerSecond: 20
environment:
  persist: 0+0.25%:2500
