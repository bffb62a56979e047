# yaml-language-server: $schema=../scenario.schema.json
name: playground-redlock
title: A client takes a RedLock and increments a counter
claim: >
  Without faults, a holder finishes before its lease expires. To get two holders, pause c1 while it
  holds the lock, and send an increment with c2. It acquires the lock when the lease of c1 expires.
source: 'Kleppmann 2016, How to do distributed locking'
tags: [playground]
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { fence: none, check: none, ttl: 2s, hold: 1s, retryCount: -1 }
network: { latency: [4ms, 6ms] }
duration: 5s
script:
  - { id: increment, at: 10ms, client: c1, do: increment, key: x }
require:
  outcomes: { increment: { ok: 1 } }
