# yaml-language-server: $schema=../scenario.schema.json
name: fan-out-hedged
title: 'A part that takes long is asked for at another server as well'
claim: >
  The same page. After 10 ms without an answer another server is asked, and the first answer counts: both are slow one time
  in ten thousand. It costs one request in a hundred more.
source: 'Dean and Barroso 2013, The Tail at Scale'
protocol: tiers
topology: { servers: [page, p1, p2, p3, p4, p5, p6, p7, p8, p9, p10, db], clients: 1 }
config:
  tiers:
    page: { asks: { parts: { everyone: true, hedgeAfter: 10ms } } }
    parts: { servers: [p1, p2, p3, p4, p5, p6, p7, p8, p9, p10], asks: { db: {} } }
network: { latency: 500us }
capacity:
  slots: 1000
  service: { bimodal: { fast: 1ms, slow: 100ms, slowShare: 1% } }
  nodes: { page: none, db: none }
duration: 10s
liveness: none
workload: { mix: { read: 1 }, keys: 10, arrivals: { perSecond: 50 } }
require: { metrics: { read-latency-p99: { atMost: 50ms } } }
