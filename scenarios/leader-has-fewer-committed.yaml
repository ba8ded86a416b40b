name: A candidate lacks committed entries
about: A node that lacks committed entries cannot be elected (§5.4.1).
slowMotion: 30
steps:
  - say: D and E are down while A, B and C commit x←5.
    do:
      - { type: campaign, node: A }
      - { type: await, log: [1] }
      - { type: crash, node: D }
      - { type: crash, node: E }
      - { type: set, key: x, value: 5, through: A }
    expect: { client: committed, log: { A: [1, 1], B: [1, 1], C: [1, 1], D: [1], E: [1] } }

  - say: The leader restarts, and D times out first. Every node that has the entry refuses to vote for D.
    do:
      - { type: crash, node: A }
      - { type: restart, node: A }
      - { type: restart, node: D }
      - { type: restart, node: E }
      - { type: campaign, node: D }
    expect: { loses: D, leader: nobody, votedFor: { A: nobody, B: nobody, C: nobody, E: D } }

  - say: >-
      Every majority includes a node with the entry, so only A, B or C can win. B wins and sends x←5 to D
      and E.
    do: { type: campaign, node: B }
    expect: { leader: B, log: [1, 1, 3], value: { x: 5 } }
