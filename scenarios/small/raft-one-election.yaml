# yaml-language-server: $schema=../scenario.schema.json
name: raft-one-election
title: One Raft election with a write and a read
claim: >
  The servers elect a leader, and a read by another client is linearizable with the write.
  `splitbrain fuzz raft-one-election --depth 1` tries every single fault.
tags: [leader-election]
protocol: raft
topology: { servers: 3, clients: 2 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 700ms
liveness: { check: full }
script:
  - { id: write, at: 20ms, client: c1, do: append, value: a }
  - { id: read, at: 500ms, client: c2, do: read }
faults:
  - { at: 2ms, kind: fire-timer, timer: election, target: n1 }
require:
  outcomes: { write: ok, read: ok }
