name: A split vote, and why timeouts are random
about: When several nodes time out together, the votes can split so that no candidate gets a majority. Random timeouts make that rare (§5.2).
slowMotion: 30
cluster: { nodes: 5, latency: 15 }
steps:
  - cue: E starts an election. Count the votes that it needs.
    say: >-
      E is elected in term 1. A candidate needs three of the five votes, and each node votes only once per term. The
      election timers are off for now, and each step chooses which nodes time out.
    do: { type: campaign, node: E }
    expect: { leader: E, commitIndex: 1 }

  - predict:
      question: D and E are about to crash. Then A, B and C time out at the same moment. Who becomes the leader?
      choices:
        - The candidate whose requests arrive first
        - A, because it is first in the alphabet
        - None of them
      answer: 3
    say: >-
      A, B and C are a majority, but each has voted for itself and refuses the others (the crosses). This is a split
      vote: term 2 has no leader. Each candidate has two refusals and could still win with D and E, so it waits until
      it times out again. A third refusal would make it give up here, as in etcd; in the paper it would keep waiting.
      Press V to replay the election.
    do:
      - { type: crash, node: D }
      - { type: crash, node: E }
      - { type: timeout, nodes: [A, B, C] }
    expect:
      leader: nobody
      role: candidate
      term: 2
      votedFor: { A: A, B: B, C: C }

  - predict:
      question: >-
        The candidates must time out again to start a new election. What happens if they all use the same fixed timeout?
      choices:
        - They remember the split vote, and two of them give way
        - They time out together, and the vote splits again
      answer: 2
    say: >-
      A, B and C restarted their timers together, so they time out together again. Each votes for itself in term 3,
      which has no leader either. With identical timeouts this can repeat many times, and the cluster is unavailable
      meanwhile.
    do: { type: timeout, nodes: [A, B, C] }
    expect:
      leader: nobody
      role: candidate
      term: 3
      votedFor: { A: A, B: B, C: C }

  - cue: The timers start, each with a random timeout. Watch which arc runs out first.
    say: >-
      Now each node picks a random timeout between 150 and 300 ms. Usually one node times out well before the rest. Its
      requests carry a higher term, so the other candidates become followers and vote for it. If the vote does split,
      the nodes pick new timeouts and try again.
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
