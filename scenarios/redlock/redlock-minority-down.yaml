# yaml-language-server: $schema=../scenario.schema.json
name: redlock-minority-down
title: RedLock stays available with two of five nodes down
claim: >
  Three of five nodes are a majority, so RedLock tolerates the permanent loss of the other two.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 20 }
config: { ttl: 2s, retryCount: -1, retryDelay: 50ms, retryJitter: 40ms }
network: { latency: [1ms, 2ms] }
duration: 6s
workload: { mix: { increment: 1 }, keys: 2, think: [5ms, 50ms] }
faults:
  - { id: two-down, at: 500ms, kind: kill, target: [r1, r2] }
require: { okDuringFaults: [increment] }
