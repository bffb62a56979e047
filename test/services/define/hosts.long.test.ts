import { describe, expect, it } from 'vitest';

import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runServices } from './run-services.ts';
import type { Definition } from './service-runs.ts';

const entry = new URL('programs/relay.mjs', import.meta.url);

/** Makes `api` request the URL several times, and returns the distinct responses. */
async function relay(url: string, definition: Definition, times = 1): Promise<unknown[]> {
  const responses = new Set<unknown>();
  await runServices({
    duration: '2s',
    ...definition,
    services: { api: { entry }, ...definition.services },
    async client({ http, wait }) {
      await wait('200ms');
      for (let turn = 0; turn < times; turn += 1)
        responses.add((await http.get('api', `/?to=${url}`)).body);
    },
  });
  return [...responses].sort();
}

describe('the name of a service with replicas', () => {
  it('resolves to every replica', async () => {
    const services = { stock: { entry, replicas: 2 } };
    expect(await relay('http://stock:3000', { services }, 10)).toEqual(['stock1', 'stock2']);
  });

  it('resolves to a single replica', async () => {
    const services = { stock: { entry, replicas: 1 } };
    expect(await relay('http://stock:3000', { services })).toEqual(['stock1']);
  });

  it('leaves out a replica that is down', async () => {
    const definition: Definition = {
      services: { stock: { entry, replicas: 2 } },
      faults: [{ at: '100ms', kind: 'power-loss', target: 'stock1', for: '1800ms' }],
    };
    expect(await relay('http://stock:3000', definition, 10)).toEqual(['stock2']);
  });
});

describe('hosts', () => {
  const services = { stock: { entry, env: { PORT: '4000' } } };

  it.each([
    ['http://Stock.Example.com:4000', { 'stock.example.com': 'stock' }, 'stock'],
    ['http://localhost:4000', { 'localhost:4000': 'stock' }, 'stock'],
    ['http://127.0.0.1:8080', { 'localhost:8080': 'stock:4000' }, 'stock'],
    ['http://laptop:8080', { laptop: 'localhost', 'localhost:8080': 'stock:4000' }, 'stock'],
    ['http://localhost:3000', { 'localhost:3000': 'stock:4000' }, 'api'],
    ['http://localhost:4000', {}, 'ECONNREFUSED'],
  ])('%s with %j reaches %s', async (url, hosts, expected) => {
    expect(await relay(url, { services, hosts })).toEqual([expected]);
  });

  it('takes precedence over numbered nodes in the HTTP client', async () => {
    let body: unknown;
    await runServices({
      services,
      hosts: { client: 'stock' },
      duration: '1s',
      async client({ http, wait }) {
        await wait('100ms');
        ({ body } = await http.get('client', '/'));
      },
    });
    expect(body).toBe('stock');
  });

  it('forwards a published port for clients', async () => {
    let text = '';
    await runServices({
      services,
      hosts: { 'localhost:8080': 'stock:4000' },
      duration: '1s',
      async client({ wait }) {
        await wait('100ms');
        text = await (await fetch('http://localhost:8080')).text();
      },
    });
    expect(text).toBe('stock');
  });

  it.each([
    [{ shop: 'stok' }, 'did you mean "stock"'],
    [{ localhost: 'stock' }, 'needs a port'],
    [{ 'https://a.test': 'stock' }, 'without a scheme'],
    [{ 'localhost:70000': 'stock' }, '65535'],
    [{ 'a.test:443': 'stock' }, 'only ports on localhost'],
    [{ '10.1.2.3': 'stock' }, 'IP address'],
    [{ STOCK: 'stock' }, 'already in use'],
    [{ 'localhost:1': 'stock', '127.0.0.1:1': 'stock' }, 'published twice'],
  ])('rejects %j', (hosts, phrase) => {
    expect(() => simulation({ name: 'test', services, hosts })).toThrow(phrase);
  });

  it('names the line of an invalid entry in a file', () => {
    const text = 'name: a\nduration: 1s\nservices: { cache: redis }\nhosts:\n  db.test: db\n';
    expect(() => compileServicesFile(text, 'a.yaml')).toThrow('a.yaml:5:3');
  });
});
