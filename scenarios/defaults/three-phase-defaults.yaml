# yaml-language-server: $schema=../scenario.schema.json
name: three-phase-defaults
title: Three-phase commit (3PC) with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: three-phase
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
properties:
  agreement: may-fail
  conservation: may-fail
  isolation: may-fail
  linearizable: may-fail
