# yaml-language-server: $schema=../scenario.schema.json
name: outbox-relays-nemesis
title: Two outbox relays and delivery receipts, under random faults
claim: >
  A relay claims all rows of an account for a limited time. Even if a relay is slow, crashed or
  partitioned, every committed row reaches the broker, each account's rows stay in commit order, and
  A records one receipt for each.
source: 'outbox and inbox patterns'
protocol: messaging
topology: { servers: [a, r1, r2, mq, b], clients: 3 }
config: { mode: outbox, relays: 2, relayEvery: 50ms, localTx: [1ms, 40ms], receipts: true }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
