# etcd's defaults while the members are paused in turn for 0.8 to 2.2 s, whether or not they are the leader.
system: etcd
name: etcd-pauses
kind: steady
observeMs: 60000
trials: 16
concurrency: 4
cluster:
  nodes: 3
  heartbeatMs: 100
  electionTimeout: 1000
  preVote: true
  clientLoadPerSecond: 0
conditions:
  timeline:
    - { atMs: 500, action: { type: pause, node: 1 } }
    - { atMs: 2000, action: { type: resume, node: 1 } }
    - { atMs: 4513, action: { type: pause, node: 3 } }
    - { atMs: 5413, action: { type: resume, node: 3 } }
    - { atMs: 8526, action: { type: pause, node: 3 } }
    - { atMs: 10626, action: { type: resume, node: 3 } }
    - { atMs: 12539, action: { type: pause, node: 2 } }
    - { atMs: 13739, action: { type: resume, node: 2 } }
    - { atMs: 16552, action: { type: pause, node: 1 } }
    - { atMs: 18352, action: { type: resume, node: 1 } }
    - { atMs: 20565, action: { type: pause, node: 1 } }
    - { atMs: 21365, action: { type: resume, node: 1 } }
    - { atMs: 24578, action: { type: pause, node: 2 } }
    - { atMs: 26778, action: { type: resume, node: 2 } }
    - { atMs: 28591, action: { type: pause, node: 3 } }
    - { atMs: 29991, action: { type: resume, node: 3 } }
    - { atMs: 32604, action: { type: pause, node: 1 } }
    - { atMs: 33704, action: { type: resume, node: 1 } }
    - { atMs: 36617, action: { type: pause, node: 2 } }
    - { atMs: 38517, action: { type: resume, node: 2 } }
    - { atMs: 40630, action: { type: pause, node: 2 } }
    - { atMs: 41630, action: { type: resume, node: 2 } }
    - { atMs: 44643, action: { type: pause, node: 3 } }
    - { atMs: 46343, action: { type: resume, node: 3 } }
    - { atMs: 48656, action: { type: pause, node: 2 } }
    - { atMs: 49956, action: { type: resume, node: 2 } }
    - { atMs: 52669, action: { type: pause, node: 1 } }
    - { atMs: 54669, action: { type: resume, node: 1 } }
    - { atMs: 56682, action: { type: pause, node: 3 } }
    - { atMs: 58282, action: { type: resume, node: 3 } }
