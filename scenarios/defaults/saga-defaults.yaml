# yaml-language-server: $schema=../scenario.schema.json
name: saga-defaults
title: Saga with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: saga
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
properties: { undo-finds-its-image: may-fail, every-saga-ends: may-fail }
