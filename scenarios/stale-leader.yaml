name: A stale leader rejoins
about: An isolated leader does not know that it has been replaced, and does no harm when it rejoins (§5.1).
slowMotion: 30
steps:
  - say: A is elected in term 1.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 1 }

  - say: A is isolated, and the others elect B in term 2. A still considers itself the leader.
    do:
      - { type: isolate, node: A }
      - { type: campaign, node: B }
    expect: { leader: B, role: { A: leader, B: leader }, term: { A: 1, B: 2 } }

  - say: A rejoins, sees the higher term in the first message it receives, and becomes a follower.
    do: { type: rejoin, node: A }
    expect: { leader: B, role: { A: follower }, term: 2 }
