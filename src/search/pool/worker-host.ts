import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';

import type { HostEvent, HostRequest } from './isolated-worker.ts';

// The child process of an `IsolatedWorker`. The work runs in a thread, so this one stays free to
// notice that the parent is gone.

// See `cli/main.ts`. A child process does not inherit the flag.
setFlagsFromString('--no-allocation-site-pretenuring');

let worker: Worker | null = null;

function send(event: HostEvent): void {
  if (process.connected) process.send!(event);
}

function startWorker(url: string, workerData: unknown): Worker {
  const started = new Worker(new URL(url), { workerData, stdout: true, stderr: true });
  for (const stream of ['stdout', 'stderr'] as const)
    started[stream].on('data', (bytes: Uint8Array) => {
      send({ stream, bytes });
    });
  started.on('message', (message: unknown) => {
    send({ message });
  });
  started.on('error', (error: unknown) => {
    const { name, message, stack, code } = Object(error) as NodeJS.ErrnoException;
    send({ error: { name, message, stack, code } });
  });
  started.on('exit', (exitCode) => {
    send({ exitCode });
  });
  return started;
}

process.on('message', (request: HostRequest) => {
  if ('url' in request) worker = startWorker(request.url, request.workerData);
  else worker!.postMessage(request.message);
});

process.on('disconnect', () => {
  process.kill(process.pid, 'SIGKILL');
});
