name: A split vote, and why timeouts are random
about: When several nodes time out together, the votes can split so that no candidate gets a majority. Random timeouts make that rare (§5.2).
slowMotion: 30
cluster: { nodes: 5, latency: 15 }
steps:
  - say: >-
      E is elected in term 1. A candidate needs three of the five votes, and each node votes only once per term. The
      election timers are off for now, and each step chooses which nodes time out.
    do: { type: campaign, node: E }
    expect: { leader: E, commitIndex: 1 }

  - predict:
      question: E is about to crash. Then A, B and C time out at the same moment. Who becomes the leader?
      choices:
        - The candidate that gets D's vote
        - A, because it is first in the alphabet
        - None of them
      answer: 3
    say: >-
      Each candidate has voted for itself, so it refuses the others (the crosses). D
      votes for the first request that arrives. The best result is two votes, and three are needed. This is a split vote: term 2 has no leader. A candidate that a majority has refused gives up and becomes a follower, shown as "lost vote". Press V to replay the election.
    do:
      - { type: crash, node: E }
      - { type: timeout, nodes: [A, B, C] }
    expect:
      leader: nobody
      term: 2
      votedFor: { A: A, B: B, C: C }

  - predict:
      question: >-
        The nodes must time out again to start a new election. What happens if they all use the same fixed timeout?
      choices:
        - The candidate with two votes wins this time
        - The same nodes time out together, and the vote splits again
      answer: 2
    say: >-
      Votes do not carry over to the next term. A, B and C restarted their timers together, so they time out together again, and term 3 has no leader either. With identical timeouts this can repeat many times, and the cluster is unavailable meanwhile.
    do: { type: timeout, nodes: [A, B, C] }
    expect:
      leader: nobody
      term: 3
      votedFor: { A: A, B: B, C: C }

  - say: >-
      Now each node picks a random timeout between 150 and 300 ms. Usually one node times out well before the rest, and
      its requests arrive while they are still followers, so it wins. If the vote does split, the nodes pick new
      timeouts and try again.
    do: { type: startTimers }
    expect: { leader: anybody }

  - predict:
      question: >-
        A split vote needs several nodes to time out before the first request reaches them. Which change makes that
        less likely?
      choices:
        - A narrower timeout range
        - A wider timeout range
        - Higher network latency
      answer: 2
    say: >-
      A wider range spreads the timeouts further apart relative to the network latency. The cost is a longer average
      wait for the first timeout. The Experiments screen finds how wide the range must be for your latency.
