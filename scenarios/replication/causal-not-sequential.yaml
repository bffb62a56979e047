# yaml-language-server: $schema=../scenario.schema.json
name: causal-not-sequential
title: 'Causal but not sequential consistency: two clients disagree on the order of concurrent writes'
claim: >
  Two regions write at the same time, and each client sees its own write but not the other. No
  single order explains both views. Causal consistency allows this, because neither write depends on
  the other.
source: 'Ahamad et al. 1995, Causal memory'
protocol: replication
topology: { servers: [beijing, shanghai, shenzhen], clients: 3 }
config: { writes: regions, causal: true }
network:
  latency: 40ms
  links:
    - { from: c1, to: beijing, latency: 500us }
    - { from: beijing, to: c1, latency: 500us }
    - { from: c2, to: shanghai, latency: 500us }
    - { from: shanghai, to: c2, latency: 500us }
    - { from: c3, to: shenzhen, latency: 500us }
    - { from: shenzhen, to: c3, latency: 500us }
disk: { sync: 1ms }
duration: 1s
liveness: none
script:
  - { id: noodles, at: 500ms, client: c1, do: write, key: noodles, value: ordered }
  - { id: rice, at: 500ms, client: c2, do: write, key: rice, value: ordered }
  - { id: rice-from-beijing, at: 510ms, client: c1, do: read, key: rice }
  - { id: noodles-from-shanghai, at: 510ms, client: c2, do: read, key: noodles }
require: { outcomes: { rice-from-beijing: { ok: null }, noodles-from-shanghai: { ok: null } } }
properties: { sequential: violated, causal: holds }
