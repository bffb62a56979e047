name: late-create
seed: '2'
protocol: zookeeper
config: { tick: 200ms, sessionTimeout: 3s, electionTimeout: 200ms, heartbeat: 40ms }
duration: 7s
script:
  - { at: 1s, client: c1, do: increment }
  - { at: 2s, client: c1, do: increment }
faults:
  # The client reconnects and creates another znode. The next leader knows nothing of that move.
  - { at: 1999ms, for: 2ms, kind: late, from: c1, types: [Write], reorder: 100%, delay: 4s }
  - { at: 4500ms, for: 1s, kind: isolate, target: leader }
