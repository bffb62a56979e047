import { rmSync, writeFileSync } from 'node:fs';
import { platform } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

import { attempt, print } from '../support/helpers.mjs';

process.on('uncaughtExceptionMonitor', ({ message }, origin) => print('monitor', message, origin));
process.on('uncaughtException', ({ message }) => print('event', message));
async function failInEachWay() {
  setImmediate(() => {
    throw new Error('thrown');
  });
  await sleep(10);
  Promise.reject(new Error('rejected'));
  await sleep(10);
}
process.setUncaughtExceptionCaptureCallback(({ message }) => print('captured', message));
print(process.hasUncaughtExceptionCaptureCallback());
print(await attempt(() => process.setUncaughtExceptionCaptureCallback(() => {})));
await failInEachWay();
process.setUncaughtExceptionCaptureCallback(null);
process.addUncaughtExceptionCaptureCallback?.(({ message }) => message === 'thrown');
await failInEachWay();

process.env.KEPT = 'before';
writeFileSync('test.env', 'KEPT=after\nADDED="a b"\n');
process.loadEnvFile('test.env');
print(process.env.KEPT, process.env.ADDED, await attempt(() => process.loadEnvFile('none.env')));
print(
  await attempt(() => process.chdir('missing')),
  await attempt(() => process.chdir('test.env')),
);
rmSync('test.env');
const timer = setTimeout(() => {}, 1);
process.unref?.(timer);
print(timer.hasRef(), process.connected, typeof process.execve, typeof process.finalization);

Object.defineProperty(process.env, 'DEFINED', {
  value: 1,
  writable: true,
  enumerable: true,
  configurable: true,
});
print(process.env.DEFINED === '1', String(process), String(globalThis), `${platform}`);
print(Object.keys(process.resourceUsage()), await attempt(() => process.setuid(process.getuid())));
process.once('unhandledRejection', () => print('unhandled'));
process.once('rejectionHandled', (promise) => print('handled later', promise === rejected));
const rejected = Promise.reject(new Error('late'));
await sleep(10);
await rejected.catch(() => sleep(10));
