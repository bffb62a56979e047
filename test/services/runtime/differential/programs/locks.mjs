import { fork } from 'node:child_process';
import { once } from 'node:events';
import { locks, Worker } from 'node:worker_threads';

import { attempt, print } from '../support/helpers.mjs';

function hold(name, options = {}) {
  const { promise, resolve } = Promise.withResolvers();
  const released = locks.request(name, options, (lock) => {
    print('holds', lock.name, lock.mode);
    return promise;
  });
  return { released, release: resolve };
}

const isFree = (name) => locks.request(name, { ifAvailable: true }, (lock) => lock !== null);

if (process.argv[2] === 'child') print('in another process', await isFree('job'));
else {
  print(navigator.locks === locks, String(locks));
  const job = hold('job');
  print('in the same process', await isFree('job'));
  await once(fork(import.meta.filename, ['child']), 'exit');

  // A reader does not overtake a waiting writer.
  const [first, second] = [hold('page', { mode: 'shared' }), hold('page', { mode: 'shared' })];
  const [writer, third] = [hold('page'), hold('page', { mode: 'shared' })];
  const { held, pending } = await locks.query();
  print(
    held.length,
    pending.map(({ mode }) => mode),
  );
  for (const { release, released } of [first, second, writer, third]) {
    release('result');
    print(await released);
  }

  const thief = hold('job', { steal: true });
  print(await attempt(() => job.released));
  const controller = new AbortController();
  const waiting = locks.request('job', { signal: controller.signal }, () => print('too late'));
  controller.abort();
  print(await attempt(() => waiting), await attempt(() => locks.request('-name', () => {})));
  print(await attempt(() => locks.request('throws', () => null.x)), await isFree('throws'));
  print(await attempt(() => locks.request('rejects', async () => null.x)), await isFree('rejects'));

  thief.release();

  const worker = new Worker(
    `const { locks, parentPort } = require('node:worker_threads');
     locks.request('shared by threads', () => new Promise(() => parentPort.postMessage(0)));
     setInterval(() => {}, 1000);`,
    { eval: true },
  );
  await once(worker, 'message');
  print('while the worker runs', await isFree('shared by threads'));
  await worker.terminate();
  print('after it has ended', await isFree('shared by threads'));
}
