# etcd 3.4 as installed. How its members elect is predicted, too: docs/real-systems.md has the result.
system: etcd
name: etcd-defaults
trials: 1000
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 100
  electionTimeout: 1000
  clientLoadPerSecond: 10
