import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { http, redis } from '../../../../src/api/services.ts';
import { runScenarioAsync } from '../../../../src/scenario/index.ts';
import { listViolations } from '../../../../src/search/campaign/signature.ts';
import { compileDocument } from '../../../../src/search/documents/document.ts';
import { define } from '../../lifecycle/support.ts';

function write(source: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'places (a) '));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  writeFileSync(join(folder, 'server.cjs'), source);
  return join(folder, 'server.cjs');
}

const serve = (handler: string): string =>
  write(`const state = { calls: 0, balance: 0, isBusy: false };
  require('http').createServer(async (req, res) => {
    ${handler}
    res.setHeader('content-type', 'application/json').end(JSON.stringify(req.method === 'GET' ? state : {}));
  }).listen(3000);`);

async function run(options: object, seed = '1') {
  const scenario = compileDocument(await define({ duration: '3s', clients: 1, ...options }));
  const result = (await runScenarioAsync(scenario, { seed }, () => true))!;
  const found = listViolations(result).map(({ kind, place }) => ({ kind, ...place }));
  return { found, get: (name: string) => result.properties.find((one) => one.name === name)! };
}

async function client({ http, wait }) {
  await wait(500);
  await http.post('api', '/a', {}).catch(() => {});
  await wait(1500);
  await http.get('api', '/b').catch(() => {});
}

it('names all that a race changes, and accepts no more than that', async () => {
  const entry = serve(`if (req.method === 'POST') {
    const { calls, balance, isBusy } = state;
    state.isBusy = true;
    await fetch('http://rates/');
    state.isBusy = false;
    if (isBusy && process.env.BUG === 'error') { res.statusCode = 500; state.calls += 5; }
    else state.calls = (process.env.BUG === 'error' ? state.calls : calls) + 1;
    state.balance = (process.env.BUG === 'money' ? balance : state.balance) + 10;
  }`);
  const race = (BUG: string, more = {}) => {
    const services = { api: { entry, env: { BUG } }, rates: http({ 'GET /': () => ({}) }) };
    return run({ services, client, checks: { 'requests-linearizable': true }, ...more }, '1.e1');
  };
  const [calls, balance] = ['calls in GET /b', 'balance in GET /b'];
  const acceptedDifferences = [`POST /a with POST /a: ${calls}`];
  expect((await race('money')).found).toMatchObject([{ data: [balance, calls] }]);
  expect((await race('', { acceptedDifferences })).found).toEqual([]);
  expect((await race('money', { acceptedDifferences })).found).toMatchObject([{ data: [balance] }]);
  expect((await race('error', { runToEnd: true })).found).toMatchObject([
    { data: ['status 500'] },
    { data: [calls] },
  ]);
});

it('tells two crashes of one handler apart, in any seed, folder and layout', async () => {
  const crash = async (gap: string, seed: string) => {
    const entry = serve(`${gap}if (req.url === '/a') throw new Error(${gap}'first'${gap});
      if (req.url === '/b') throw new Error('second');`);
    return (
      await run({ services: { api: { entry, replicas: 2, restart: 'always' } }, client }, seed)
    ).found;
  };
  const found = await crash('', '1');
  expect(found).toMatchObject([{ service: 'api' }, { service: 'api' }]);
  expect(await crash('// (\n\n', '2')).toEqual(found);
});

it('names the peer of an unhandled connection error, whatever the fault', async () => {
  const entry = write(
    "for (const host of ['one', 'two']) require('net').connect(6379, host).setKeepAlive(true, 1000);",
  );
  for (const [target, at] of [
    ['one', '1s'],
    ['two', '0s'],
  ]) {
    const faults = [{ at, kind: 'power-loss', target, for: '200s' }];
    const { found } = await run({
      services: { api: { entry }, one: redis(), two: redis() },
      clients: undefined,
      duration: '300s',
      faults,
    });
    expect(found).toEqual([{ kind: 'connection error', service: 'api', peer: target }]);
  }
});

it('reports each route that fails without faults', async () => {
  const { found } = await run({
    services: { api: { entry: serve('res.statusCode = 500;') } },
    client,
    checks: true,
  });
  expect(found).toMatchObject([{ route: 'POST /a' }, { route: 'GET /b' }]);
});

it('reports each route that hangs, and passes no check that it cut short', async () => {
  const options = {
    services: { api: { entry: serve('return;') } },
    async client({ wait }) {
      await wait(500);
      await Promise.allSettled([fetch('http://api:3000/a/1'), fetch('http://api:3000/b')]);
    },
    checks: true,
  };
  const { found, get } = await run(options);
  expect(found.map(({ route }) => route).sort()).toEqual(['GET /a/*', 'GET /b']);
  expect(get('no-resource-leaks').cutShort).toBe(true);
  expect((await run({ ...options, runToEnd: true })).get('no-resource-leaks').verdict).toBe(
    'holds',
  );
});

it('tells the assertions of an invariant apart, and runs the checks after it', async () => {
  for (const field of ['calls', 'balance']) {
    const isEmpty = async ({ http }) => {
      const { body } = await http.get('api', '/b');
      expect(body.calls).toBe(0);
      expect(body.balance).toBe(0);
    };
    const { found, get } = await run({
      services: { api: { entry: serve(`state.${field} = 1;`) } },
      client,
      checks: true,
      invariants: { 'is-empty': isEmpty },
    });
    expect(found).toMatchObject([{ function: expect.stringContaining(`body.${field}`) }]);
    expect(get('no-resource-leaks')).toMatchObject({
      verdict: 'holds',
      procedure: 'resilience check',
    });
  }
});

it('tells the crashes in two files of one name apart, in a folder without a package', async () => {
  const crash = async (name: string) => {
    const entry = serve(`require('./${name}/route.cjs')();`);
    mkdirSync(join(dirname(entry), name));
    writeFileSync(join(dirname(entry), name, 'route.cjs'), 'module.exports = (row) => row.name;');
    const client = ({ http }) => http.get('api', '/').catch(() => null);
    return (await run({ services: { api: { entry } }, client })).found;
  };
  expect(await crash('orders')).toContainEqual(
    expect.objectContaining({ file: 'orders/route.cjs' }),
  );
  expect(await crash('users')).toContainEqual(expect.objectContaining({ file: 'users/route.cjs' }));
});
