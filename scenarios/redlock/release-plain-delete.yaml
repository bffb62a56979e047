# yaml-language-server: $schema=../scenario.schema.json
name: release-plain-delete
title: A release with plain DEL deletes another client's lock
claim: >
  A contender that failed to get a majority cleans up with DEL, without comparing the value, and
  deletes the holder's keys.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
bug: plain-delete
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { hold: 1s, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 6s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
properties:
  owner-only-release: violated
  mutual-exclusion-grant: violated
  mutual-exclusion-belief: violated
  belief-within-grant: violated
  mutual-exclusion-effect: violated
  no-lost-update: violated
  linearizable: violated
