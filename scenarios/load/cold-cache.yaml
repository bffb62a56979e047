# yaml-language-server: $schema=../scenario.schema.json
name: cold-cache
title: 'Cold start: an empty cache overloads the database'
claim: >
  Traffic of 1,000 requests per second for 1,000 keys starts at once. The cache is empty and the
  database serves 300 per second, so hundreds of requests are rejected until every key has been
  loaded.
source: peak reads = requests for keys that are not cached yet
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 60s, warmUp: 0 } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atLeast: 300 } } }
