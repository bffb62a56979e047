# yaml-language-server: $schema=../scenario.schema.json
name: saga-out-of-stock
title: 'Saga compensation: an out-of-stock order is refunded after a dirty read'
claim: >
  The customer is debited, the stock step fails, and the debit is compensated. A concurrent read
  sees the intermediate balance, which is the cost of using compensation instead of isolation.
source: 'Garcia-Molina & Salem 1987'
protocol: saga
topology: { servers: 4, clients: 2 }
config: { stock: 0 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: between, at: 118ms, client: c2, do: read, key: x }
  - { id: later, at: 500ms, client: c2, do: read, key: x }
require:
  outcomes: { order: fail, between: { ok: 93 }, later: { ok: 100 } }
  events: [{ mark: compensating }]
  metrics: { reads-of-compensated: { atLeast: 1 } }
