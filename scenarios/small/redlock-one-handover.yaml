# yaml-language-server: $schema=../scenario.schema.json
name: redlock-one-handover
title: One handover of a RedLock
claim: >
  Two clients hold the lock one after the other, and no increment is lost.
  `splitbrain fuzz redlock-one-handover --depth 1` tries every single fault.
tags: [distributed-lock]
protocol: redlock
config: { ttl: 600ms, resourceTimeout: 100ms, aof: always }
topology: { servers: 4, clients: 2 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 1s
liveness: { check: full }
script:
  - { id: first, at: 1ms, client: c1, do: increment }
  - { id: second, at: 10ms, client: c2, do: increment }
require:
  outcomes: { first: ok, second: ok }
assumes: [pauses are shorter than leases, messages arrive in time, clocks do not jump]
