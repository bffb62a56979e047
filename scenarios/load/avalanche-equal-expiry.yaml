# yaml-language-server: $schema=../scenario.schema.json
name: avalanche-equal-expiry
title: 'Cache avalanche: 1,000 entries expire at the same time'
claim: >
  The shop warms its cache at startup, and all 1,000 entries have a TTL of 10 s. When they expire,
  1,000 requests per second reach a database that can serve 300. Most are rejected until the cache
  is full again.
source: peak reads = keys x requests per second for each key
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 10s, warmUp: 1000 } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atLeast: 300 } } }
