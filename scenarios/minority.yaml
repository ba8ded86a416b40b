name: A network partition
about: Only the side with a majority can commit, so the two sides never give conflicting results.
slowMotion: 30
steps:
  - cue: A starts an election, and a client then sends x←1.
    say: A is elected in term 1, and x←1 is committed on all five nodes.
    do:
      - { type: campaign, node: A }
      - { type: set, key: x, value: 1 }
    expect: { client: committed, value: { x: 1 } }

  - predict:
      question: The network splits, leaving the leader A with only B. A client sends x←2 to A. What happens?
      choices:
        - A commits it, because A is the leader
        - A stores it, but cannot commit it
        - A rejects it immediately
      answer: 2
    say: >-
      A appends x←2 and B stores it, but two of five nodes are not a majority. The entry stays uncommitted,
      and the client waits.
    do:
      - { type: partition, groups: [[A, B], [C, D, E]] }
      - { type: set, key: x, value: 2, through: A, name: minority }
    expect: { client: waiting, log: { A: [1, 1, 1], B: [1, 1, 1] }, commitIndex: { A: 2, B: 2 } }

  - predict:
      question: On the other side, C times out. Can it become leader while A is still running?
      choices:
        - Yes, with the votes of D and E
        - No, not until A steps down
      answer: 1
    say: >-
      C, D and E are a majority, so C wins term 2 and commits x←3. A still considers itself the leader of
      term 1, but it cannot commit anything.
    do:
      - { type: campaign, node: C }
      - { type: await, leader: C }
      - { type: set, key: x, value: 3, through: C }
    expect: { client: committed, value: { x: { A: 1, B: 1, C: 3, D: 3, E: 3 } } }

  - predict:
      question: The partition heals, and A hears of term 2. What does A tell the client that is still waiting for x←2?
      choices:
        - The write succeeded
        - The write failed
        - The outcome is unknown
      answer: 3
    say: >-
      A sees the higher term and steps down. It cannot tell yet whether the new leader has x←2, so it reports the
      outcome as unknown. C's entries then overwrite x←2 on A and B. That is safe, because no client was told that x←2
      had succeeded.
    do: { type: heal }
    expect: { leader: C, log: [1, 1, 2, 2], value: { x: 3 }, client: { minority: unknown } }
