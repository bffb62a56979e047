import { setTimeout as sleep } from 'node:timers/promises';

import { print } from '../support/helpers.mjs';

const names = ['navigator', 'Navigator', 'Crypto', 'SubtleCrypto', 'Performance', 'CloseEvent'];
print(names.map((name) => typeof globalThis[name]));
print(globalThis.navigator?.userAgent, typeof globalThis.navigator?.hardwareConcurrency);

for (const turn of ['at the start', 'in a later event']) {
  print(turn, new Date().constructor === Date, structuredClone(new Date()).constructor === Date);
  print(new AbortController().signal.constructor === AbortSignal, AbortSignal.name);
  console.log(new Date(0));
  await sleep(1);
}

const cells = new Int32Array(new SharedArrayBuffer(8));
const waits = [Atomics.waitAsync(cells, 0, 0, 5), Atomics.waitAsync(cells, 1, 0)];
print(Atomics.waitAsync(cells, 0, 1), Atomics.notify(cells, 1));
print(await Promise.all([...waits.map(({ value }) => value), sleep(20)]));
