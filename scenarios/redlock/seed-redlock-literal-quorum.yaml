# yaml-language-server: $schema=../scenario.schema.json
name: seed-redlock-literal-quorum
title: A quorum of N/2+1 votes tolerates one failure out of three nodes
claim: >
  Some descriptions of RedLock require more than N/2+1 votes, which is all of three nodes. The
  correct rule keeps working with one node down. With the bug seed-literal-quorum, no increment
  succeeds while that node is down.
protocol: redlock
topology: { servers: [r1, r2, r3, store], clients: 2 }
config: { ttl: 2s, retryCount: 5, retryDelay: 50ms, retryJitter: 40ms }
network: { latency: [1ms, 2ms] }
duration: 4s
workload: { mix: { increment: 1 }, keys: 1, think: [5ms, 50ms] }
faults:
  - { id: one-down, at: 20ms, kind: kill, target: r3 }
require: { okDuringFaults: [increment] }
