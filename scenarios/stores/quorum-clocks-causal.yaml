# yaml-language-server: $schema=../scenario.schema.json
name: quorum-clocks-causal
title: 'Minimal violation of weak-causal: R + W > N, versions from skewed clocks'
seed: '1'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { writes: quorum, clock: wall }
network: { latency: 5ms }
disk: { sync: 1ms }
clocks: { n1: { offset: 300ms } }
duration: 921ms
liveness: none
script:
  - { id: op54, at: 600ms, client: c4, do: write, key: x, value: 21 }
  - { id: op64, at: 700ms, client: c3, do: read, key: x }
  - { id: op71, at: 800ms, client: c3, do: write, key: x, value: 28 }
  - { id: op73, at: 900ms, client: c3, do: read, key: x }
properties: { weak-causal: violated }
