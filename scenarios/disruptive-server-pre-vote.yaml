name: A rejoining node, with PreVote
about: >-
  With PreVote, a node that cannot win does not start a new term, so it does not disrupt the leader when it
  rejoins (thesis §9.6).
slowMotion: 30
cluster: { preVote: on }
steps:
  - say: A is elected in term 1.
    do: { type: campaign, node: A }
    expect: { leader: A, term: 1 }

  - say: >-
      E is isolated and times out. It first asks whether it could win. No node replies, so it stays in term
      1.
    do:
      - { type: isolate, node: E }
      - { type: campaign, node: E }
      - { type: campaign, node: E }
      - { type: campaign, node: E }
    expect: { leader: A, term: 1 }

  - say: >-
      E rejoins, hears from A and follows it. No election is needed. Use CheckQuorum too: with PreVote alone,
      a partial partition can stop all commits.
    do: { type: rejoin, node: E }
    expect: { leader: A, role: { E: follower }, term: 1 }
