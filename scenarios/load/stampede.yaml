# yaml-language-server: $schema=../scenario.schema.json
name: stampede
title: 'One key expires, and everybody who wants it asks the database'
claim: >
  500 questions a second go to one key that lives for a second, and the database takes 100 ms. Between the end of an
  entry and the next one fifty of them find nothing, and each asks the database.
source: 'questions that miss = 1 + rate x time of a read'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, coalesce: false } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 100, service: 100ms } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1, arrivals: { perSecond: 500 } }
require: { metrics: { data-reads: { atLeast: 400 } } }
