import { isBuiltin } from 'node:module';

import { expect, test } from 'vitest';

import type { Service } from '../../src/services/project/service.ts';
import { RawSocket } from '../../src/services/experiments/stores/raw-socket.ts';
import {
  readStoredData,
  watchSqliteCommits,
  writeStoredNumber,
} from '../../src/services/experiments/stores/stored-data.ts';
import { CallLog } from '../../src/sim/index.ts';
import { withStores } from '../services/experiments/with-stores.ts';
import type { Definition } from '../services/define/service-runs.ts';

const STOCK = { id: 1, count: 4, big: '9007199254740993', raw: '00ff' };
const WAL = 'pragma journal_mode = wal';
const DRIVERS = ['better-sqlite3', 'sqlite3', 'libsql', ...['node:sqlite'].filter(isBuiltin)];

function define(api: Omit<Service, 'entry'>, paths = ['/sell']): Definition {
  return {
    services: { api: { entry: new URL('services/sqlite-stock.cjs', import.meta.url), ...api } },
    clients: 1,
    async client({ http, wait }) {
      await wait('500ms');
      for (const path of paths) await http.post('api', path).catch(() => null);
    },
  };
}

test.for<Record<string, string>>([
  ...DRIVERS.flatMap((DRIVER) => ['app.db', ':memory:'].map((FILE) => ({ DRIVER, FILE }))),
  { FILE: 'app.db', PRAGMAS: WAL },
  { FILE: 'app.db', PRAGMAS: 'pragma locking_mode = exclusive' },
])('reads and changes SQLite with %o', async (env) => {
  await withStores(define({ env }), (world, phase) => {
    const [stock, sales] = [`api:${env['FILE']!}.stock`, `api:${env['FILE']!}.sales`];
    expect(readStoredData(world)).toEqual({ [stock]: [STOCK], [sales]: [{ amount: 2.5 }] });
    expect(writeStoredNumber(world, stock, STOCK, 'count', 1)).toBe(true);
    expect(writeStoredNumber(world, sales, { amount: 2.5 }, 'amount', 3)).toBe(true);
    expect(writeStoredNumber(world, sales, { amount: 2.5 }, 'amount', 4)).toBe(false);
    expect(readStoredData(world)).toEqual({
      [stock]: [{ ...STOCK, count: 1 }],
      [sales]: [{ amount: 3 }],
    });
    // The service continues from the new value.
    phase.act('sell', () => {
      const socket = new RawSocket(phase.prober!, phase.services[0]!.machine, 3000);
      socket.write(Buffer.from('POST /sell HTTP/1.0\r\n\r\n'));
    });
    phase.wait(500_000);
    expect(readStoredData(world)[stock]).toEqual([{ ...STOCK, count: 0 }]);
  });
});

test.for([
  ['app.db', { 'api:app.db.stock': [STOCK], 'api:app.db.sales': [{ amount: 2.5 }] }],
  [':memory:', {}],
] as const)('does not show an open transaction on %s', async ([FILE, expected]) => {
  await withStores(define({ env: { FILE } }, ['/sell', '/hold']), (world) => {
    expect(readStoredData(world)).toEqual(expected);
    expect(writeStoredNumber(world, `api:${FILE}.stock`, STOCK, 'count', 1)).toBe(false);
  });
});

test.for([
  ['/data/app.db', ['api:/data/app.db.stock']],
  ['app.db', ['api:app.db.stock', 'api2:app.db.stock']],
] as const)('lists each database of two replicas once: %s', async ([FILE, places]) => {
  const api = { replicas: 2, volumes: { '/data': 'shared' }, env: { FILE, PRAGMAS: WAL } };
  await withStores(define(api), (world) => {
    expect(Object.keys(readStoredData(world)).filter((place) => place.endsWith('.stock'))).toEqual(
      places,
    );
  });
});

test.for(['', WAL])('a kill after a commit keeps only that commit: %s', async (PRAGMAS) => {
  const commits: string[] = [];
  const definition = define({ env: { PRAGMAS, LAZY: '1' } }, ['/sell', '/sell']);
  await withStores(
    definition,
    (world) => {
      expect(commits).toEqual(['app.db']);
      // The new process has not opened the file yet.
      expect(readStoredData(world)).toEqual({
        'api:app.db.stock': [{ ...STOCK, count: 3 }],
        'api:app.db.sales': [{ amount: 2.5 }],
      });
    },
    (world) => {
      watchSqliteCommits(world, ({ node, name }) => {
        const requests = CallLog.of(world.simulation).calls.filter(
          ({ kind }) => kind === 'request',
        );
        if (requests.length < 2) return;
        commits.push(name);
        world.simulation.hosts[node]!.crash('process-kill', 'killed after a commit');
        world.simulation.control(world.simulation.nowUs + 100_000, 'restart', () => {
          world.simulation.start(node);
        });
      });
      CallLog.of(world.simulation);
    },
  );
});
