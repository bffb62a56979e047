// Most test processes end before V8's optimizing compiler pays off, and the gate has no idle processor
// for it. Waiting 20 times longer before optimizing saves about 15% of their CPU time.
// Later releases of Node.js do not have this flag.
if (process.versions.node.startsWith('20.'))
  require('node:v8').setFlagsFromString('--interrupt-budget=1500000');
