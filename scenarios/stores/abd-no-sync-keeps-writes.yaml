# yaml-language-server: $schema=../scenario.schema.json
name: abd-no-sync-keeps-writes
title: 'Minimal violation of acknowledged-kept: ABD without fsync'
seed: '12'
protocol: replication
topology: { servers: [n3], clients: [c2] }
config: { writes: quorum, flush: never }
duration: 4s
liveness: none
script:
  - { id: op69, at: 2.2s, client: c2, do: write, key: x, value: 27 }
faults:
  - { id: f12, at: 3.8s, kind: power-loss, target: n3, for: 0us, mayMiss: true }
properties: { acknowledged-kept: violated }
