# yaml-language-server: $schema=../scenario.schema.json
name: redlock-faults-belief
title: RedLock under random faults without client pauses or clock jumps, with belief checks
claim: >
  Servers fsync before every response and lose power. Clients are partitioned, killed and delayed,
  but never paused, and clocks drift within the margin. No client then believes that it holds a lock
  for longer than a majority stores it, and no two clients believe that they hold it at once. A
  holder's write may still arrive late, which fencing handles.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 4 }
config:
  {
    aof: always,
    ttl: 1s,
    fence: quorum-max-writeback,
    hold: [1ms, 1500ms],
    retryCount: 20,
    retryDelay: 50ms,
    retryJitter: 40ms,
  }
network: { latency: [1ms, 5ms] }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
clocks:
  {
    r1: { driftPpm: 2000 },
    r2: { driftPpm: -2000 },
    c1: { driftPpm: -2000 },
    c2: { driftPpm: 2000 },
  }
duration: 8s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms] }
faults:
  weights:
    {
      isolate-client: 2,
      one-way-clients: 3,
      drop-clients: 3,
      delay-clients: 3,
      duplicate-clients: 2,
      reorder-clients: 2,
      clog-client: 2,
      kill-client: 2,
      kill-one: 3,
      power-loss-one: 3,
      pause-one: 2,
      slow-disk: 1,
    }
