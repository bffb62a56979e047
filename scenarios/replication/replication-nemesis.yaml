# yaml-language-server: $schema=../scenario.schema.json
name: replication-nemesis
title: Primary-backup replication with majority writes under random faults
claim: >
  The primary waits for a majority, exposes only acknowledged writes, and stops serving when it
  loses contact with a majority. It loses no write and returns no stale value under partitions,
  crashes and slowdowns.
source: 'Raft §5.4; dev.mysql.com/doc: lossless semisynchronous replication'
tags: [campaign]
protocol: replication
topology: { servers: 3, clients: 4 }
config: { acknowledge: majority, primaryShows: acknowledged }
duration: 5s
workload: { mix: { read: 5, write: 3, delete: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
