import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

import { etcd, mysql, postgres, redis, zookeeper } from '../../../src/api/services.ts';
import type { AdapterOptions } from '../../../src/services/adapters/options.ts';
import { skipUnless } from '../../support/skip.ts';
import {
  findProgram,
  listPassed,
  listViolated,
  runOperations,
  writeAdapter,
  type Options,
} from './operations.ts';

const GRANT = 'mutual-exclusion-grant';
const RENEWAL = 'holder-keeps-lock';
const hasPackages = existsSync(new URL('../../packages/node_modules/etcd3', import.meta.url));

const SERVERS = {
  Redis: [() => redis(), '1s'],
  Zookeeper: [() => zookeeper(), '4s'],
  Etcd: [() => etcd(), '2s'],
  Postgres: [() => postgres({ schema: 'create sequence tokens' }), '1s'],
  Mysql: [() => mysql({ database: 'locks', schema: 'create table tokens (id serial)' }), '1s'],
} as const;

function runFenced(SERVER: keyof typeof SERVERS, MISTAKE: string, options: Options = {}) {
  const [create, timeout] = SERVERS[SERVER];
  const entry = findProgram('fenced-locks.mjs');
  return runOperations(
    { contract: 'lock', entry, timeout, env: { SERVER, MISTAKE } },
    { services: { db: create() }, clients: 2, duration: '8s', ...options },
  );
}

describe('a lock with only tokens', skipUnless(hasPackages, 'run `npm run setup`'), () => {
  test.each([
    ['Redis', 'overwrites'],
    ['Zookeeper', 'does not wait'],
    ['Etcd', 'does not wait'],
  ] as const)('fails in %s if it %s', async (server, mistake) => {
    expect(listViolated(await runFenced(server, mistake))).toContain(GRANT);
  });

  test.each([['Zookeeper', 'pause']] as const)(
    'may outlast its grant in %s after the fault %s',
    async (server, kind) => {
      const faults = [
        {
          when: { mark: 'acquired' },
          kind,
          target: 'holder',
          ...(kind === 'pause' && { for: '7s' }),
        },
      ];
      const result = await runFenced(server, 'none', { faults });
      expect(listViolated(result)).toEqual([]);
      expect(listPassed(result)).toContain(GRANT);
    },
  );

  test('must keep a lock that it has begun to renew', async () => {
    expect(listViolated(await runFenced('Redis', 'renews once'))).toEqual([RENEWAL]);
    expect(listPassed(await runFenced('Redis', 'none'))).toContain(RENEWAL);
  });
});

describe('a library that extends only its first lock, early in the work', () => {
  const lease = new URL('../../../templates/adapters/lock/lease.mjs', import.meta.url);
  const source = `import { connect } from 'node:net';
    import { acquire } from '${lease}';
    let isFirst = true;
    export const client = () => ({ async withLock(key, work) {
      const lease = await acquire('cache', key, 1000);
      if (lease === null) return;
      if (isFirst) setTimeout(() => connect(6379, 'cache').end(\`PEXPIRE \${key} 1000\\r\\n\`).resume(), 30);
      isFirst = false;
      await work({ isHeld: lease.isValid });
      await lease.release();
    } });`;
  const slow = (at: string) => [
    { kind: 'slow-responses', target: 'cache', delay: '60ms', at, for: '100ms' },
  ];

  test.each([
    ['beside a caller of another lock', { otherCaller: 'takes-another' }, [], [RENEWAL]],
    ['during a later fault', {}, slow('600ms'), [RENEWAL]],
    ['after a fault that may have made a request late', {}, slow('490ms'), []],
  ])('%s', async (_, choices, faults, violated) => {
    const increment = (at: string, own: object) => ({
      at,
      client: 'c1',
      do: 'increment',
      choices: own,
    });
    const result = await runOperations(
      { contract: 'lock', entry: writeAdapter(source), timeout: '1s' },
      {
        services: { cache: redis() },
        clients: 1,
        duration: '5s',
        network: { latency: '10ms' },
        faults,
        script: [
          increment('500ms', { hold: '500ms', ...choices }),
          increment('3s', { hold: '1500ms' }),
        ],
      },
    );
    expect(listViolated(result)).toEqual(violated);
  });
});

describe('a process with several callers', () => {
  const lease = new URL('../../../templates/adapters/lock/lease.mjs', import.meta.url);
  const run = (source: string, rest: Partial<AdapterOptions> = {}) =>
    runOperations(
      {
        contract: 'lock',
        entry: writeAdapter(`import { acquire } from '${lease}';\n${source}`),
        ...{ timeout: '1s', ...rest },
      },
      { services: { cache: redis() }, clients: 1, duration: '30s' },
    );

  test('must not let the second one in, unless it assumes that there is none', async () => {
    const reentrant = `const held = new Map();
      export const client = () => ({ async withLock(key, work) {
        if (held.has(key)) return work({ isHeld: held.get(key).isValid });
        const lease = await acquire('cache', key, 1000);
        if (lease === null) return;
        held.set(key, lease);
        await work({ isHeld: lease.isValid });
        held.delete(key);
        await lease.release();
      } });`;
    expect(listViolated(await run(reentrant))).toContain('mutual-exclusion-belief');
    // Not product wording: it is the value of an option.
    const assumes = ['a process has one caller'] as const;
    expect(listViolated(await run(reentrant, { assumes }))).toEqual([]);
  });

  // After https://github.com/redisson/redisson/issues/6844. The release returns late.
  test.each([
    ['latest', undefined, [RENEWAL]],
    ['own', undefined, []],
  ])(
    'whose release stops the %s renewal, with renews: %s, violates %j',
    async (which, renews, failed) => {
      const source = `let latest;
      export const client = () => ({ async withLock(key, work) {
        const lease = await acquire('cache', key, 10_000);
        if (lease === null) return;
        let expiry = performance.now() + 1000;
        const own = (latest = setInterval(() => (expiry = performance.now() + 1000), 300));
        await work({ isHeld: () => performance.now() < expiry });
        clearInterval(own);
        await lease.release();
        await new Promise((resolve) => setTimeout(resolve, 50));
        clearInterval(${which});
      } });`;
      expect(listViolated(await run(source, { renews }))).toEqual(failed);
    },
  );
});
