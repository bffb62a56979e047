import { describe, expect, test } from 'vitest';

import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { getOutcome, SetupError } from '../../../src/scenario/index.ts';
import { type AdapterOptions } from '../../../src/services/adapters/options.ts';
import { ScenarioError } from '../../../src/util/index.ts';
import { runServices } from '../define/run-services.ts';
import { generate } from './run-adapter.ts';

const primary = (mistake: string): AdapterOptions => ({
  contract: 'log',
  entry: new URL('programs/primary-log.mjs', import.meta.url),
  timeout: '100ms',
  env: { MISTAKE: mistake },
});

const runPrimary = (mistake: string, rest: Partial<SimulationDefinition> = {}) =>
  runServices({
    adapter: primary(mistake),
    duration: '600ms',
    network: { fifo: true },
    faults: [],
    ...rest,
  });

describe('the contract log', () => {
  test('passes a correct log that sends snapshots', async () => {
    expect(getOutcome((await runPrimary('none')).properties)).toBe('passed');
  });

  test('passes a Raft with its own sockets, across a power loss', async () => {
    const entry = new URL('programs/socket-raft.mjs', import.meta.url);
    const { properties } = await runServices({
      adapter: { contract: 'log', entry, timeout: '300ms' },
      duration: '1500ms',
      faults: [{ at: '700ms', kind: 'power-loss', target: 'servers', for: '50ms' }],
    });
    expect(getOutcome(properties)).toBe('passed');
  });

  test.each<[string, string, Partial<SimulationDefinition>?]>([
    ['election-safety', 'two leaders'],
    ['state-machine-safety', 'all apply'],
    ['logs-converge', 'no replication'],
    ['liveness', 'stuck'],
    ['linearizable', 'stale reads', { faults: [{ at: '100ms', kind: 'isolate', target: 'n1' }] }],
    [
      'durability',
      'none',
      { faults: [{ at: '300ms', kind: 'kill', target: 'servers', for: '50ms' }] },
    ],
  ])('reports %s', async (name, mistake, rest) => {
    expect((await runPrimary(mistake, rest)).properties).toContainEqual(
      expect.objectContaining({ name, verdict: 'violated' }),
    );
  });

  test.each([
    ['no server', '`server`'],
    ['no propose', '`propose`'],
    ['no receive', '`receive`'],
    ['no term', 'lead()'],
    ['whole entry', 'apply()'],
    ['unknown receiver', 'send()'],
  ])('names the function for the mistake "%s"', async (mistake, member) => {
    const run = runPrimary(mistake);
    await expect(run).rejects.toThrow(SetupError);
    await expect(run).rejects.toThrow(member);
  });
});

describe('the option adapter', () => {
  test.each<[object, string]>([
    [{ adapter: { ...primary(''), assumes: ['no disk'] } }, 'adapter.assumes'],
    [{ adapter: { ...primary(''), timeout: undefined } }, 'timeout'],
    [{ adapter: { ...primary(''), timeout: '0s' } }, 'timeout'],
    [{ adapter: { ...primary(''), entry: 'absent.js' } }, 'adapter.entry'],
    [{ adapter: primary(''), nodes: {} }, 'nodes'],
    [{ workload: { keys: 1 } }, 'adapter'],
  ])('rejects invalid options (%#)', (options, key) => {
    const define = () => simulation({ name: 'test', ...options });
    expect(define).toThrow(ScenarioError);
    expect(define).toThrow(key);
  });

  test('varies what the simulation leaves open, within its assumptions', () => {
    // Not product wording: it is the value of an option.
    const adapter = { ...primary(''), timeout: '3s', assumes: ['keeps no state on disk'] } as const;
    const runs = Array.from({ length: 100 }, (_, seed) =>
      generate({ adapter, clients: 2, network: { loss: '3%' } }, seed),
    );
    expect(new Set(runs.map(({ servers }) => servers.length))).toEqual(new Set([3, 4, 5]));
    expect(
      new Set(runs.map(({ clients, network }) => `${clients.length} ${network.lossPpm}`)),
    ).toEqual(new Set(['2 30000']));
    const profiles = runs.flatMap(({ nemesis }) => nemesis?.profile ?? []);
    const kinds = profiles.flatMap(({ weights }) => Object.keys(weights));
    expect(kinds).toContain('isolate-leader');
    expect(kinds.filter((kind) => /kill(?!-client)|power|crash|disk|sync/.test(kind))).toEqual([]);
    expect(Math.min(...profiles.map(({ forMaxUs }) => forMaxUs))).toBeGreaterThan(2_000_000);
  });
});
