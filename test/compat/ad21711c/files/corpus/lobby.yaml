name: lobby
title: lobby
seed: "1"
protocol: lobby
protocolFile: lobby.yaml
topology: { servers: [ api ], clients: [ client1 ] }
duration: 2s
liveness: 10s
experiment: { check: requests-linearizable, requests: [ { route: POST /members, nth: 1 }, { route: POST /members, nth: 1 } ] }
checks: { requests-recover: true, workers-recover: true, no-resource-leaks: true, graceful-shutdown: false, works-without-faults: true, requests-linearizable: true, requests-atomic: true }
