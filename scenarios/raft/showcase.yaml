# yaml-language-server: $schema=../scenario.schema.json
name: showcase
title: 'Stale read: a deposed Raft leader returns an overwritten value'
claim: >
  The leader of five servers is partitioned, but one client can still reach it. The other four elect
  a new leader and acknowledge a write. The deposed leader serves a read from its local state, so
  the client gets a value that was overwritten before the read began. The fix is to confirm
  leadership with a quorum first (leader-read-quorum).
source: 'Raft §8'
tags: [showcase, stale-read]
protocol: raft
topology: { servers: 5, clients: 2 }
config: { reads: leaderLocal, heartbeat: 30ms, electionTimeout: [150ms, 300ms] }
network: { latency: [1ms, 8ms] }
duration: 3s
script:
  - { id: w1, at: 600ms, client: c1, do: write, key: x, value: 10 }
  - { id: r1, when: { operation: w1, is: completed }, after: 20ms, client: c2, do: read, key: x }
  - {
      id: w2,
      when: { fault: cut, is: started },
      after: 900ms,
      client: c1,
      do: write,
      key: x,
      value: 20,
    }
  - { id: r2, when: { operation: w2, is: completed }, after: 20ms, client: c2, do: read, key: x }
faults:
  - {
      id: cut,
      when: { operation: r1, is: completed },
      after: 30ms,
      kind: isolate,
      target: leader,
      for: 1800ms,
    }
properties: { linearizable: violated }
