# yaml-language-server: $schema=../scenario.schema.json
name: lock-set-first-only
title: A multi-resource lock acquires only its first key
claim: >
  The holder of x believes that it also holds y, but never requested it. Another client acquires y,
  and both are in their critical sections.
source: 'node-redlock, acquire of several resources'
protocol: redlock
bug: locks-the-first-only
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { ttl: 2s, alsoLocks: { x: [y] }, retryCount: -1, holds: { c1: 1s } }
network: { latency: [1ms, 3ms] }
duration: 5s
liveness: 10s
script:
  - { id: both, at: 100ms, client: c1, do: increment, key: x }
  - { id: one, at: 500ms, client: c2, do: increment, key: y }
properties:
  {
    all-or-nothing: violated,
    validity-at-return: violated,
    mutual-exclusion-grant: violated,
    mutual-exclusion-belief: violated,
    belief-within-grant: violated,
  }
