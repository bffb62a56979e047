name: lobby
services: { api: { entry: ./lobby-server.mjs, env: { BUG: '1' }, restart: always } }
clients: { entry: ./lobby-client.mjs }
duration: 2s
faults: auto
checks: { requests-linearizable: true, requests-atomic: true, graceful-shutdown: false }
