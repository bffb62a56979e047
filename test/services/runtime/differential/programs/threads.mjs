import { once } from 'node:events';
import {
  isMainThread,
  parentPort,
  postMessageToThread,
  threadName,
  Worker,
  workerData,
} from 'node:worker_threads';

import { attempt, print } from '../support/helpers.mjs';

const upperCase = () =>
  new TransformStream({ transform: (text, out) => out.enqueue(text.toUpperCase()) });

if (isMainThread) {
  process.once('worker', ({ threadName: name }) => print('started', name));
  const channel = new BroadcastChannel('news');
  const input = ReadableStream.from(['a', 'b']);
  const output = upperCase();
  let worker;
  {
    await using started = new Worker(import.meta.filename, {
      name: 'helper',
      workerData: { input, sinks: [output.writable], env: process.env },
      transferList: [input, output.writable],
    });
    worker = started;
    const greeting = once(worker, 'message');
    print(input.locked, await Array.fromAsync(output.readable), await greeting);
    const answer = once(process, 'workerMessage');
    print(await postMessageToThread(worker.threadId, 'ping'), await answer);
    print(await attempt(() => postMessageToThread(worker.threadId, 'throw')));
    print(
      await attempt(() => postMessageToThread(99, '')),
      await attempt(() => postMessageToThread(0, '')),
    );
    channel.postMessage('to all');
    print((await once(channel, 'message'))[0].data);
    print(Object.keys(await worker.cpuUsage()), Object.keys(worker.resourceLimits));
  }
  print(worker.threadId, worker.threadName, await attempt(() => worker.cpuUsage()));
  channel.close();

  const failing = `class Refusal extends RangeError { code = 'NO'; explain() {} }
    throw new Refusal('refused', { cause: new Error('why') });`;
  const [error] = await once(new Worker(failing, { eval: true }), 'error');
  print(
    error instanceof RangeError,
    error.constructor.name,
    error.code,
    error.cause.message,
    typeof error.explain,
  );

  const [outer, inner] = [new MessageChannel(), new MessageChannel()];
  outer.port1.postMessage('with a port', [inner.port1]);
  const event = await new Promise((resolve) => (outer.port2.onmessage = resolve));
  event.ports[0].postMessage('through it');
  print(event.data, await once(inner.port2, 'message'));
  for (const port of [outer.port1, inner.port2]) port.close();

  const original = upperCase();
  const moved = structuredClone(original, { transfer: [original] });
  print(await Array.fromAsync(ReadableStream.from(['c']).pipeThrough(moved)));
  print(await attempt(() => structuredClone(original, { transfer: [original] })));
} else {
  const channel = new BroadcastChannel('news');
  channel.onmessage = ({ data }) => channel.postMessage(`heard: ${data}`);
  process.on('workerMessage', (value, source) => {
    if (value === 'throw') throw new Error(value);
    void postMessageToThread(source, 'pong');
  });
  parentPort.postMessage([threadName, typeof workerData.env]);
  await workerData.input.pipeTo(workerData.sinks[0]);
}
