import { createHook } from 'node:async_hooks';
import { scrypt } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { matchMessage } from '../../message.ts';
import { serviceWorld } from './service-world.ts';

/** The async resource types of real sockets and DNS lookups. */
const SOCKETS = /^(?:TCP|UDP|PIPE|TLS|GETADDRINFO|GETNAMEINFO|QUERY)/;

test("a service's http, fetch, net, dns and WebSocket calls open no real socket", async () => {
  const project = join(import.meta.dirname, 'programs');
  const opened: string[] = [];
  const hook = createHook({
    init: (_id, type) => {
      if (SOCKETS.test(type)) opened.push(type);
    },
  });
  const { simulation, log } = serviceWorld({
    project,
    services: { api: { entry: join(project, 'every-socket.mjs') } },
  });
  hook.enable();
  try {
    await simulation.runAsync({ untilUs: 10_000_000 });
  } finally {
    hook.disable();
  }
  expect(simulation.failures).toEqual([]);
  expect(log.map((line) => line.replace(/^\S+ api /, ''))).toEqual([
    'dns true',
    'http',
    'fetch http',
    'net HTTP/1.1 200 OK',
    'ws',
  ]);
  expect(opened).toEqual([]);
});

test('a package that starts a real thread is rejected, naming the service and the package', async () => {
  const project = mkdtempSync(join(tmpdir(), 'native-'));
  const folder = join(project, 'node_modules', 'hasher');
  mkdirSync(folder, { recursive: true });
  const file = join(folder, 'index.js');
  writeFileSync(file, 'exports.hash = (inThread) => inThread("text", "salt", 8, () => {});');
  try {
    const { simulation } = serviceWorld({
      project,
      services: {
        login: {
          entry: file,
          main: (_, open) => {
            (open(file) as { hash: (inThread: typeof scrypt) => void }).hash(scrypt);
          },
        },
      },
    });
    await simulation.runAsync({ untilUs: 1_000_000 });
    expect(simulation.limits.unsupported.map(({ message }) => message)).toEqual([
      matchMessage('login', 'hasher'),
    ]);
  } finally {
    rmSync(project, { recursive: true });
  }
});
