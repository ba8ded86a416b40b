name: A follower lacks committed entries
about: A follower that missed committed entries receives them from the new leader (§5.3).
slowMotion: 30
cluster: { nodes: 3 }
steps:
  - say: C is down while A and B, a majority, commit x←5.
    do:
      - { type: campaign, node: A }
      - { type: await, log: [1] }
      - { type: crash, node: C }
      - { type: set, key: x, value: 5 }
    expect: { client: committed, log: { A: [1, 1], B: [1, 1], C: [1] } }

  - say: A crashes and C restarts. C votes for B, whose log is more up to date than its own (§5.4.1).
    do:
      - { type: crash, node: A }
      - { type: restart, node: C }
      - { type: campaign, node: B }
    expect: { leader: B, votedFor: { C: B } }

  - say: B finds where C's log ends and sends the entries that follow.
    expect: { log: [1, 1, 2], value: { x: 5 } }
