name: A rejoining node disrupts a healthy leader
about: An isolated node rejoins with a higher term, and the leader steps down (thesis §9.6).
slowMotion: 30
steps:
  - say: A is elected in term 1.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 1 }

  - say: E is isolated. It hears no leader and starts one election after another, each in a new term.
    do:
      - { type: isolate, node: E }
      - { type: campaign, node: E }
      - { type: campaign, node: E }
      - { type: campaign, node: E }
    expect: { leader: A, role: { E: candidate }, term: { A: 1, B: 1, C: 1, D: 1, E: 4 } }

  - say: >-
      E rejoins and rejects A's heartbeats because their term is old. A steps down although it was healthy.
    do: { type: rejoin, node: E }
    expect: { leader: nobody, role: { A: follower }, term: { A: 4 } }

  - say: Clients wait until a node wins term 5. PreVote avoids this outage.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 5 }
