# yaml-language-server: $schema=../scenario.schema.json
name: saga-out-of-stock
title: 'There is nothing left: the debit is taken back, and somebody has seen it'
claim: >
  The customer's money is taken, the store refuses, the money is given back. A reader in between has acted on an amount that
  never should have been: that is the price of compensation instead of isolation.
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
