# yaml-language-server: $schema=../scenario.schema.json
name: resharding-modulo
title: 'A fourth database takes over three quarters of all keys'
claim: >
  Keys live where their number modulo the number of databases says. With four in place of three nearly all belong elsewhere,
  and each is fetched from its old place when it is first asked for.
source: 'keys that move = 1 - 1 / servers'
protocol: tiers
topology: { servers: [shop, db1, db2, db3, db4], clients: 4 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db: { servers: [db1, db2, db3], placement: modulo, grows: { by: [db4], at: 5s } }
network: { latency: 500us }
capacity: { nodes: { shop: none }, service: 2ms, queue: 100 }
duration: 12s
workload: { mix: { read: 3, write: 1 }, keys: 1000, arrivals: { perSecond: 800 } }
require: { metrics: { keys-moved: { atLeast: 600 } } }
