# yaml-language-server: $schema=../scenario.schema.json
name: raft-defaults
title: Raft with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: raft
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { read: 2, write: 2, cas: 1, append: 1, delete: 1 }, keys: 2 }
faults: default
