import { createServer } from 'node:net';

// The ports are below the ephemeral range, in which an outgoing connection could take one before
// its server has started. Each test process has a range of its own.
const RANGE_SIZE = 400;
/** The release check runs each file with its own Vitest, and numbers the files. */
const RANGE = Number(
  process.env['SPLITBRAIN_TEST_PORT_RANGE'] ?? process.env['VITEST_POOL_ID'] ?? 0,
);
const FIRST_PORT = 10_000 + (RANGE % 55) * RANGE_SIZE;
let offset = process.pid;

/** Returns ports on the loopback interface that nothing listens on. */
export async function findFreePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let tries = 0; ports.length < count; tries += 1) {
    if (tries === RANGE_SIZE) throw new Error(`no free port from ${FIRST_PORT} on`);
    const port = FIRST_PORT + (offset++ % RANGE_SIZE);
    if (await isFree(port)) ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.on('error', () => {
      resolve(false);
    });
    server.listen(port, '127.0.0.1', () => {
      server.close(() => {
        resolve(true);
      });
    });
  });
}
