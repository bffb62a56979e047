# yaml-language-server: $schema=../scenario.schema.json
name: avalanche-jitter
title: A thousand entries of a cache expire one after the other
claim: >
  The same shop, but each entry lives for up to 60 % less than 10 s, by chance: no more than 1,000 / 6 s = 167 expire in a
  second, and nobody is turned away.
source: 'peak of reads = keys / time over which their ends are spread'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 10s, jitter: 0.6, warmUp: 1000 } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atMost: 0 } } }
