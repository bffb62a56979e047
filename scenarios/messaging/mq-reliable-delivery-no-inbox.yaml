# yaml-language-server: $schema=../scenario.schema.json
name: mq-reliable-delivery-no-inbox
title: 'Retry without idempotence: B credits a redelivered message twice'
claim: >
  These are the crashes of mq-reliable-delivery. The queue delivers at least once, but B does not
  check its inbox, so the redelivery creates money.
tags: [idempotence, duplicate, at-least-once]
protocol: messaging
bug: no-inbox
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: x, amount: 30 } }
  - { id: balances, at: 3500ms, client: c2, do: audit, value: [x] }
faults:
  - { id: b-down, at: 50ms, kind: kill, target: b, for: 1s }
  - { id: broker-crash, at: 300ms, kind: kill, target: mq, for: 300ms }
  - { id: b-crash, when: { mark: credited }, kind: kill, target: b, for: 500ms }
require:
  outcomes:
    balances: { ok: { x: 70, x at B: 60 } }
  events:
    - { mark: committed, node: a, times: 1 }
    - { mark: half-committed, node: mq, times: 1 }
    - { mark: restarted, node: mq, where: { messages: 1 }, times: 1 }
    - { mark: credited, node: b, where: { amount: 30 }, times: 2, print: each }
  metrics:
    window-max: { atLeast: 900ms, atMost: 1s }
properties: { effectively-once: violated, conservation: violated, balances-explained: violated }
