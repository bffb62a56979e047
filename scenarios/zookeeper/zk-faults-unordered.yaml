# yaml-language-server: $schema=../scenario.schema.json
name: zk-faults-unordered
title: All kinds of drawn faults, on links that keep no order
claim: >
  Every kind of fault among servers, at clients, and between them; messages overtake each other and come twice, which no
  TCP connection does, and what stands on TCP must make up for. Grants follow the queue, tokens rise, the ensemble loses nothing, and nothing that the
  resource applied is lost. Belief is not judged: it is false by nature under pauses.
source: 'ZooKeeper recipes, Locks'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 4 }
config:
  {
    tick: 200ms,
    sessionTimeout: 1s,
    electionTimeout: 200ms,
    heartbeat: 40ms,
    fence: czxid,
    checkBelief: false,
    check: none,
    hold: [1ms, 100ms],
  }
network: { latency: [1ms, 5ms] }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 10s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms], from: 1s }
nemesis:
  weights:
    {
      isolate-leader: 2,
      isolate-one: 1,
      halves: 1,
      bridge: 1,
      one-way: 1,
      flapping: 1,
      drop: 2,
      delay: 2,
      duplicate: 3,
      reorder: 3,
      clog: 1,
      kill-leader: 2,
      kill-one: 1,
      kill-minority: 1,
      power-loss-one: 2,
      power-loss-majority: 1,
      pause-leader: 2,
      pause-one: 1,
      slow-disk: 1,
      stalled-disk: 1,
      clock-drift: 1,
      clock-step: 1,
      isolate-client: 1,
      one-way-clients: 2,
      drop-clients: 2,
      delay-clients: 2,
      duplicate-clients: 3,
      reorder-clients: 3,
      clog-client: 1,
      kill-client: 1,
      pause-client: 1,
      clock-drift-client: 1,
      clock-step-client: 1,
    }
