# yaml-language-server: $schema=../scenario.schema.json
name: resource-forgets-token
title: A resource loses its highest fencing token in a restart
claim: >
  The paused holder's write should be rejected. The resource restarts before it arrives, and
  recovers its counter but not the token.
source: 'Kleppmann 2016, How to do distributed locking'
protocol: redlock
bug: resource-forgets-token
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config:
  { fence: quorum-max-writeback, checkBelief: false, check: none, hold: 100ms, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 20s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
faults:
  - { id: gc, when: { mark: acquired, node: c1 }, after: 50ms, kind: pause, target: c1, for: 15s }
  - { id: restart, at: 13s, kind: kill, target: store, for: 200ms }
properties:
  mutual-exclusion-effect: violated
  no-lost-update: violated
  linearizable: violated
