# yaml-language-server: $schema=../scenario.schema.json
name: messaging-defaults
title: Reliable messaging with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: messaging
topology: { servers: 3, clients: 3 }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
