# yaml-language-server: $schema=../scenario.schema.json
name: commit-defaults
title: Two-phase commit (2PC) with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: commit
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
