# yaml-language-server: $schema=../scenario.schema.json
name: saga-nemesis
title: Sagas under random faults
claim: >
  Every saga either completes or is compensated once, in reverse order, and no money is lost. Sagas
  provide no isolation: each step is visible immediately, so audits do not balance.
source: 'Garcia-Molina & Salem 1987, Sagas'
protocol: saga
topology: { servers: 4, clients: 3 }
network: { latency: [1ms, 10ms], loss: 1%, duplicate: 1% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults: default
properties: { undo-finds-its-image: may-fail, every-saga-ends: may-fail }
