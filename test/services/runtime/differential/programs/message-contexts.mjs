// A callback for a message runs in the async context in which its receiver was created.

import { AsyncLocalStorage } from 'node:async_hooks';
import { fork } from 'node:child_process';
import { Worker } from 'node:worker_threads';

import { print } from '../support/helpers.mjs';

if (process.send === undefined) {
  const storage = new AsyncLocalStorage();
  const echo = `const { parentPort } = require('node:worker_threads');
    parentPort.once('message', () => parentPort.postMessage(0));`;
  const [receiver, sender, { port1, port2 }, worker, child] = storage.run('creator', () => [
    new BroadcastChannel('news'),
    new BroadcastChannel('news'),
    new MessageChannel(),
    new Worker(echo, { eval: true }),
    fork(import.meta.filename),
  ]);
  const readStore = (target, event) =>
    new Promise((resolve) => {
      const listen = target.once ?? target.addEventListener;
      listen.call(target, event, () => resolve(storage.getStore()));
    });
  const stores = [receiver, port1, worker, child].map((target) => readStore(target, 'message'));
  stores.push(readStore(worker, 'exit'), readStore(child, 'exit'));
  storage.run('sender', () => {
    for (const target of [sender, port2, worker]) target.postMessage(0);
    child.send(0);
  });
  print(await Promise.all(stores));
  for (const target of [receiver, sender, port1]) target.close();
} else process.once('message', () => process.send(0));
