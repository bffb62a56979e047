# yaml-language-server: $schema=../scenario.schema.json
name: stale-lock-object
title: A holder extends a stale lock object
claim: >
  An extension returns a new lock object, but the holder keeps the old one. That object looks
  expired at the next extension, so nothing is sent and the holder continues without a lease.
source: 'mike-marcacci/node-redlock#103'
protocol: redlock
bug: stale-lock-object
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { extend: auto, ttl: 2s, holds: { c1: 7s }, hold: 100ms, check: none, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 15s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
properties:
  mutual-exclusion-belief: violated
  belief-within-grant: violated
  mutual-exclusion-effect: violated
  no-lost-update: violated
  linearizable: violated
