import { once } from 'node:events';
import { scheduler, setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { attempt, print } from '../support/helpers.mjs';

print(await sleep(1, 'value'), await promisify(setTimeout)(1, 'promisified'));
print(await attempt(() => sleep(5_000, null, { signal: AbortSignal.timeout(5) })));
const signal = AbortSignal.any([AbortSignal.timeout(5), new AbortController().signal]);
await Promise.all([once(signal, 'abort'), scheduler.wait(10)]);
print(signal.reason.name, signal instanceof AbortSignal);
let ticks = 0;
for await (const value of every(2, 'tick')) if ((ticks += value.length) >= 12) break;
print(ticks);
clearTimeout(Number(setTimeout(print, 1, 'cleared by its id')));
setTimeout(print, 50_000, 'an unreferenced timer keeps the process alive').unref();
const refreshed = setTimeout(print, 2, 'fires once more after a refresh');
await sleep(10);
refreshed.refresh();
