# yaml-language-server: $schema=../scenario.schema.json
name: cascade-without-breaker
title: 'Cascading failure: one hung dependency exhausts the thread pool'
claim: >
  Half of 200 requests per second go to the stock service, which hangs for 20 s. Each holds a thread
  for its 1 s timeout, so 100 threads are needed and the shop has 50. Requests that need only prices
  are rejected too.
source: "Little's law: concurrency = rate x latency"
protocol: tiers
topology: { servers: [shop, prices, stock], clients: 1 }
config:
  tiers:
    shop: { threads: 50, asks: { prices: {}, stock: { keys: [x], timeout: 1s } } }
network: { latency: 1ms }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2, arrivals: { perSecond: 200 } }
faults: [{ id: hangs, kind: pause, target: stock, at: 5s, for: 20s }]
require:
  metrics:
    best-key-answered: { atMost: 70 }
    in-flight-max: { atLeast: 50, atMost: 50 }
