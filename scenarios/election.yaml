name: An election
about: Terms, votes and majorities, and why a term has at most one leader (§5.2).
slowMotion: 30
cluster: { nodes: 5, latency: 15 }
steps:
  - say: >-
      Raft divides time into numbered terms, and each term starts with an election. All nodes are in term 0. In this
      lesson the election timers are off, and each step chooses which node times out.
    expect: { leader: nobody, term: 0 }

  - cue: >-
      The timer of A runs down. Watch its vote requests (solid diamonds) and the replies (hollow diamonds).
    say: >-
      A times out. It moves to term 1, becomes a candidate, votes for itself and sends a vote request (a solid diamond)
      to every node. Each node grants its vote (a hollow diamond), and A becomes the leader.
    do: { type: timeout, nodes: [A] }
    expect: { leader: A, term: 1, votedFor: A, commitIndex: 1 }

  - predict:
      question: A and E are about to crash, and then B times out. Three of the five nodes are left. Can B win?
      choices:
        - Yes, its own vote and two more are a majority
        - No, it needs three votes besides its own
        - No, every node must vote
      answer: 1
    say: >-
      B moves to term 2 and gets the votes of C and D. With its own vote that is three of five, a majority. Any two
      majorities share a node, and a node votes once per term, so a term cannot have two leaders.
    do:
      - { type: crash, node: A }
      - { type: crash, node: E }
      - { type: timeout, nodes: [B] }
    expect: { leader: B, term: 2, commitIndex: 2 }

  - predict:
      question: Now B crashes too, and C times out. Only C and D are running. Can C win?
      choices:
        - Yes, it gets the votes of all running nodes
        - No, two votes are not a majority of five
      answer: 2
    say: >-
      C gets two votes in term 3 and remains a candidate. A majority is counted among all five nodes, because a node
      cannot tell whether the others have crashed or are just unreachable.
    do:
      - { type: crash, node: B }
      - { type: timeout, nodes: [C] }
    expect: { leader: nobody, role: { C: candidate }, votedFor: { D: C }, term: 3 }

  - cue: A restarts, and C times out again. Watch the term of A when the request from C arrives.
    say: >-
      A restarts as a follower, still in term 1. C times out again and asks for votes in term 4. A node that sees a
      higher term adopts it, so A moves to term 4 and votes for C. The cluster has a leader again.
    do:
      - { type: restart, node: A }
      - { type: timeout, nodes: [C] }
    expect: { leader: C, term: 4, votedFor: { A: C } }
