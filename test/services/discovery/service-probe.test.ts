import { expect, it } from 'vitest';

import { runWithProbe, writeService } from './run-with-probe.ts';

const CRASHING = `const http = require('node:http');
process.on('unhandledRejection', () => process.exit(1));
http.createServer((request, response) => {
  response.end('ok');
  if (request.url === '/throw') null.name;
  if (request.url === '/reject') Promise.reject(new RangeError('too far'));
}).listen(3000);
require('node:net').createServer().listen(4000);
`;

it('lists the ports of HTTP servers only', async () => {
  const entry = writeService({ 'server.cjs': CRASHING });
  const ports = await runWithProbe(entry, ({ probe }) => probe.listPorts('api'));
  expect(ports).toEqual([3000]);
});

it('lets a crash end the process by default', async () => {
  const entry = writeService({ 'server.cjs': CRASHING });
  const run = runWithProbe(entry, ({ http }) => http.get('api:3000', '/throw'));
  await expect(run).rejects.toThrow("reading 'name'");
});

it('records crashes and keeps the process alive after surviveCrashes()', async () => {
  const entry = writeService({ 'server.cjs': CRASHING });
  const crashes = await runWithProbe(entry, async ({ http, probe }) => {
    probe.surviveCrashes();
    const taken = [];
    for (const path of ['/throw', '/reject', '/']) {
      await http.get('api:3000', path);
      taken.push(probe.takeCrashes());
    }
    return taken;
  });
  expect(crashes).toEqual([
    ["TypeError: Cannot read properties of null (reading 'name') (server.cjs:5)"],
    ['RangeError: too far (server.cjs:6)'],
    [],
  ]);
});
