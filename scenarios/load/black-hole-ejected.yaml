# yaml-language-server: $schema=../scenario.schema.json
name: black-hole-ejected
title: 'A server that fails gets no requests for a while'
claim: >
  The same four servers. After a failure the broken one is left out for 10 s, as by nginx. Envoy as delivered would go
  on: since 1.28 it takes out a tenth of the servers at most, and a tenth of four is none.
source: 'nginx.org/docs: ngx_http_upstream_module, max_fails and fail_timeout'
protocol: tiers
topology: { servers: [shop, stock1, stock2, stock3, stock4, db], clients: 1 }
config:
  {
    tiers:
      {
        shop: { asks: { stock: { balancer: least-requests, ejection: nginx } } },
        stock: { servers: [stock1, stock2, stock3, stock4], asks: { db: {} } },
      },
  }
network: { latency: 1ms }
capacity:
  { nodes: { shop: none, stock4: { service: 10s, queue: 0 }, db: { slots: 50, service: 20ms } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 20, arrivals: { perSecond: 400 } }
require: { metrics: { availability: { atLeast: 90 } } }
