# yaml-language-server: $schema=../scenario.schema.json
name: causal
title: The standard suite for a causally consistent store
claim: >
  Every region accepts writes and applies them in causal order, so the store is causal but not
  sequential. Each seed chooses its own settings, topology, links and load.
tags: [swarm-suite]
suiteLevel: causal
protocol: replication
config: { writes: regions, causal: true }
topology: { servers: 3, clients: 4 }
duration: 2s
workload: { mix: { read: 3, write: 2, delete: 1 }, keys: 2, deletedKeys: 1 }
faults: default
