# yaml-language-server: $schema=../scenario.schema.json
name: cascade-without-breaker
title: One tier hangs, and the shop before it serves nobody
claim: >
  Half of 200 questions a second go to the stock, which hangs for 20 s. Each waits for its timeout of 1 s and holds a thread
  meanwhile: 100 a second x 1 s = 100 threads, and the shop has 50. So the other half, which only needs the prices, is turned
  away, too.
source: "Little's law: under way = rate x time"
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
