import { expect, it } from 'vitest';

import { withChanges } from '../../src/cli/inputs/changed-scenarios.ts';
import { sweep } from '../../src/cli/commands/sweep.ts';
import { loadScenario, selectScenarios } from '../../src/cli/inputs/find-scenarios.ts';
import { loadChangedScenarios } from '../../src/cli/inputs/load-changed.ts';
import { loadUserCode } from '../../src/cli/inputs/load-user-code.ts';
import { captureOutput } from '../../src/cli/io/output.ts';
import { matchMessage } from '../message.ts';

const entries = selectScenarios(['inconsistency-window']);

it('overrides existing keys and adds missing ones', () => {
  const [changed] = withChanges(entries, [
    'duration=700ms',
    'config.reads=pinned',
    'topology={ servers: 5, clients: 2 }',
  ]);
  const { durationUs, config } = loadScenario(changed!.file);
  expect(durationUs).toBe(700_000);
  expect(config).toMatchObject({ reads: 'pinned', shipEveryUs: 50_000 });
  expect(withChanges(entries, [])).toEqual(entries);
});

it.each(['faults.cut.for=2s', 'faults[1].for=2s'])(
  'overrides one fault in a list: %s',
  (override) => {
    const [changed] = withChanges(selectScenarios(['leader-read-local']), [override]);
    const [, cut, next] = loadScenario(changed!.file).faults;
    expect(cut).toMatchObject({ id: 'cut', end: { forUs: 2_000_000 } });
    expect(next!.id).toBe('e-leads');
  },
);

it('lists the available IDs if a list item does not exist', () => {
  expect(() => withChanges(selectScenarios(['leader-read-local']), ['faults.cot.for=2s'])).toThrow(
    matchMessage('cot', 'b-leads, cut, e-leads'),
  );
});

it.each([
  ['ttl', matchMessage('--set ttl')],
  ['config..ttl=1', matchMessage('config..ttl')],
  ['config.ttl={', matchMessage('YAML')],
])('rejects --set %s', (override, message) => {
  expect(() => withChanges(entries, [override])).toThrow(message);
});

it('reports an unknown key with a suggestion', () => {
  const [changed] = withChanges(entries, ['config.shipEvry=1ms']);
  expect(() => loadScenario(changed!.file)).toThrow(/shipEvry[^]*did you mean "shipEvery"/);
});

const ORDERS = 'examples/orders.yaml';

/** Loads the changed services first, as a command does. */
async function ordersWith(...set: readonly string[]): Promise<ReturnType<typeof loadScenario>> {
  await loadUserCode([ORDERS], []);
  await loadChangedScenarios([ORDERS], { set });
  const [changed] = withChanges(selectScenarios([ORDERS]), set);
  return loadScenario(changed!.file);
}

it('applies overrides to a services file before translating it', async () => {
  const changed = await ordersWith('clients.count=3', 'services.cache={ redis: {} }', 'model=log');
  expect(changed).toMatchObject({
    name: 'orders-file',
    servers: ['shop', 'cache'],
    clients: ['client1', 'client2', 'client3'],
    protocol: { model: 'log' },
  });
  const { nemesis } = await ordersWith('faults=clocks');
  expect(nemesis?.profile.weights['clock-freeze']).toBe(2);
});

it('reads clients=N as the number of clients of a services file or a protocol', async () => {
  expect((await ordersWith('clients=1')).clients).toEqual(['client1']);
  expect(loadScenario(withChanges(entries, ['clients=4'])[0]!.file).clients).toHaveLength(4);
});

it('keeps the original protocol if only run settings are overridden', async () => {
  const { protocol, disk } = await ordersWith('disk.sync=5ms');
  expect(protocol.name).toBe('orders-file');
  expect(disk.syncLatency).toEqual({ kind: 'constant', us: 5_000 });
});

it.each([
  ['clients.count=two', matchMessage('clients.count', 'clients')],
  ['services.cache=redsi', matchMessage('services.cache', '"redis"')],
  ['disk.snyc=5ms', matchMessage('disk.snyc', '"snyc"')],
  ['faults=defualt', matchMessage('faults', '"default"')],
])('names the invalid key of a services file for --set %s', async (override, message) => {
  await expect(ordersWith(override)).rejects.toThrow(message);
});

it('sweeps a key of a services file', async () => {
  const options = { over: ['clients.count=1,2'], metric: ['requests-answered'], seeds: 1 };
  await loadUserCode([ORDERS], []);
  await loadChangedScenarios([ORDERS], options);
  const { code, stdout } = await captureOutput(() => sweep(ORDERS, options));
  expect(code).toBe(0);
  expect(stdout).toMatch(/requests-answered\nclients\.count .*\n1 +\d+ .*\n2 +\d+ /);
});
