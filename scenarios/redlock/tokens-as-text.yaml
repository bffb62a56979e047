# yaml-language-server: $schema=../scenario.schema.json
name: tokens-as-text
title: Fencing tokens compared as strings reject valid holders
claim: >
  As a string, "10" is less than "9", so the resource rejects valid holders from the tenth grant on.
source: 'Kleppmann 2016, How to do distributed locking'
# With some seeds the store accepts the token 99. It then rejects the next 800, and liveness fails too.
seed: 1
protocol: redlock
bug: tokens-as-text
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config:
  { fence: quorum-max-writeback, ttl: 2s, retryCount: 40, retryDelay: 50ms, retryJitter: 40ms }
network: { latency: [1ms, 2ms] }
duration: 4s
workload: { mix: { increment: 1 }, keys: 1, think: [5ms, 50ms] }
properties: { newest-token-accepted: violated }
