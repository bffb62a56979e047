# yaml-language-server: $schema=../scenario.schema.json
name: outbox-relays-by-account
title: Two outbox relays preserve order by claiming whole accounts
claim: >
  The fixed variant of outbox-relays-by-row. One relay is paused beyond its claim, and the broker
  deduplicates what it sends after resuming.
source: 'outbox pattern'
protocol: messaging
topology: { servers: [a, r1, r2, mq, b], clients: 4 }
network: { latency: [1ms, 20ms] }
disk: { sync: 1ms, unsynced: none }
config: { mode: outbox, relays: 2, relayEvery: 10ms, claimLease: 500ms }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 1 }, keys: 1, think: [1ms, 5ms] }
faults:
  - { id: still, when: { message: Send, on: sent }, kind: pause, target: r1, for: 1500ms }
