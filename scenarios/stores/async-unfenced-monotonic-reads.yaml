# yaml-language-server: $schema=../scenario.schema.json
name: async-unfenced-monotonic-reads
title: 'Minimal violation of monotonic-reads: asynchronous; an isolated primary keeps serving'
seed: '2'
protocol: replication
topology: { servers: 3, clients: 3 }
config: { fenced: false }
network: { latency: [1ms, 20ms] }
duration: 4s
script:
  - { id: op120, at: 1s, client: c2, do: read, key: x }
  - { id: op233, at: 1.98s, client: c2, do: write, key: y, value: 84 }
  - { id: op234, at: 2s, client: c3, do: write, key: x, value: 85 }
  - { id: op238, at: 2.01s, client: c1, do: write, key: x, value: 86 }
  - { id: op392, at: 3.2s, client: c1, do: write, key: y, value: 153 }
  - { id: op396, at: 3.3s, client: c3, do: read, key: y }
  - { id: op460, at: 3.8s, client: c2, do: write, key: x, value: 184 }
  - { id: op462, at: 3.8s, client: c3, do: read, key: x }
faults:
  - { id: f8, at: 2.7s, kind: isolate, target: n1, for: 1.4s, mayMiss: true }
properties: { monotonic-reads: violated, linearizable: violated, acknowledged-kept: may-fail }
