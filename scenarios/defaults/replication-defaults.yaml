# yaml-language-server: $schema=../scenario.schema.json
name: replication-defaults
title: Asynchronous primary-backup replication with the default configuration and default faults
claim: >
  The correct implementation passes every check with its default configuration, under any faults
  that the default nemesis injects. The file accepts the writes that a failover loses.
tags: [defaults]
protocol: replication
topology: { servers: 3, clients: 3 }
duration: 5s
workload: { mix: { read: 4, write: 2, cas: 1, append: 1, delete: 1 }, keys: 2 }
faults: default
properties: { acknowledged-kept: may-fail, linearizable: may-fail }
