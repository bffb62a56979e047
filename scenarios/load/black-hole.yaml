# yaml-language-server: $schema=../scenario.schema.json
name: black-hole
title: 'Black hole: least-requests load balancing favors a server that fails fast'
claim: >
  One of ten servers rejects requests immediately. It usually has the fewest requests in progress,
  so the load balancer sends it almost 40% of the traffic.
source: 'classic: a server that fails fast'
tags: [load-balancing, least-requests, outlier-ejection]
protocol: tiers
topology:
  servers:
    [shop, stock1, stock2, stock3, stock4, stock5, stock6, stock7, stock8, stock9, stock10, db]
  clients: 1
config:
  tiers:
    shop: { asks: { stock: { balancer: least-requests, ejection: none } } }
    stock:
      servers: [stock1, stock2, stock3, stock4, stock5, stock6, stock7, stock8, stock9, stock10]
      asks: { db: {} }
network: { latency: 1ms }
capacity:
  { nodes: { shop: none, stock4: { service: 10s, queue: 0 }, db: { slots: 50, service: 20ms } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 20, arrivals: { perSecond: 400 } }
require:
  metrics:
    requests: { atLeast: 7600, atMost: 8400 }
    stock4-requests: { atLeast: 2700, atMost: 3400 }
    availability: { atLeast: 56, atMost: 65 }
