// Each test reproduces, without the package, something that a common framework relies on.

import { expect, test } from 'vitest';

import { runProject } from './run-project.ts';

test('assigning a new global keeps the AsyncLocalStorage value (Next.js)', async () => {
  const { lines } = await runProject({
    app: `const storage = new (require('async_hooks').AsyncLocalStorage)();
      storage.run('request', () => {
        globalThis.loadedChunks = [];
        console.log(storage.getStore());
      });`,
  });
  expect(lines).toEqual(['app request']);
});

test('a TLS socket on a PassThrough does not accept its own handshake (Node-RED)', async () => {
  const { notes, crashes } = await runProject({
    app: `new (require('tls').TLSSocket)(new (require('stream').PassThrough)());`,
  });
  expect({ notes, crashes }).toEqual({ notes: [], crashes: [] });
});

test("the user's code may register tracing and TypeScript hooks (OpenTelemetry)", async () => {
  const { notes, rejected } = await runProject({
    app: `const { register } = require('module');
      register('ts-node/esm');
      register('@opentelemetry/instrumentation/hook.mjs');`,
  });
  expect({ notes, rejected }).toEqual({
    notes: [expect.stringContaining('app.cjs:3')],
    rejected: [],
  });
});

test.each([
  `new Function('path', 'return import(path)')('./late.mjs')`,
  `Function('return (path) => import(path)')()('./late.mjs')`,
  'eval(`import("./${"late"}.mjs")`)',
])("import() in a string literal uses the process's loader (pino): %s", async (expression) => {
  const { lines } = await runProject(
    { app: `const log = console.log\n${expression}.then((module) => log(module.name));` },
    { files: { 'late.mjs': 'export const name = await process.env.NAME;' } },
  );
  expect(lines).toEqual(['app app']);
});
