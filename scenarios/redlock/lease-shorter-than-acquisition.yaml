# yaml-language-server: $schema=../scenario.schema.json
name: lease-shorter-than-acquisition
title: A lease expires before all nodes are locked
claim: >
  The client locks the nodes one by one with a short lease, and extends it once it has all of them.
  On a slow network the first lease expires before the last begins, so the client counts expired
  votes.
source: 'redisson/redisson#624, #2172'
protocol: redlock
bug: lease-shorter-than-acquisition
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 1 }
config: { contact: sequential, nodeTimeout: 50ms, hold: 500ms, retryCount: -1 }
network: { latency: [12ms, 14ms] }
duration: 6s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
properties:
  validity-at-return: violated
  belief-within-grant: violated
