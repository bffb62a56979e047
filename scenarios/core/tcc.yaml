# yaml-language-server: $schema=../scenario.schema.json
name: tcc
title: The standard suite for TCC
claim: >
  Every transaction is confirmed or cancelled at all services under random faults, late messages and
  clean-ups. Each seed chooses its own settings, topology, links and load.
tags: [swarm-suite]
protocol: tcc
topology: { servers: 4, clients: 3 }
duration: 6s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
