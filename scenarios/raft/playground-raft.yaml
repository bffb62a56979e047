# yaml-language-server: $schema=../scenario.schema.json
name: playground-raft
title: A Raft cluster whose leader serves reads from its own state
claim: >
  Without faults, every read is current. To get a stale one, wait until both clients have a result,
  and cut the leader off from the other servers. Write a new value with c1, and wait for the result.
  Then read with c2, which still asks the old leader.
source: 'Raft §8'
tags: [playground]
protocol: raft
topology: { servers: 5, clients: 2 }
config: { reads: leaderLocal, heartbeat: 50ms, electionTimeout: [150ms, 300ms] }
network: { latency: [8ms, 12ms] }
duration: 5s
script:
  - { id: write, at: 300ms, client: c1, do: write, key: x, value: 1 }
  - { id: read, when: { operation: write, is: completed }, client: c2, do: read, key: x }
require:
  outcomes: { write: ok, read: { ok: 1 } }
