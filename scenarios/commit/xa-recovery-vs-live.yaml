# yaml-language-server: $schema=../scenario.schema.json
name: xa-recovery-vs-live
title: 'XA recovery scan: prepared branches of an active transaction are not orphans'
claim: >
  The scan runs every 100 ms and finds prepared branches of a transaction whose last vote is
  delayed. The coordinator knows the transaction, so recovery leaves the branches alone.
source: 'Narayana orphanSafetyInterval'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { recoveryPeriod: 100ms, orphanSafety: 1ms, voteTimeout: 2s }
duration: 4s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - { id: slow, at: 1ms, for: 1s, kind: messages, types: [Prepare], to: [n4], delay: 1s }
require: { outcomes: { op1: fail } }
