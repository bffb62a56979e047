# yaml-language-server: $schema=../scenario.schema.json
name: async-unfenced-read-your-writes
title: 'Minimal violation of read-your-writes: asynchronous; an isolated primary keeps serving'
seed: '5'
protocol: replication
topology: { servers: 3, clients: [c4] }
config: { fenced: false }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { id: op130, at: 1.1s, client: c4, do: write, key: x, value: 62 }
faults:
  - { id: f4, at: 1.1s, kind: isolate, target: leader, for: 700ms, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated, acknowledged-kept: may-fail }
