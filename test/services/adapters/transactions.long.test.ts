import { expect, it } from 'vitest';

import { matchMessage } from '../../message.ts';
import {
  findProgram,
  listPassed,
  listViolated,
  runOperations,
  SLOW_SERVICES,
  writeAdapter,
  type Options,
} from './operations.ts';

const contract = 'transactions';
const TWO_PHASE = {
  contract,
  entry: findProgram('two-phase.mjs'),
  isolation: 'strict-serializable',
} as const;
const SAGA = { contract, entry: findProgram('own-saga.mjs'), isolation: 'none' } as const;
const FINAL_CHECKS = ['atomicity', 'conservation', 'transactions-end'];

const disturb = (type: string, how: object): object => ({
  at: '100ms',
  for: '400ms',
  kind: 'messages',
  types: [type],
  ...how,
});
const LOST_COMMITS = disturb('CommitRequest', { drop: '100%' });
const LOST_REPLIES = disturb('done', { drop: '50%' });
const crash = (kind: string): object => ({
  at: '450ms',
  for: '100ms',
  kind,
  target: ['n1', 'n2', 'n3'],
});

it.each([
  ['unsynced-decision', 'atomicity', TWO_PHASE, [LOST_COMMITS, crash('power-loss')]],
  ['no-recovery', 'transactions-end', TWO_PHASE, [LOST_COMMITS]],
  ['recovery-aborts-running', 'atomicity', TWO_PHASE, [disturb('PrepareReply', { delay: '70ms' })]],
  ['repeated-compensation', 'conservation', SAGA, [LOST_REPLIES]],
])(
  '%s violates %s under faults that the correct code survives',
  async (BUG, property, adapter, faults) => {
    const options = { faults } as Options;
    const correct = await runOperations(adapter, options);
    expect(listViolated(correct)).toEqual([]);
    expect(listPassed(correct)).toEqual(expect.arrayContaining(FINAL_CHECKS));
    expect(listViolated(await runOperations({ ...adapter, env: { BUG } }, options))).toContain(
      property,
    );
  },
);

it('checks the atomicity of 2PC without a final audit, but not that of a saga', async () => {
  const options = { liveness: 'none', duration: '300ms' } as const;
  expect(listPassed(await runOperations(TWO_PHASE, options))).toContain('atomicity');
  expect(listPassed(await runOperations(SAGA, options))).not.toContain('atomicity');
});

it('finds the dirty audit of a saga that declares isolation', async () => {
  expect(listViolated(await runOperations({ ...SAGA, isolation: 'snapshot' }))).toEqual([
    'isolation',
  ]);
});

it('finds a stale audit whose total is right', async () => {
  const run = await runOperations(
    {
      ...SAGA,
      isolation: 'strict-serializable',
      env: { BUG: 'stale-audit' },
    },
    { runToEnd: true },
  );
  expect(listViolated(run)).toContain('linearizable');
  expect(listPassed(run)).toContain('isolation');
});

it.each([
  ['await Promise.all(branches.map(compensate));', []],
  ['', ['atomicity', 'conservation']],
])("checks a saga on the suite's accounts whose rollback is `%s`", async (rollback, violated) => {
  const entry =
    writeAdapter(`export const coordinator = ({ participants: { apply, compensate } }) => ({
    async transfer({ branches }) {
      try { for (const branch of branches) await apply(branch); return true; }
      catch { ${rollback} return false; }
    } });`);
  expect(listViolated(await runOperations({ ...SAGA, entry }))).toEqual(violated);
});

it('tests services with their own accounts, and skips transactions-end without listOpen', async () => {
  const run = await runOperations(
    { ...TWO_PHASE, entry: findProgram('api-client.mjs') },
    { services: SLOW_SERVICES, workload: { keyNames: ['alice', 'bob'] } },
  );
  expect(listViolated(run)).toEqual([]);
  expect(listPassed(run)).toEqual(
    expect.arrayContaining(['atomicity', 'isolation', 'linearizable']),
  );
  expect(listPassed(run)).not.toContain('transactions-end');
});

const AUDIT = 'audit: () => ({ x: 100, y: 100, z: 100 })';

it('shows the error if no transfer commits', async () => {
  const entry = writeAdapter(
    `export const server = () => ({ ${AUDIT}, transfer() { throw new Error('no table'); } });`,
  );
  const run = await runOperations({ ...SAGA, entry });
  expect(listViolated(run)).toEqual(['liveness']);
  expect(JSON.stringify(run.properties)).toContain('no table');
});

it('does not pass if listOpen always throws', async () => {
  const entry = writeAdapter(
    `export const server = () => ({ transfer: () => false, ${AUDIT}, listOpen() { throw new Error('no table'); } });`,
  );
  expect(listViolated(await runOperations({ ...SAGA, entry }))).toEqual(['transactions-end']);
});

it.each([
  ['other = 1', ['`coordinator`', '`server`']],
  ['coordinator = () => ({}), server = coordinator', ['both', '`server`']],
  ['coordinator = () => ({})', ['coordinator()', '`transfer`']],
  ['coordinator = () => ({ transfer() {} })', ['transfer()', 'undefined']],
  [
    'coordinator = (c) => ({ transfer: ({ id }) => c.participants.prepare(id) })',
    ['participants.prepare()', '`branches`'],
  ],
  ['server = () => ({ transfer: () => false })', ['server()', '`audit`']],
  ["server = () => ({ transfer: () => false, audit: () => ({ x: '100' }) })", ['audit()', '"100"']],
  [
    `server = () => ({ transfer: () => false, ${AUDIT}, listOpen: () => 0 })`,
    ['listOpen()', 'array'],
  ],
])('rejects the adapter %s', async (source, details) => {
  const entry = writeAdapter(`export const ${source};`);
  await expect(runOperations({ ...SAGA, entry })).rejects.toThrow(matchMessage(...details));
});

it('rejects options that do not fit the contract', async () => {
  await expect(runOperations({ contract, entry: SAGA.entry })).rejects.toThrow(
    matchMessage('`isolation`'),
  );
  await expect(runOperations({ ...SAGA, contract: 'store' })).rejects.toThrow(
    matchMessage('adapter.isolation'),
  );
  await expect(runOperations(SAGA, { model: 'kv' })).rejects.toThrow(matchMessage('model'));
  await expect(runOperations(SAGA, { workload: { keys: 1 } })).rejects.toThrow(
    matchMessage('`keys`'),
  );
});
