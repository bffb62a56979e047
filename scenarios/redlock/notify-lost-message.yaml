# yaml-language-server: $schema=../scenario.schema.json
name: notify-lost-message
title: Contenders get the lock even if all release notifications are lost
claim: >
  Redis Pub/Sub delivers at most once, and here every notification is lost. A waiter learns the
  remaining TTL from the rejection and retries after it. This is slower, but never blocks forever.
source: 'Redis documentation, Pub/Sub: at-most-once delivery'
protocol: redlock
topology: { servers: [redis, store], clients: 3 }
config:
  { allowEven: true, ttl: 1s, wait: notify, retryCount: -1, hold: [20ms, 80ms], checkBelief: false }
network: { latency: [1ms, 3ms] }
duration: 8s
liveness: 10s
workload: { mix: { increment: 1 }, think: [5ms, 50ms] }
faults:
  - {
      id: silence,
      at: 0s,
      kind: messages,
      from: redis,
      to: clients,
      types: [Published],
      drop: 100%,
    }
require: { metrics: { grants: { atLeast: 5 } } }
