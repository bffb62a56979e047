# yaml-language-server: $schema=../scenario.schema.json
name: flash-sale-degraded
title: Recommendations make room for the cart
claim: >
  The same 480 requests a second. When 10 are under way, the shop answers nothing for recommendations (x): the cart (y)
  needs 240 a second of the 300 that the database can do, and always gets them.
source: 'what is essential is served for as long as it alone is no overload'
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
