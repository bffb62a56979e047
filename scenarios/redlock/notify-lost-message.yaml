# yaml-language-server: $schema=../scenario.schema.json
name: notify-lost-message
title: No message tells of a release, and everybody gets the lock all the same
claim: >
  What Redis publishes is a hint: it reaches whoever listens at that moment, at most once. All of it is lost here. Who waits
  knows from the refusal how long the lock has to live at most, and asks again then: slower, and never stuck.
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
