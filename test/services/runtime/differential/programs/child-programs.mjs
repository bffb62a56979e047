// The observable state of forked processes, threads and the process itself.
import { ChildProcess, fork } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { isMainThread, markAsUncloneable, parentPort, Worker } from 'node:worker_threads';

import { attempt, print } from '../support/helpers.mjs';

if (!isMainThread) {
  parentPort.postMessage([
    await attempt(() => process.chdir('/')),
    await attempt(() => process.umask(0o22)),
    typeof process.umask(),
  ]);
} else if (process.send) {
  process.on('SIGTERM', () => process.exit(143));
  process.on('message', (message) => process.send({ ...message, flags: process.execArgv }));
} else {
  for (const name of ['child_process', 'tracing:child_process.spawn:start'])
    subscribe(name, (message) => print(name, Object.keys(message)));
  print('no channel', await attempt(() => fork(import.meta.filename, { stdio: [0, 1, 2] })));

  const child = fork(import.meta.filename, {
    serialization: 'advanced',
    execArgv: ['--no-warnings'],
  });
  print('shape', child instanceof ChildProcess, child.stdio, child.spawnargs.length);
  for (const message of [undefined, 1n]) print('send', await attempt(() => child.send(message)));
  child.send({ cmd: 'NODE_RESERVED' });
  child.send({ bytes: Buffer.from('a'), env: process.env });
  const [{ bytes, env, flags }] = await once(child, 'message');
  print('echo', flags, Buffer.isBuffer(bytes), env.PATH === process.env.PATH);
  child[Symbol.dispose]();
  print('handled signal', await once(child, 'close'), child.channel);
  child.on('error', ({ code }) => print('disconnect', code)).disconnect();

  print('thread', await once(new Worker(import.meta.filename), 'message'));

  const sources = [
    `import { parentPort } from 'node:worker_threads'; parentPort.postMessage(await 'module')`,
    `const text: string = 'typed'; require('node:worker_threads').parentPort.postMessage(text)`,
    `Promise.reject('no error')`,
  ];
  for (const source of sources)
    print('eval', await attempt(() => once(new Worker(source, { eval: true }), 'message')));

  const { port1, port2 } = new MessageChannel();
  port2.postMessage('sent before the close');
  port2.close();
  await once(port1.on('message', print), 'close');
  print('closed');

  const marked = {};
  markAsUncloneable(marked);
  print('uncloneable', await attempt(() => structuredClone({ marked })));
  print('SIGKILL', await attempt(() => process.on('SIGKILL', () => {})));
  print('symbol in env', await attempt(() => (process.env.NAME = Symbol('value'))));
  print(
    'getter in env',
    await attempt(() => Object.defineProperty(process.env, 'NAME', { get: () => '' })),
  );

  subscribe('console.info', (args) => args.push('and a subscriber'));
  console.info('the caller');
}
