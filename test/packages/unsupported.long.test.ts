import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { getOutcome } from '../../src/scenario/run/run-result.ts';
import { createServerBuilder } from '../../src/services/define/services.ts';
import { matchMessage } from '../message.ts';
import { runServices } from '../services/define/run-services.ts';

const entry = join(import.meta.dirname, 'programs', 'unsupported.cjs');

async function run(use: string, onError: 'crash' | 'swallow') {
  const db = createServerBuilder(use.split('-')[0]!, {});
  const result = await runServices({
    services: { db, api: { entry, argv: [use, onError] } },
    duration: '7s',
  });
  return {
    outcome: getOutcome(result.properties),
    features: result.unsupported.map(({ feature }) => feature),
    limit: result.properties.find(({ name }) => name === 'fully-simulated')?.sentence,
    failures: result.failures.map(({ error }) => error.message),
  };
}

describe('a feature that only the real server has', () => {
  test.each([
    ['redis-subcommand', 'Redis CONFIG SET maxmemory'],
    ['redis-newer-option', 'Redis ZRANK WITHSCORE'],
    ['redis-module', 'Redis JSON.GET'],
    ['redis-transaction', 'Redis GEOADD'],
    ['redis-script-command', 'Redis BITCOUNT'],
    ['redis-script-library', matchMessage('struct', 'Lua')],
    ['redis-tls', 'TLS'],
    ['redis-cluster', 'Redis Cluster'],
    ['redis-sentinel', 'Redis Sentinel (port 26379)'],
    ['mongodb-stage', 'the stage $out (MongoDB)'],
    ['mongodb-command', 'the command serverStatus (MongoDB)'],
    ['mongodb-retryable', 'the command bulkWrite (MongoDB)'],
    ['mongodb-update', '$where in a query (MongoDB)'],
    ['mongodb-members', matchMessage('MongoDB', 'w > 1')],
    ['kafka-request', 'DescribeAcls (Kafka)'],
    ['kafka-transactions', 'transactions (Kafka)'],
    ['rabbitmq-argument', 'queues with x-max-age (RabbitMQ)'],
    ['rabbitmq-vhost', 'virtual host shop (RabbitMQ)'],
    ['etcd-method', 'Auth/UserList (etcd)'],
    ['zookeeper-request', 'getACL (ZooKeeper)'],
  ])('is reported even if the service swallows the error: %s', async (use, feature) => {
    expect(await run(use, 'swallow')).toMatchObject({
      outcome: 'inconclusive',
      features: [feature],
    });
  });

  test.each([
    ['redis-command', 'Redis PFADD'],
    ['postgres-tls', 'TLS'],
    ['postgres-extension', 'the PostgreSQL extension postgis'],
    ['postgres-beside-transaction', 'concurrent sessions in PGlite'],
    ['postgres-query-timeout', 'concurrent sessions in PGlite'],
  ])('is not reported as a crash of the service: %s', async (use, feature) => {
    expect(await run(use, 'crash')).toMatchObject({
      outcome: 'inconclusive',
      features: [feature],
      failures: [],
    });
  });
});

test.each([
  ['redis-typo', "unknown command 'GTE'"],
  ['redis-script-typo', "nonexistent global variable 'strcut'"],
  ['mongodb-typo', 'unknown operator: $gtt'],
  ['rabbitmq-typo', 'Channel ended'],
])('a request that the real server also rejects is a bug in the service: %s', async (use, text) => {
  expect(await run(use, 'crash')).toMatchObject({
    outcome: 'failed',
    features: [],
    failures: [expect.stringContaining(text)],
  });
});

test.each(['redis-handshake', 'postgres-tls-preferred'])(
  "a client library's routine probe is not reported as unsupported: %s",
  async (use) => {
    expect(await run(use, 'swallow')).toMatchObject({ outcome: 'passed', features: [] });
  },
);

test('a run is inconclusive if PGlite has serialized overlapping transactions', async () => {
  expect(await run('postgres-overlap', 'crash')).toMatchObject({
    outcome: 'inconclusive',
    limit: expect.stringContaining('`server: true`') as string,
  });
  expect(await run('postgres-in-turn', 'crash')).toMatchObject({ outcome: 'passed' });
});
