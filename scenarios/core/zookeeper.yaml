# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper
title: The standard suite for ZooKeeper locks
claim: >
  A ZooKeeper lock protects a counter under random faults, while sessions expire and holders are
  paused, cut off and killed. Each seed chooses its own settings, topology, links and load.
tags: [swarm-suite]
protocol: zookeeper
seed: 2
topology: { servers: 4, clients: 3 }
duration: 6s
workload: { mix: { increment: 2, read: 1 }, keys: 2 }
faults: default
properties: { linearizable: holds, sequential: holds }
