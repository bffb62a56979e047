# yaml-language-server: $schema=../scenario.schema.json
name: three-consistency-levels-eventual
title: 'Eventual consistency: replicas converge after writes stop'
claim: >
  This is the store of three-consistency-levels-strong, with reads from any replica. c1 writes and
  stops. The lagging replicas expose its last value within the inconsistency window, and every later
  read returns it.
source: 'Vogels 2009, Eventually consistent'
protocol: replication
topology: { servers: 3, clients: 3 }
config: { shipEvery: 100ms, reads: random }
network: { latency: 2ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { id: old, at: 100ms, client: c1, do: write, key: x, value: old }
  - { id: new, at: 500ms, client: c1, do: write, key: x, value: new }
  - { id: first-2, at: 1s, client: c2, do: read, key: x }
  - { id: first-3, at: 1s, client: c3, do: read, key: x }
  - { id: later-2, at: 1500ms, client: c2, do: read, key: x }
  - { id: later-3, at: 1500ms, client: c3, do: read, key: x }
require:
  outcomes:
    { first-2: { ok: new }, first-3: { ok: new }, later-2: { ok: new }, later-3: { ok: new } }
  metrics: { window-max: { atMost: 150ms } }
properties: { convergence: holds }
