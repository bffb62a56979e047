# yaml-language-server: $schema=../scenario.schema.json
name: multi-region-evacuate
title: 'Multi-region failover: clients switch to another region during an outage'
claim: >
  Each client uses the nearest region and switches to the next if it does not respond. At least 99%
  of the requests succeed while one of three regions is down.
tags: [active-active, high-availability]
protocol: replication
topology: { servers: [beijing, shanghai, shenzhen], clients: 6 }
config: { writes: regions, attemptTimeout: 200ms }
network: { latency: [5ms, 20ms] }
duration: 5s
workload: { mix: { read: 3, write: 1 }, keys: 3, think: [20ms, 50ms] }
faults:
  - { id: away, at: 1500ms, kind: kill, target: beijing, for: 3s }
require:
  okDuringFaults: [read, write]
  metrics:
    outage-max: { atMost: 300ms }
    availability: { atLeast: 99 }
properties: { linearizable: may-fail }
