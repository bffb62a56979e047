// Prints the same lines in Node.js and in a simulation.
import { fork } from 'node:child_process';
import cluster from 'node:cluster';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import threads, { MessageChannel, Worker } from 'node:worker_threads';

const file = fileURLToPath(import.meta.url);
const start = (code, options) =>
  new Worker(`const { parentPort, workerData } = require('node:worker_threads'); ${code}`, {
    eval: true,
    ...options,
  });
const outcome = (worker) =>
  new Promise((resolve) => {
    const seen = [];
    worker.on('message', (message) => seen.push(message));
    worker.on('error', (error) => seen.push(`${error.code} ${error.message}`));
    worker.on('exit', (...status) => resolve(JSON.stringify([...seen, ...status])));
  });

const roles = {
  async workers() {
    threads.setEnvironmentData('region', 'eu');
    const options = { workerData: { n: 1 }, argv: ['thread'], env: { ONLY: 'this' } };
    console.log(await outcome(new Worker(new URL(import.meta.url), options)), globalThis.leaked);
    console.log(await outcome(start('setTimeout(async () => { await 1; process.exit(3); }, 1)')));
    console.log(await outcome(start("Promise.reject(Object.assign(Error('no'), { code: 'E' }))")));

    const { port1, port2 } = new MessageChannel();
    port1.postMessage('sent before the transfer');
    const echo = start(
      'parentPort.on("message", ({ port }) => port.on("message", (m) => port.postMessage(m)))',
    );
    echo.postMessage({ port: port2 }, [port2]);
    console.log(await once(port1, 'message'), await echo.terminate());

    const cells = new Int32Array(new SharedArrayBuffer(4));
    start(
      'setTimeout(() => { Atomics.store(workerData, 0, 7); Atomics.notify(workerData, 0); }, 5)',
      { workerData: cells },
    );
    let isTickEarly = true;
    process.nextTick(() => console.log('tick', isTickEarly));
    Atomics.wait(cells, 0, 0);
    isTickEarly = false;
    console.log(cells[0]);
    start('setInterval(() => {}, 1000)').unref();
  },
  thread() {
    globalThis.leaked = true;
    const { workerData, isMainThread, parentPort, getEnvironmentData } = threads;
    parentPort.postMessage([
      workerData,
      isMainThread,
      process.env.ONLY,
      getEnvironmentData('region'),
    ]);
  },

  async forks() {
    const child = fork(file, ['child'], { silent: true });
    const output = text(child.stdout);
    child.send({ at: new Date(0) });
    console.log(await outcome(child), await output, child.connected);
    const idle = fork(file, ['idle']);
    await once(idle, 'message');
    process.kill(idle.pid, 'SIGKILL');
    console.log(await outcome(idle));
  },
  child() {
    process.once('message', ({ at }) => {
      process.stdout.write(`${process.pid !== process.ppid}`);
      process.send(typeof at);
      process.exitCode = 2;
    });
  },
  idle() {
    process.send('ready');
    setInterval(() => {}, 1_000);
  },

  async cluster() {
    if (cluster.isWorker) {
      createServer((_, response) => response.end(process.env.COLOR)).listen(0, '127.0.0.1');
      cluster.worker.on('message', (message) => process.send(`${message} ${cluster.worker.id}`));
      return;
    }
    const worker = cluster.fork({ COLOR: 'red' });
    const [, { port }] = await once(cluster, 'listening');
    const [response] = await once(get({ host: '127.0.0.1', port, agent: false }), 'response');
    console.log(await text(response));
    worker.send('hello');
    console.log((await once(cluster, 'message'))[1]);
    worker.disconnect();
    console.log(await outcome(worker), worker.exitedAfterDisconnect, worker.isDead());
  },
};
await roles[process.argv[2]]();
