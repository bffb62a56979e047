# yaml-language-server: $schema=../scenario.schema.json
name: tiers-nemesis
title: A service in front of a database, under random faults
claim: >
  Requests are retried, duplicated and lost. Each write takes effect at most once, and reads return
  what was written.
tags: [campaign]
protocol: tiers
topology: { servers: [shop, db], clients: 3 }
config: { tiers: { shop: { asks: { db: { attempts: 3, timeout: 100ms } } } } }
network: { latency: [1ms, 5ms], duplicate: 5% }
duration: 4s
workload: { mix: { read: 2, write: 1 }, keys: 2, think: [1ms, 20ms] }
faults: default
