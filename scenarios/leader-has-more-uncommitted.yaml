name: The new leader has uncommitted entries
about: A new leader can commit entries that an earlier leader left uncommitted (§5.4.2).
slowMotion: 30
steps:
  - say: >-
      A is the leader. x←5 reaches only B before A crashes, so it is not committed and the client gets no
      response.
    do:
      - { type: campaign, node: A }
      - { type: await, log: [1], commitIndex: 1 }
      - { type: partition, groups: [[A, B], [C, D, E]] }
      - { type: set, key: x, value: 5, through: A }
      - { type: await, log: { B: [1, 1] } }
      - { type: crash, node: A }
    expect: { client: unknown, commitIndex: { B: 1 }, log: { B: [1, 1], C: [1], D: [1], E: [1] } }

  - say: >-
      B wins term 2, replicates the old entry, and commits it together with the first entry of its own term.
    do:
      - { type: heal }
      - { type: campaign, node: B }
    expect: { leader: B, log: [1, 1, 2], commitIndex: 3 }

  - say: >-
      x is now 5, although the client was never told. This is why clients retry a command with the same
      serial number (§8).
    expect: { value: { x: 5 }, client: unknown }
