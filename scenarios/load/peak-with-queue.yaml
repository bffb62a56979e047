# yaml-language-server: $schema=../scenario.schema.json
name: peak-with-queue
title: A queue keeps the peak until the database has time for it
claim: >
  The same orders. The queue answers when they are on its disk, and passes them on at the pace of the database. (600 - 300)
  x 5 s = 1,500 wait at the end of the peak, the last of them for 5 s; 7.5 s later none does. Nobody is turned away and
  nothing is lost, but who reads meanwhile finds old values.
source: 'waiting = (peak - pace) x time; delay = waiting / pace'
protocol: tiers
topology: { servers: [shop, queue, db], clients: 1 }
config:
  tiers:
    shop: { asks: { queue: {} } }
    queue: { consumers: 12, asks: { db: {} } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: 10s
workload:
  mix: { write: 1 }
  keys: 400
  arrivals: { perSecond: 100, changes: [{ at: 5s, perSecond: 600 }, { at: 10s, perSecond: 100 }] }
require:
  metrics:
    refused: { atMost: 0 }
    queued-max: { atLeast: 1300, atMost: 1900 }
    queued-longest: { atLeast: 4s, atMost: 9s }
