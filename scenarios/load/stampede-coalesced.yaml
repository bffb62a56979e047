# yaml-language-server: $schema=../scenario.schema.json
name: stampede-coalesced
title: 'Of all who miss a key, the first asks for the others'
claim: >
  The same key and the same questions. Whoever finds that somebody asks already waits for that answer: one read of the
  database each time that the entry expires.
source: 'questions that miss = 1 + rate x time of a read'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, coalesce: true } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 100, service: 100ms } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1, arrivals: { perSecond: 500 } }
require: { metrics: { data-reads: { atMost: 40 } } }
