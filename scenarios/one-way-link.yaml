name: A one-way link
about: >-
  A node that can send to the leader but not receive from it takes over, then leads without that node's
  replies.
slowMotion: 30
steps:
  - say: A is elected in term 1.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 1 }

  - say: A's messages no longer reach E, so E times out. Its requests reach every node, and it wins term 2.
    do:
      - { type: cut, from: A, to: E, both: false }
      - { type: campaign, node: E }
    expect: { leader: E, role: { A: follower }, term: 2 }

  - say: >-
      A's replies are lost, so E does not know what A has stored. It commits x←5 with the other nodes'
      replies.
    do: { type: set, key: x, value: 5, through: E }
    expect: { client: committed, matchIndex: { E: { A: 0, B: 3, C: 3, D: 3 } } }

  - say: When the link is restored, E learns which entries A lacks and sends them.
    do: { type: mend, from: A, to: E, both: false }
    expect: { matchIndex: { E: { A: 3 } }, log: [1, 2, 2], value: { x: 5 } }
