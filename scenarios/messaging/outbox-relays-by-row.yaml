# yaml-language-server: $schema=../scenario.schema.json
name: outbox-relays-by-row
title: Two outbox relays with SKIP LOCKED reorder messages
claim: >
  FOR UPDATE SKIP LOCKED distributes rows evenly, including the rows of one account. The second row
  overtakes the first.
source: 'outbox pattern'
protocol: messaging
bug: outbox-claimed-by-row
topology: { servers: [a, r1, r2, mq, b], clients: 4 }
network: { latency: [1ms, 20ms] }
disk: { sync: 1ms, unsynced: none }
config: { mode: outbox, relays: 2, relayEvery: 10ms }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 1 }, keys: 1, think: [1ms, 5ms] }
properties: { outbox-order: violated }
