name: The new leader lacks uncommitted entries
about: >-
  A leader never takes entries from its followers. It overwrites the entries that conflict with its own
  (§5.3).
slowMotion: 30
steps:
  - say: A is the leader. It crashes while x←5 is only in its own log.
    do:
      - { type: campaign, node: A }
      - { type: await, log: [1] }
      - { type: isolate, node: A }
      - { type: set, key: x, value: 5, through: A }
      - { type: await, log: { A: [1, 1] } }
      - { type: crash, node: A }
    expect: { client: unknown, log: { B: [1], C: [1], D: [1], E: [1] } }

  - say: B wins term 2 without that entry, because the voters do not have it either.
    do: { type: campaign, node: B }
    expect: { leader: B, log: { B: [1, 2] } }

  - say: A restarts with an entry that conflicts with B's log, and B overwrites it.
    do:
      - { type: heal }
      - { type: restart, node: A }
    expect: { leader: B, log: [1, 2], value: { x: null } }
