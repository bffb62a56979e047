# yaml-language-server: $schema=../scenario.schema.json
name: black-hole
title: 'The idlest server is the one that fails, and gets most of the requests'
claim: >
  One of four servers turns requests away at once. It never has much under way, so whoever sends each request to the
  idlest server sends it there.
source: 'classic: a server that fails fast'
protocol: tiers
topology: { servers: [shop, stock1, stock2, stock3, stock4, db], clients: 1 }
config:
  {
    tiers:
      {
        shop: { asks: { stock: { balancer: least-requests, ejection: none } } },
        stock: { servers: [stock1, stock2, stock3, stock4], asks: { db: {} } },
      },
  }
network: { latency: 1ms }
capacity:
  { nodes: { shop: none, stock4: { service: 10s, queue: 0 }, db: { slots: 50, service: 20ms } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 20, arrivals: { perSecond: 400 } }
require: { metrics: { availability: { atMost: 60 } } }
