# yaml-language-server: $schema=../scenario.schema.json
name: cache-in-process
title: 'Each server has a cache of its own, and none hears what the others write'
claim: >
  A cache in the memory of the service is asked without a network. But a write clears the entry of one server alone: the
  other gives its old value until the time of the entry is over.
source: 'page and object caches within a process'
protocol: tiers
topology: { servers: [shop1, shop2, db], clients: 1 }
config:
  { tiers: { shop: { servers: [shop1, shop2], asks: { db: {} }, cache: { at: shop, ttl: 1s } } } }
network: { latency: 1ms }
duration: 10s
liveness: none
workload: { mix: { read: 9, write: 1 }, keys: 10, arrivals: { perSecond: 200 } }
require: { metrics: { stale-reads: { atLeast: 1 }, staleness-max: { atMost: 1.1s } } }
properties: { linearizable: violated }
