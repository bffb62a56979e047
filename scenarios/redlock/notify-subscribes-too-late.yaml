# yaml-language-server: $schema=../scenario.schema.json
name: notify-subscribes-too-late
title: 'Lost wakeup: the lock is released before the waiter subscribes'
claim: >
  A contender is rejected, subscribes and waits. The holder released in between, when there was no
  subscriber. The contender gets the lock only after the TTL.
source: 'Redisson, RedissonLock.lock: retries after subscribing'
protocol: redlock
bug: subscribes-too-late
topology: { servers: [redis, store], clients: 2 }
config: { allowEven: true, ttl: 2s, wait: notify, retryCount: -1, hold: [2ms, 6ms] }
network: { latency: [1ms, 3ms] }
duration: 5s
liveness: 10s
workload: { mix: { increment: 1 }, think: [1ms, 9ms] }
properties: { no-missed-news: violated }
