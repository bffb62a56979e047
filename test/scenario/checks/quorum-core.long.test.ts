import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../src/search/documents/document.ts';
import { withExplicitCore } from '../../../src/search/documents/explicit.ts';
import { writeScenario } from '../../../src/search/documents/write-scenario.ts';
import { shrink } from '../../../src/search/shrink/shrink.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { selectQuorumCore } from '../../../src/scenario/run/healing.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { matchMessage } from '../../message.ts';
import { listSeeds } from '../../support/seeds.ts';

const FILE = 'quorum-core.yaml';
const subject = readSubject(
  readFileSync(new URL(`../../../scenarios/raft/${FILE}`, import.meta.url), 'utf8'),
  FILE,
);
const { document } = subject;
const buggy = withDocument(subject, { ...document, bug: 'commit-needs-everyone' });
const seeds = Array.from({ length: 30 }, (_, index) => `core-${index}`);
/** Together, these leave servers isolated, down and paused. Each of them exposes the bug. */
const PINNED_SEEDS = ['core-0', 'core-1', 'core-2'];
const RUN_SEEDS = [...PINNED_SEEDS, ...listSeeds(2).map(String)];

const violated = ({ properties }: RunResult): string[] =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
const livenessOf = ({ properties }: RunResult): string =>
  properties.find(({ name }) => name === 'liveness')!.sentence;

describe('a run that heals a quorum core', () => {
  const runs = RUN_SEEDS.map((seed) => runScenario(compileDocument(subject), { seed }));

  it('picks a majority but not all servers, and varies it by seed', () => {
    const scenario = compileDocument(subject);
    const cores = seeds.map((seed) => selectQuorumCore(scenario, seed)!);
    for (const { core, left } of cores) {
      expect(core.length).toBeGreaterThanOrEqual(3);
      expect(core.length).toBeLessThan(5);
      for (const name of Object.keys(left)) expect(core).not.toContain(name);
    }
    expect(new Set(cores.map(({ core }) => core.join())).size).toBeGreaterThan(5);
    for (const { core, seed } of runs) expect(core).toEqual(selectQuorumCore(scenario, seed));
    const states = new Set(runs.flatMap(({ core }) => Object.values(core!.left)));
    expect(states).toEqual(new Set(['cut', 'down', 'paused']));
  });

  it('keeps the other servers faulty until the end, and the core running', () => {
    for (const { core, world, scenario } of runs) {
      const status = (name: string) =>
        world.simulation.hosts[scenario.servers.indexOf(name)]!.status;
      expect(core!.core.map(status)).toEqual(core!.core.map(() => 'up'));
      for (const [name, state] of Object.entries(core!.left))
        expect(status(name)).toBe(
          state === 'cut'
            ? status(name)
            : state === 'down' || status(name) === 'down'
              ? 'down'
              : state,
        );
    }
  });

  it('isolates the other servers, unless pre-vote keeps them from deposing leaders', () => {
    const statesUnder = (config: Record<string, unknown>): Set<unknown> => {
      const scenario = compileDocument(withDocument(subject, { ...document, config }));
      const states = seeds.flatMap((seed) => {
        const { core, left } = selectQuorumCore(scenario, seed)!;
        return scenario.servers.filter((name) => !core.includes(name)).map((name) => left[name]);
      });
      return new Set(states);
    };
    expect(statesUnder({})).toEqual(new Set(['cut', 'down', 'paused']));
    expect(statesUnder({ preVote: true, checkQuorum: true })).toContain(undefined);
  });

  it('recovers within the bound with correct Raft', () => {
    expect(runs.flatMap(violated)).toEqual([]);
    expect(livenessOf(runs[0]!)).toEqual(matchMessage(/n\d, n\d.* n\d/, '10.000 s'));
  });

  it('has the same hash when the scenario lists the core that the seed picked', () => {
    for (const run of runs) {
      const explicit = withDocument(subject, withExplicitCore(document, run));
      expect(writeScenario(explicit.document)).toContain('heal: [ n');
      expect(runScenario(compileDocument(explicit), { seed: run.seed }).hash).toBe(run.hash);
    }
  });
});

