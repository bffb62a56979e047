import { expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

/** n2 loses an extension that n3 never got. Its copy then expires while it is silent. */
const run = (restartDelay: string) =>
  runText(`protocol: redlock
topology: { servers: 4, clients: 1 }
config:
  { ttl: 600ms, extend: auto, extendThreshold: 250ms, maxExtensions: 1, hold: 700ms, aof: everysec, restartDelay: ${restartDelay} }
network: { latency: 1ms }
disk: { unsynced: none, sync: 1ms }
duration: 2500ms
script: [{ at: 1100ms, client: c1, do: increment }]
faults:
  - { at: 0s, kind: messages, types: [Extend], from: c1, to: n3, drop: 100% }
  - { at: 1500ms, for: 1ms, kind: power-loss, target: n2 }`);

it.each([
  ['700ms', []],
  ['10ms', ['belief-within-grant']],
])('a server that is silent for %s after it lost an extension violates %j', (delay, violated) => {
  expect(violatedOf(run(delay))).toEqual(violated);
});
