# yaml-language-server: $schema=../scenario.schema.json
name: zk-faults-belief
title: Client partitions and server crashes, with belief checks
claim: >
  Clients are partitioned, killed and delayed, and servers crash and lose power. A client assumes
  that it has lost its lock when it disconnects, so no client believes that it holds an expired
  lock, and no two believe that they hold it at once. This needs a run without pauses, clock jumps,
  partitions between servers or one-way client partitions. An isolated server keeps responding to
  its clients while the leader no longer hears of them, which can outlast a session. In a one-way
  partition, watch events keep the client connected, as in the real client, while the leader hears
  nothing.
source: 'ZooKeeper recipes, Locks; Curator, shared lock, error handling'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 4 }
config:
  {
    tick: 200ms,
    sessionTimeout: 1s,
    electionTimeout: 200ms,
    heartbeat: 40ms,
    onSuspended: assume-lost,
    fence: czxid,
    hold: [1ms, 1200ms],
  }
network: { latency: [1ms, 5ms], fifo: true }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 10s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms], from: 1s }
faults:
  weights:
    {
      isolate-client: 3,
      drop-clients: 3,
      delay-clients: 3,
      kill-client: 2,
      delay: 1,
      kill-one: 2,
      kill-leader: 2,
      power-loss-one: 2,
      slow-disk: 1,
    }
properties: { mutual-exclusion-belief: may-fail, belief-within-grant: may-fail }
