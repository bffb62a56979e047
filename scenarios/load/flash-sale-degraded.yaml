# yaml-language-server: $schema=../scenario.schema.json
name: flash-sale-degraded
title: Load shedding drops recommendations to protect the cart
claim: >
  The 480 requests per second of flash-sale-all-equal. With 10 requests in progress, the shop
  rejects recommendations (x). The cart (y) needs 240 of the database's 300 requests per second, and
  always gets them.
source: essential requests are served as long as they alone fit the capacity
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop: { optional: [x], optionalUpTo: 10, asks: { db: {} } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2, arrivals: { perSecond: 480 } }
require:
  {
    metrics:
      { best-key-answered: { atLeast: 100 }, worst-key-answered: { atLeast: 15, atMost: 30 } },
  }
