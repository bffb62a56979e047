# yaml-language-server: $schema=../scenario.schema.json
name: saga-order-done
title: 'Saga without isolation: each step of an order is visible immediately'
claim: >
  The saga debits the customer, takes one item from the stock, and then applies the credits, each in
  its own local transaction. A concurrent audit sees the money gone before the item is sold.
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
