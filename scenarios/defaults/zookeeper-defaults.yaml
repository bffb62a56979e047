# yaml-language-server: $schema=../scenario.schema.json
name: zookeeper-defaults
title: ZooKeeper lock with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: zookeeper
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { increment: 2, read: 1 }, keys: 2 }
faults: default
assumes: [pauses are shorter than leases, messages arrive in time]
properties: { mutual-exclusion-belief: may-fail, belief-within-grant: may-fail }