describe.each([
  ['raft', 3, 'write', { preVote: true, checkQuorum: true }, ['n2', 'n3']],
  ['zookeeper', 4, 'increment', {}, ['n2', 'n3', 'n4']],
])('a %s leader with a stalled disk outside the core', (protocol, servers, f, config, core) => {
  const compile = (heal: unknown, ...faults: object[]) =>
    compileDocument(
      withDocument(subject, {
        ...{ name: 'stalled', title: 'stalled', protocol, config, duration: '2s' },
        topology: { servers, clients: 1 },
        liveness: { heal, within: '20s', check: 'full' },
        script: [{ at: '1100ms', client: 'c1', do: f, ...(f === 'write' && { value: 1 }) }],
        faults: [
          { at: '1us', kind: 'fire-timer', timer: 'election', target: 'n1' },
          { at: '1s', kind: 'stalled-disk', target: 'n1' },
          ...faults,
        ],
      }),
    );
  const cut = { at: '1s', kind: 'isolate', target: 'n3' };
  const connected = compile('quorum-core');
  const unchanged = JSON.stringify({ core, left: {} });
  const seed = Array.from({ length: 99 }, (_, index) => String(index)).find(
    (one) => JSON.stringify(selectQuorumCore(connected, one)) === unchanged,
  )!;

  it('must commit with the disks of the core, if it reaches them', () => {
    const result = runScenario(connected, { seed });
    expect([violated(result), result.core!.left]).toEqual([[], {}]);
  });

  it('is isolated if it may reach only some, and the core must replace it', () => {
    const result = runScenario(compile('quorum-core', cut), { seed });
    expect([violated(result), result.core!.left]).toEqual([[], { n1: 'cut' }]);
    expect(result.properties.find(({ name }) => name === 'liveness')!.verdict).toBe('holds');
  });

  it('blocks a core that the scenario lists', () => {
    expect(violated(runScenario(compile(core, cut), { seed }))).toEqual(['liveness']);
  });
});

describe('a leader that waits for all servers', () => {
  it('violates liveness with a quorum core, but not when all servers are healed', () => {
    const listCaught = (heal: 'all' | 'quorum-core', tried: readonly string[]): string[] =>
      tried.filter((seed) => {
        const liveness = { within: '10s', heal };
        const run = withDocument(buggy, { ...buggy.document, liveness });
        return violated(runScenario(compileDocument(run), { seed })).includes('liveness');
      });
    expect(listCaught('quorum-core', PINNED_SEEDS)).toEqual(PINNED_SEEDS);
    expect(listCaught('all', RUN_SEEDS)).toEqual([]);
  });

  it('shrinks to a scenario that lists the core and fails in the same way', () => {
    const shrunk = shrink({ subject: buggy, seed: 'core-0' });
    expect(shrunk.failure.property).toBe('liveness');
    expect(shrunk.minimal).toBe(true);
    expect(shrunk.after.faults).toBeLessThanOrEqual(1);
    expect(shrunk.after.operations).toBe(0);
    const text = writeScenario(shrunk.document);
    const again = compileScenario(text, 'shrunk.yaml', PROTOCOLS);
    const result = runScenario(again, { seed: again.defaultSeed });
    expect(result.hash).toBe(shrunk.result.hash);
    expect(livenessOf(result)).toEqual(matchMessage(/c\d/, 'read'));
  });
});

describe('a quorum core is rejected', () => {
  const getCompileError = (change: object): string => {
    try {
      compileDocument(withDocument(subject, { ...document, ...change }));
    } catch (error) {
      return (error as Error).message;
    }
    return 'compiled';
  };

  it('if membership changes can move the quorum out of it', () => {
    expect(getCompileError({ config: { reconfigureEvery: '1s' } })).toEqual(
      matchMessage('reconfigureEvery'),
    );
  });

  it('if the listed servers are too few or unknown', () => {
    expect(getCompileError({ liveness: { heal: ['n1', 'n2'] } })).toEqual(matchMessage('n1, n2'));
    expect(getCompileError({ liveness: { heal: ['n1', 'n2', 'n9'] } })).toEqual(
      matchMessage('"n9"'),
    );
    expect(
      getCompileError({ liveness: { heal: ['n1', 'n2', 'n3'], left: { n3: 'cut' } } }),
    ).toEqual(matchMessage('n3'));
  });

  it('if `left` is set without a list of servers to heal', () => {
    expect(getCompileError({ liveness: { left: { n3: 'cut' } } })).toContain(
      '`heal` is not a list',
    );
  });

  it('for a protocol that needs every server', () => {
    const liveness = { heal: 'quorum-core' };
    expect(
      getCompileError({ protocol: 'commit', workload: undefined, config: {}, liveness }),
    ).toEqual(matchMessage('commit'));
  });
});
