# yaml-language-server: $schema=../scenario.schema.json
name: cascade-with-breaker
title: One tier hangs, and the shop before it serves all others
claim: >
  The same 200 questions a second. Of those for the stock 10 may be under way, as Hystrix allows, and when half of the last
  10 s have failed none goes there at all for 5 s. Whoever only needs the prices is served, always.
source: "Little's law: under way = rate x time"
protocol: tiers
topology: { servers: [shop, prices, stock], clients: 1 }
config:
  tiers:
    shop:
      {
        threads: 50,
        asks:
          { prices: {}, stock: { keys: [x], timeout: 1s, breaker: hystrix, maxConcurrency: 10 } },
      }
network: { latency: 1ms }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2, arrivals: { perSecond: 200 } }
faults: [{ id: hangs, kind: pause, target: stock, at: 5s, for: 20s }]
require:
  metrics:
    best-key-answered: { atLeast: 100 }
    in-flight-max: { atMost: 20 }
    breaker-openings: { atLeast: 1 }
