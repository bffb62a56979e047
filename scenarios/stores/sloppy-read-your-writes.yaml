# yaml-language-server: $schema=../scenario.schema.json
name: sloppy-read-your-writes
title: 'Minimal violation of read-your-writes: sloppy quorum'
seed: '8'
protocol: replication
topology: { servers: 5, clients: 4 }
config: { writes: quorum, sloppy: true, clock: asked }
network: { latency: [1ms, 20ms] }
duration: 4s
script:
  - { id: op1, at: 10.535ms, client: c4, do: write, key: y, value: 1 }
  - { id: op5, at: 111.525ms, client: c1, do: read, key: y }
  - { id: op6, at: 125.709ms, client: c3, do: write, key: y, value: 4 }
  - { id: op7, at: 127.399ms, client: c4, do: read, key: x }
  - { id: op8, at: 142.299ms, client: c2, do: read, key: y }
  - { id: op10, at: 162.088ms, client: c1, do: read, key: x }
  - { id: op14, at: 214.556ms, client: c2, do: write, key: y, value: 7 }
  - { id: op15, at: 237.63ms, client: c1, do: read, key: x }
  - { id: op27, at: 454.516ms, client: c1, do: read, key: x }
  - { id: op34, at: 602.126ms, client: c1, do: write, key: x, value: 18 }
  - { id: op35, at: 627.188ms, client: c4, do: read, key: y }
  - { id: op39, at: 683.542ms, client: c4, do: read, key: y }
  - { id: op40, at: 719.548ms, client: c2, do: write, key: y, value: 20 }
  - { id: op42, at: 737.177ms, client: c4, do: read, key: x }
  - { id: op43, at: 775.771ms, client: c1, do: write, key: x, value: 21 }
  - { id: op44, at: 790.095ms, client: c2, do: write, key: x, value: 22 }
  - { id: op45, at: 808.167ms, client: c4, do: read, key: x }
  - { id: op46, at: 832.19ms, client: c1, do: read, key: y }
  - { id: op47, at: 857.173ms, client: c4, do: read, key: x }
  - { id: op48, at: 884.749ms, client: c2, do: write, key: x, value: 23 }
  - { id: op50, at: 908.859ms, client: c1, do: read, key: x }
  - { id: op51, at: 926.623ms, client: c3, do: write, key: y, value: 24 }
  - { id: op52, at: 941.188ms, client: c1, do: read, key: y }
  - { id: op53, at: 943.567ms, client: c4, do: read, key: x }
  - { id: op54, at: 946.67ms, client: c2, do: write, key: x, value: 25 }
  - { id: op55, at: 997.187ms, client: c3, do: read, key: y }
  - { id: op56, at: 1.001132s, client: c4, do: read, key: x }
  - { id: op57, at: 1.00649s, client: c1, do: read, key: x }
  - { id: op58, at: 1.030305s, client: c2, do: read, key: y }
  - { id: op59, at: 1.041243s, client: c4, do: write, key: x, value: 26 }
  - { id: op60, at: 1.052177s, client: c3, do: write, key: x, value: 27 }
  - { id: op61, at: 1.052948s, client: c1, do: write, key: x, value: 28 }
  - { id: op62, at: 1.075951s, client: c2, do: write, key: y, value: 29 }
  - { id: op65, at: 1.128842s, client: c1, do: read, key: x }
  - { id: op67, at: 1.160049s, client: c3, do: read, key: x }
  - { id: op68, at: 1.186279s, client: c1, do: read, key: x }
  - { id: op72, at: 1.239403s, client: c1, do: read, key: x }
  - { id: op74, at: 1.263432s, client: c4, do: write, key: x, value: 34 }
  - { id: op75, at: 1.275077s, client: c3, do: write, key: x, value: 35 }
  - { id: op76, at: 1.294291s, client: c1, do: read, key: x }
  - { id: op78, at: 1.321029s, client: c4, do: write, key: y, value: 36 }
  - { id: op79, at: 1.338124s, client: c3, do: read, key: x }
  - { id: op80, at: 1.343504s, client: c1, do: write, key: x, value: 37 }
  - { id: op81, at: 1.349673s, client: c2, do: write, key: x, value: 38 }
  - { id: op82, at: 1.38925s, client: c1, do: read, key: x }
  - { id: op83, at: 1.39328s, client: c3, do: read, key: x }
  - { id: op84, at: 1.439175s, client: c1, do: read, key: y }
  - { id: op85, at: 1.447278s, client: c3, do: read, key: x }
  - { id: op88, at: 1.510388s, client: c3, do: write, key: x, value: 40 }
  - { id: op89, at: 1.530482s, client: c2, do: read, key: y }
  - { id: op90, at: 1.534095s, client: c1, do: read, key: x }
  - { id: op95, at: 1.668415s, client: c1, do: read, key: y }
  - { id: op100, at: 1.829395s, client: c3, do: write, key: y, value: 46 }
  - { id: op109, at: 1.985215s, client: c3, do: read, key: x }
  - { id: op129, at: 3.327502s, client: c3, do: write, key: x, value: 53 }
faults:
  - { id: f1, at: 304.833ms, kind: isolate, target: random 1, for: 1.340346s, mayMiss: true }
  - { id: f5, at: 1.378151s, kind: isolate, target: random 1, for: 1.122801s, mayMiss: true }
  - { id: f7, at: 1.848232s, kind: isolate, target: random 1, for: 1.046145s, mayMiss: true }
  - { id: f8, at: 2.177089s, kind: halves, for: 1.047389s, mayMiss: true }
  - { id: f9, at: 2.640359s, kind: isolate, target: random 1, for: 942.601ms, mayMiss: true }
  - { id: f11, at: 3.18422s, kind: halves, for: 932.621ms, mayMiss: true }
  - { id: f12, at: 3.407067s, kind: isolate, target: random 1, for: 1.05288s, mayMiss: true }
  - { id: f13, at: 3.722896s, kind: isolate, target: random 1, for: 1.386448s, mayMiss: true }
properties: { read-your-writes: violated }
