# yaml-language-server: $schema=../scenario.schema.json
name: redis-full-refuses-locks
title: A full Redis with noeviction rejects new locks and keeps existing ones
claim: >
  Once memory is full, Redis responds with OOM to commands that need more. The holder can still
  extend and release its lock, but no client can acquire one.
source: 'Redis documentation, Key eviction; Redis 7.0.15, COMMAND INFO: denyoom'
protocol: redlock
topology: { servers: [redis, store], clients: 2 }
config:
  {
    allowEven: true,
    maxmemory: 200kb,
    neighbourWrites: 5ms,
    ttl: 3s,
    extend: watchdog,
    holds: { c1: 4s },
    hold: 100ms,
    retryCount: 5,
  }
network: { latency: [1ms, 2ms] }
duration: 8s
liveness: none
script:
  - { id: a, at: 100ms, client: c1, do: increment, key: x }
  - { id: b, at: 4500ms, client: c2, do: increment, key: x }
require: { outcomes: { a: { ok: 1 }, b: fail } }
