# yaml-language-server: $schema=../scenario.schema.json
name: cascade-with-breaker
title: A circuit breaker and a bulkhead prevent a cascading failure
claim: >
  The 200 requests per second of cascade-without-breaker, with Hystrix's defaults. At most 10 calls
  to the stock service are in progress, and once half of the calls in 10 s have failed, none is sent
  for 5 s. Requests that need only prices always succeed.
source: "Little's law: concurrency = rate x latency"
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
