# yaml-language-server: $schema=../scenario.schema.json
name: saga-order-done
title: An order as a saga, step by step, each visible at once
claim: >
  Debit of the customer, one piece out of the store, then the credits: one local transaction after the other. A reader in
  between sees the money gone and the goods not yet sold.
source: 'Garcia-Molina & Salem 1987'
protocol: saga
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: audit, at: 110ms, client: c2, do: audit, key: x, value: [x, merchant, stock, sold] }
require:
  outcomes: { order: ok, audit: ok }
  metrics: { torn-audits: { atLeast: 1 }, open-reads: { atLeast: 1 } }
