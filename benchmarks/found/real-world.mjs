// Starts real processes on 127.0.0.1 for the `confirm.js` scripts, and ends them at exit.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export const HOST = '127.0.0.1';
const START_TIMEOUT_MS = 180_000;
const children = new Set();
const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-confirm-'));

process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));
process.on('uncaughtException', (error) => {
  console.error(error);
  process.exit(2);
});

export const createFolder = () => mkdtempSync(join(scratch, 'data-'));

export async function findFreePort() {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = server.address();
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Starts a program and waits until it listens on `port`. `kill` sends SIGKILL and waits. */
export async function start(command, args, port, { env, stdio = 'ignore' } = {}) {
  const child = spawn(command, args.map(String), { env: { ...process.env, ...env }, stdio });
  children.add(child);
  const exited = once(child, 'exit');
  const deadline = Date.now() + START_TIMEOUT_MS;
  while (!(await isListening(port))) {
    if (child.exitCode !== null || Date.now() > deadline)
      throw new Error(`${command} did not listen on port ${port}`);
    await sleep(100);
  }
  return { port, child, kill: () => (child.kill('SIGKILL'), exited) };
}

function isListening(port) {
  return new Promise((resolve) => {
    const socket = connect(port, HOST, () => (socket.destroy(), resolve(true)));
    socket.on('error', () => resolve(false));
  });
}

/** Starts `server.js` of the current folder. */
export async function startService(env, port) {
  port ??= await findFreePort();
  const options = { env: { ...env, HOST, PORT: port }, stdio: 'inherit' };
  return start(process.execPath, ['server.js'], port, options);
}

export async function startRedis() {
  const port = await findFreePort();
  return start('redis-server', ['--bind', HOST, '--port', port, '--dir', createFolder()], port);
}

/** Returns the status and the text of a response. */
export async function call({ port }, method, path) {
  const response = await fetch(`http://${HOST}:${port}${path}`, { method });
  return { status: response.status, body: await response.text() };
}

/**
 * Forwards TCP connections to a port. `onRequest(bytes)` may return `'lose request'` or
 * `'lose response'`, which resets that connection. While `isDown` is set, new connections are reset.
 */
export async function startProxy(targetPort) {
  const sockets = new Set();
  const proxy = {
    isDown: false,
    onRequest: () => undefined,
    resetAll: () => sockets.forEach((socket) => socket.resetAndDestroy()),
  };
  const server = createServer((client) => {
    client.on('error', () => undefined);
    if (proxy.isDown) return client.resetAndDestroy();
    const upstream = connect(targetPort, HOST);
    let losesResponse = false;
    sockets.add(client);
    client.on('data', (bytes) => {
      const fate = proxy.onRequest(bytes);
      losesResponse ||= fate === 'lose response';
      if (fate === 'lose request') client.resetAndDestroy();
      else upstream.write(bytes);
    });
    upstream.on('data', (bytes) =>
      losesResponse ? client.resetAndDestroy() : client.write(bytes),
    );
    client.on('close', () => (sockets.delete(client), upstream.destroy()));
    upstream.on('error', () => undefined).on('close', () => client.destroy());
  });
  await once(server.listen(0, HOST), 'listening');
  return Object.assign(proxy, { port: server.address().port });
}

/**
 * Runs `experiment` without and with the fault. It returns the symptom, or null if all is well.
 * The exit code is 0 only if the symptom appears with the fault and not without it.
 */
export async function confirm(experiment) {
  const control = await experiment(false);
  console.log(`without the fault: ${control ?? 'ok'}`);
  const symptom = await experiment(true);
  console.log(`with the fault: ${symptom ?? 'ok'}`);
  const isConfirmed = control === null && symptom !== null;
  console.log(`${isConfirmed ? 'confirmed' : 'not confirmed'} on Node.js ${process.version}`);
  process.exit(isConfirmed ? 0 : 1);
}
