# yaml-language-server: $schema=../scenario.schema.json
name: resharding-nemesis
title: Online resharding under random faults loses no keys
claim: >
  Three databases grow to five while servers crash, lose power and are partitioned. Exactly one
  server is responsible for each key, before and after it moves.
tags: [campaign, sharding, resharding]
protocol: tiers
topology: { servers: [shop, db1, db2, db3, db4, db5], clients: 3 }
config:
  tiers:
    shop: { asks: { db: { attempts: 2, timeout: 100ms } } }
    db: { servers: [db1, db2, db3], placement: ring, grows: { by: [db4, db5], at: 1s } }
network: { latency: [1ms, 5ms], duplicate: 5% }
duration: 4s
workload: { mix: { read: 2, write: 1 }, keys: 12, think: [1ms, 20ms] }
faults: default
