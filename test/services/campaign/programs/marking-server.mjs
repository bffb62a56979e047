import { fork } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { createServer } from 'node:http';
import { isMainThread, Worker } from 'node:worker_threads';

const marks = channel('splitbrain:mark');
const file = new URL(import.meta.url);

const INVALID = {
  object: () => marks.publish({ name: 'x' }),
  long: () => marks.publish('x'.repeat(81)),
  reserved: () => marks.publish('constructor'),
  many: () => Array.from({ length: 101 }, (_, index) => marks.publish(`request ${index}`)),
  random: () => Array.from({ length: 60 }, () => marks.publish(`request ${Math.random()}`)),
};

if (!isMainThread) marks.publish('in a thread');
else if (process.argv[2] === 'child') marks.publish('in a child');
else {
  if (process.env.CHILDREN) {
    new Worker(file);
    fork(file, ['child']);
    marks.subscribe((name) => name === 'served' && marks.publish('heard'));
  }
  INVALID[process.env.INVALID]?.();
  let value = null;
  createServer((request, response) => {
    if (marks.hasSubscribers) marks.publish('served');
    if (request.method === 'PUT') value = Number(request.url.slice(1));
    response.end(String(value));
  }).listen(80);
}
