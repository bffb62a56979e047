# yaml-language-server: $schema=../scenario.schema.json
name: zk-faults-clients
title: Random faults between the clients and the ensemble, with fencing
claim: >
  Requests and responses are lost or delayed, clients are partitioned, paused and killed, servers
  become unreachable, and leaders crash. Grants follow the queue, tokens increase, sessions end only
  through the log, and no applied write is lost. Belief is not checked, because pauses always
  violate it.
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
network: { latency: [1ms, 5ms], fifo: true }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 10s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms], from: 1s }
faults:
  weights:
    {
      isolate-client: 3,
      one-way-clients: 3,
      drop-clients: 3,
      delay-clients: 3,
      clog-client: 2,
      pause-client: 3,
      kill-client: 3,
      clock-drift-client: 1,
      clock-step-client: 1,
      isolate-leader: 2,
      kill-leader: 2,
      pause-leader: 1,
      power-loss-one: 2,
    }
