# Every link is cut, except those of one follower. With PreVote alone, nothing commits: add checkQuorum to recover.
name: failure
failure: one-hub
cluster:
  latency: 2
  preVote: true
