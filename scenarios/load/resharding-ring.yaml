# yaml-language-server: $schema=../scenario.schema.json
name: resharding-ring
title: 'A fourth database takes over its own quarter of the keys'
claim: >
  The same on a ring: keys move to the new database alone, a quarter of them.
source: 'Karger et al. 1997'
protocol: tiers
topology: { servers: [shop, db1, db2, db3, db4], clients: 4 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db: { servers: [db1, db2, db3], placement: ring, grows: { by: [db4], at: 5s } }
network: { latency: 500us }
capacity: { nodes: { shop: none }, service: 2ms, queue: 100 }
duration: 12s
workload: { mix: { read: 3, write: 1 }, keys: 1000, arrivals: { perSecond: 800 } }
require: { metrics: { keys-moved: { atMost: 350 } } }
