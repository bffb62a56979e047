# yaml-language-server: $schema=../scenario.schema.json
name: write-behind
title: 'The cache takes writes at once, and the database comes to know later'
claim: >
  300 writes a second of 20 keys come to a database that can do 100. The cache answers them all, and passes on the last value
  of each key twice a second.
source: 'write-behind caching'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  {
    tiers: { shop: { asks: { db: {} }, cache: { at: redis, onWrite: write-behind, lease: true } } },
  }
network: { latency: 1ms }
capacity: { nodes: { shop: none, db: { slots: 1, service: 10ms, queue: 50 } } }
duration: 10s
workload: { mix: { write: 3, read: 1 }, keys: 20, arrivals: { perSecond: 400 } }
require: { metrics: { availability: { atLeast: 100 }, queued-longest: { atMost: 1s } } }
properties: { promises-kept: holds }
