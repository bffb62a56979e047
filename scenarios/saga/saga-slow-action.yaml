# yaml-language-server: $schema=../scenario.schema.json
name: saga-slow-action
title: 'Saga: a delayed action is retried, not compensated'
claim: >
  Without a global timeout, the coordinator retries an action until it knows the outcome. With the
  bug silence-is-refusal, the saga would be rolled back and the delayed action executed later.
protocol: saga
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 3s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: balance, at: 2s, client: c2, do: read, key: x }
faults:
  - { id: held, at: 105ms, for: 100ms, kind: messages, types: [Action], delay: 700ms }
require:
  outcomes:
    order: ok
    balance: { ok: 93 }
  events:
    - { message: Action, on: delivered, where: { step: 0 }, times: 2, print: each }
    - { mark: compensating, times: 0 }
