# yaml-language-server: $schema=../scenario.schema.json
name: flash-sale-all-equal
title: A flash sale at 1.6 times capacity, without load shedding
claim: >
  Of 480 requests per second, half are for the cart (y) and half for recommendations (x). The
  database serves 300, so both lose the same fraction: 1 - 1 / 1.6 = 37.5%.
source: lost = 1 - capacity / load, for short queues
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2, arrivals: { perSecond: 480 } }
require:
  {
    metrics:
      {
        best-key-answered: { atLeast: 58, atMost: 67 },
        worst-key-answered: { atLeast: 58, atMost: 67 },
      },
  }
