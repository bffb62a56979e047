# yaml-language-server: $schema=../scenario.schema.json
name: notification-defaults
title: Best-effort notification with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects.
tags: [defaults]
protocol: notification
topology: { servers: 3, clients: 3 }
duration: 5s
workload: { mix: { change: 2, transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
faults: default
