# yaml-language-server: $schema=../scenario.schema.json
name: restart-everysec-kill-while-syncing
title: With appendfsync everysec, a crash during a slow fsync loses a lock
claim: >
  While an fsync is in progress, Redis buffers new writes in process memory for up to two seconds,
  so that a slow disk does not block clients. A kill during that time loses acknowledged commands
  even without a power loss.
source: Redis 7.0, aof.c, flushAppendOnlyFile; observed on 7.0.15 with a slowed fdatasync
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { aof: everysec, holds: { c1: 3s }, hold: 100ms, retryCount: -1 }
network: { latency: [1ms, 2ms] }
disk: { sync: [1ms, 3ms], unsynced: none }
duration: 12s
script:
  - { id: warm-up, at: 1100ms, client: c2, do: increment, key: y }
  - { id: a, at: 1300ms, client: c1, do: increment, key: x }
  - { id: b, at: 1800ms, client: c2, do: increment, key: x }
faults:
  - { id: slow, at: 1s, kind: slow-disk, target: r3, factor: 1000, for: 1s }
  - {
      id: only-three,
      at: 1200ms,
      kind: messages,
      from: c1,
      to: [r4, r5],
      types: [Set],
      drop: 100%,
      for: 300ms,
    }
  - { id: crash, at: 1500ms, kind: kill, target: r3, for: 200ms }
properties:
  mutual-exclusion-grant: violated
  mutual-exclusion-belief: violated
  belief-within-grant: violated
  mutual-exclusion-effect: violated
  no-lost-update: violated
  linearizable: violated
