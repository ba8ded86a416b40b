name: A write, from client to commit
about: The leader appends a command to its log, replicates it, and commits it once a majority has stored it (§5.3).
slowMotion: 30
cluster: { nodes: 3, latency: 15 }
steps:
  - cue: A starts an election. Watch the logs, which have one row per node.
    say: >-
      A is elected. Each row in the logs belongs to one node, and each box is an entry. A new leader first appends an
      empty entry, which you see as entry 1 from term 1.
    do: { type: campaign, node: A }
    expect: { leader: A, log: [1], commitIndex: 1 }

  - cue: >-
      A client sends "set x to 5" to A. Follow the entry (a square) to the followers, and watch its box in the logs.
    say: >-
      A client sends "set x to 5", shown as x←5. A appends it as entry 2, which is hatched until it is committed, and sends it to the followers (the squares). When
      a majority has stored it, A commits it, applies x=5 and replies to the client. The followers learn of the commit
      from A's next message.
    do: { type: set, key: x, value: 5 }
    expect: { client: committed, value: { x: 5 } }

  - predict:
      question: C is about to crash, and then a client sends x←6. Is the write committed?
      choices:
        - Yes, A and B are a majority
        - No, A waits until C has stored it too
      answer: 1
    say: >-
      A and B store entry 3. Two of three nodes are a majority, so A commits it without C. A slow or crashed minority
      does not block writes.
    do:
      - { type: crash, node: C }
      - { type: set, key: x, value: 6 }
    expect: { client: committed, value: { x: 6 } }

  - predict:
      question: Now B crashes too, and a client sends x←7. What is the value of x on A afterwards?
      choices:
        - x = 7, because the entry is in the leader's log
        - x = 6, because the entry is not committed
      answer: 2
    say: >-
      A appends entry 4, but no other node stores it. The entry stays uncommitted, A does not apply it, and the client
      gets no response.
    do:
      - { type: crash, node: B }
      - { type: set, key: x, value: 7 }
    expect: { client: waiting, log: { A: [1, 1, 1, 1] }, commitIndex: { A: 3 }, value: { x: { A: 6 } } }

  - cue: C restarts, two entries behind. Watch its log, and the client that is waiting.
    say: >-
      C restarts without entries 3 and 4, and rejects A's next heartbeat because of the gap. A sends the missing
      entries. Entry 4 is now on a majority, so A commits it, and the waiting client gets its response.
    do: { type: restart, node: C }
    expect: { client: committed, commitIndex: 4, value: { x: 7 } }
