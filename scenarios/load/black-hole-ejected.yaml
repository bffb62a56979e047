# yaml-language-server: $schema=../scenario.schema.json
name: black-hole-ejected
title: Outlier ejection removes a failing server from the load balancer
claim: >
  The ten servers of black-hole, with Envoy's policy of ejecting a server after five failures. Envoy
  ejects at most 10% of the servers, so it needs ten. nginx's defaults would not help, because they
  count only connection errors and timeouts.
source: 'Envoy, outlier_detection.proto: consecutive_5xx and max_ejection_percent'
baseline: black-hole
tags: [load-balancing, least-requests, outlier-ejection]
protocol: tiers
topology:
  servers:
    [shop, stock1, stock2, stock3, stock4, stock5, stock6, stock7, stock8, stock9, stock10, db]
  clients: 1
config:
  tiers:
    shop: { asks: { stock: { balancer: least-requests, ejection: envoy } } }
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
    stock4-requests: { atLeast: 1, atMost: 30 }
    availability: { atLeast: 99.5 }
