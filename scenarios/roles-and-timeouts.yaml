name: Roles and timeouts
about: Followers, candidates and the leader, and the two timers that keep one leader in charge (§5.1, §5.2).
slowMotion: 30
cluster: { nodes: 5, latency: 15 }
steps:
  - say: >-
      Each circle is a node: a real process on this machine. A node is always a follower, a candidate or the leader.
      Every node starts as a follower, which only replies to messages. There is no leader yet.
    expect: { leader: nobody, role: follower }

  - cue: >-
      The election timers start. Watch the arc around each node run down, and see what the first node does when its
      arc is gone.
    say: >-
      The arc around a node is its election timeout, chosen at random between 150 and 300 ms.
      The first node to time out becomes a candidate and asks for votes. With votes from a majority, it becomes the
      leader.
    do: { type: startTimers }
    expect: { leader: anybody }

  - predict:
      question: The cluster has a leader, and the followers' arcs keep running down. Why does none of them time out?
      choices:
        - Followers ignore their timers once they have voted
        - Messages from the leader reset the timers
        - The leader holds its role for a fixed time
      answer: 2
    say: >-
      The leader sends a heartbeat (a dot) to every follower every 50 ms. Each heartbeat resets the follower's timer to
      a new random timeout, so watch the arcs refill. The heartbeat interval must be well below the election timeout.
    expect: { leader: anybody }

  - predict:
      question: The leader is about to crash. How do the followers find out?
      choices:
        - The leader notifies them as it goes down
        - They ping the leader and get an error
        - The heartbeats stop, and a timer runs out
      answer: 3
    say: >-
      Nothing tells the followers about the crash. The heartbeats stop, the arcs run down, and the first follower to
      time out starts an election. Until a candidate wins, the cluster cannot accept writes.
    do: { type: crash, node: leader }
    expect: { leader: anybody }

  - say: >-
      Choosing an election timeout is a trade-off. A short timeout replaces a crashed leader quickly, but may
      also replace a leader that is only slow. Try it: take over, crash the new leader, and see how many nodes the
      cluster can lose.
