# yaml-language-server: $schema=../scenario.schema.json
name: redlock-majority-down
title: RedLock is unavailable but safe with three of five nodes down
claim: >
  No lock is granted without a majority. Locking resumes after the nodes restart.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 4 }
config: { aof: always, ttl: 2s, retryCount: 3, retryDelay: 50ms, retryJitter: 40ms }
network: { latency: [1ms, 2ms] }
duration: 6s
workload: { mix: { increment: 1 }, keys: 2, think: [5ms, 50ms] }
faults:
  - { id: three-down, at: 2s, kind: kill, target: [r1, r2, r3], for: 2s }
