name: A split vote between two candidates
about: Two candidates get two votes each, so neither wins the term, and the next timeout decides (§5.2).
slowMotion: 30
steps:
  - say: E is down. Four nodes are left to vote, and a majority is still three of five.
    do: { type: crash, node: E }
    expect: { leader: nobody }

  - say: >-
      A and B time out together. The links are cut so that C hears only A and D hears only B. Each candidate
      gets two votes.
    do:
      # Cutting the links for a moment decides whom C and D hear first.
      - { type: partition, groups: [[A, C], [B, D]] }
      - { type: campaign, node: A }
      - { type: campaign, node: B }
    expect:
      leader: nobody
      role: { A: candidate, B: candidate }
      votedFor: { A: A, B: B, C: A, D: B }

  - say: The links are restored, but each node votes once per term, so term 1 has no leader.
    do: { type: heal }
    expect: { leader: nobody, term: 1 }

  - say: A times out first and wins term 2. Random timeouts make a second split vote unlikely.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 2 }
