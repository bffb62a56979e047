# yaml-language-server: $schema=../scenario.schema.json
name: resharding-ring
title: Resharding with consistent hashing moves a quarter of the keys
claim: >
  Like resharding-modulo, but on a hash ring. A quarter of the keys move, all to the new database.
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
