name: An isolated leader with uncommitted entries
about: An isolated leader cannot commit new entries, and its successor overwrites them (§5.3).
slowMotion: 30
steps:
  - say: A is elected in term 1, and x←1 is committed on every node.
    do:
      - { type: campaign, node: A }
      - { type: set, key: x, value: 1 }
    expect: { client: committed, value: { x: 1 } }

  - say: A is isolated. It appends x←2 to its log but cannot commit it, so the client waits.
    do:
      - { type: isolate, node: A }
      - { type: set, key: x, value: 2, through: A, name: lost }
    expect: { client: waiting, log: { A: [1, 1, 1] }, commitIndex: { A: 2 }, value: { x: { A: 1 } } }

  - say: The others elect B in term 2 and commit x←3.
    do:
      - { type: campaign, node: B }
      - { type: await, leader: B }
      - { type: set, key: x, value: 3, through: B }
    expect: { client: committed, value: { x: { A: 1, B: 3, C: 3, D: 3, E: 3 } } }

  - say: A rejoins, and B's entries overwrite x←2. No client was told that x←2 had succeeded.
    do: { type: rejoin, node: A }
    expect: { log: [1, 1, 2, 2], value: { x: 3 }, client: { lost: unknown } }
