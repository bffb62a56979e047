# yaml-language-server: $schema=../scenario.schema.json
name: sequential
title: The standard suite for a sequentially consistent store
claim: >
  Clients read from lagging replicas with a session token, so the store is sequential but not
  linearizable. Each seed chooses its own settings, topology, links and load.
tags: [swarm-suite]
suiteLevel: sequential
protocol: replication
config: { writes: primary, reads: session, primaryShows: acknowledged, copiesShow: acknowledged }
topology: { servers: 3, clients: 4 }
duration: 3s
workload: { mix: { read: 3, write: 2, delete: 1 }, keys: 2, deletedKeys: 1 }
faults: default
