# yaml-language-server: $schema=../scenario.schema.json
name: retry-storm
title: 'Retries keep a server down long after the peak that overloaded it'
claim: >
  A database answers 100 requests a second and is asked 50 times. For ten seconds there are four times as many. Each
  request that waits too long is asked again, twice, while the old ones are still worked on: when the peak is over,
  the retries alone are more than the database can do, and it does not come back.
source: 'Bronson et al. 2021, Metastable failures in distributed systems'
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  {
    timeout: 4s,
    tiers: { shop: { asks: { db: { attempts: 3, timeout: 1s, pause: 100ms, retryBudget: 0 } } } },
  }
network: { latency: 1ms }
capacity: { nodes: { shop: none, db: { service: { exponential: { mean: 10ms } } } } }
duration: 90s
liveness: none
workload:
  {
    mix: { read: 1 },
    keys: 20,
    arrivals:
      {
        perSecond: 50,
        changes: [{ at: 10s, perSecond: 200 }, { at: 20s, perSecond: 50 }],
        spacing: random,
      },
  }
require: { metrics: { availability: { atMost: 20 }, outage-max: { atLeast: 60s } } }
