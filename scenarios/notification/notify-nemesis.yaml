# yaml-language-server: $schema=../scenario.schema.json
name: notify-nemesis
title: Best-effort notification with an outbox and retries, under random faults
claim: >
  Every fact that A commits reaches B, or ends with a failure record and an alert. B is never called
  more often than the schedule allows, never reverts to an older version, and applies each version
  once.
protocol: notification
tags: [campaign]
topology: { servers: [a, notifier, b], clients: 3 }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { change: 2, read: 1 }, keys: 3, think: [10ms, 100ms] }
faults: default
