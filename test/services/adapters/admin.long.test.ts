import { describe, expect, test } from 'vitest';

import { collectRun } from '../../../src/report/html/collect-run.ts';
import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { describeOutcome } from '../../../src/report/text/describe-fault.ts';
import { listEvidence } from '../../../src/report/text/evidence-lines.ts';
import { parseSchedule } from '../../../src/scenario/compile/schedule-file.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { SetupError } from '../../../src/scenario/index.ts';
import { type AdapterOptions } from '../../../src/services/adapters/options.ts';
import { FAULTS_TOOK_EFFECT } from '../../../src/scenario/model/property-names.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { ADMIN_KINDS, type AdminKind } from '../../../src/sim/index.ts';
import { runServices } from '../define/run-services.ts';
import { writeAdapter } from './operations.ts';
import { listFailed } from './run-adapter.ts';

type Options = Partial<SimulationDefinition>;

const raft = (mistake: string, rest: Partial<AdapterOptions> = {}): AdapterOptions => ({
  contract: 'log',
  entry: new URL('programs/operated-raft.mjs', import.meta.url),
  timeout: '300ms',
  servers: 4,
  admin: ADMIN_KINDS,
  env: { MISTAKE: mistake },
  ...rest,
});

const SHORT = {
  clients: 1,
  duration: '1500ms',
  liveness: '2s',
  workload: { keys: 1, mix: { write: 1, read: 1 }, think: ['50ms', '100ms'] },
  faults: [],
} satisfies Options;

const runRaft = (mistake: string, rest: Options = {}) =>
  runServices({ adapter: raft(mistake), ...SHORT, ...rest });

const REMOVE_N4 = { at: '500ms', kind: 'remove-member', target: 'n4' } as const;

describe('operations as faults', () => {
  test('take effect, are counted and shown, and work after the heal', async () => {
    const probe = new RunProbe();
    const faults = [
      REMOVE_N4,
      { at: '700ms', kind: 'add-member' },
      { at: '900ms', kind: 'transfer-leadership' },
      { at: '1200ms', kind: 'graceful-shutdown', target: 'n2', for: '50ms' },
    ] as const;
    const result = await runServices(
      { adapter: raft('none'), ...SHORT, faults },
      { trace: 'full', prepare: probe.attach },
    );
    expect(listFailed(result)).toEqual([]);
    const checked = result.properties.filter(({ notJudged }) => notJudged === undefined);
    expect(checked.map(({ name }) => name)).toEqual(
      expect.arrayContaining(ADMIN_KINDS.map((kind) => `${kind}-succeeds`)),
    );
    expect(
      listEvidence(result)
        .at(-1)
        ?.match(/1 of 1/g),
    ).toHaveLength(4);
    const texts = result.faults.map((one, at) => describeOutcome(result.schedule[at]!.action, one));
    // The seed chooses the next leader.
    expect(texts.map((text) => text.replace(/to n\d/, 'to a voter'))).toMatchSnapshot();
    const bands = collectRun(result, probe, { reproduce: '' }).head.faults;
    expect(bands.map(({ kind, targets }) => [kind, targets.length])).toEqual(
      faults.map(({ kind }) => [kind, 1]),
    );
    const stored = JSON.stringify(result.schedule);
    expect(parseSchedule(stored, 'schedule.json', result.scenario)).toEqual(result.schedule);
  });

  test.each<[string, string, Options?]>([
    ['addition refused', 'add-member-succeeds'],
    ['changes ignored', 'remove-member-succeeds'],
    ['no transfer', 'transfer-leadership-succeeds'],
    [
      'shutdown hangs in an election',
      'graceful-shutdown-succeeds',
      {
        faults: [
          { at: '0s', kind: 'isolate', target: 'n1', for: '1s' },
          { at: '500ms', kind: 'graceful-shutdown', target: 'n1', for: '10ms' },
        ],
      },
    ],
  ])('the mistake "%s" violates %s', async (mistake, property, rest) => {
    expect(listFailed(await runRaft(mistake, rest))).toEqual([property]);
  });

  test.each<[string, AdapterOptions['quorum'], string[]]>([
    ['none', 'majority', []],
    ['changes ignored', 'all', ['remove-member-succeeds']],
  ])(
    'three servers with the mistake "%s" and the quorum %s fail %j',
    async (mistake, quorum, failed) => {
      const adapter = raft(mistake, { servers: 3, quorum });
      expect(listFailed(await runRaft(mistake, { adapter }))).toEqual(failed);
    },
  );

  test('are not exercised if no write depends on the membership', async () => {
    const store = new URL('programs/memory-store.mjs', import.meta.url);
    const entry = writeAdapter(`import { server as start } from '${store}';
      export const server = (context) =>
        ({ ...start(context), async addMember() {}, async removeMember() {} });`);
    const admin = ['add-member', 'remove-member'] as const;
    const adapter = { contract: 'store', entry, timeout: '300ms', servers: 3, admin } as const;
    const { properties } = await runServices({ adapter, ...SHORT });
    expect(properties.filter(({ verdict }) => verdict !== 'holds')).toMatchObject([
      { name: 'coverage', verdict: 'vacuous' },
    ]);
  });

  test('a removal that would leave one voter is not made, and the run says so', async () => {
    const faults = [
      REMOVE_N4,
      { ...REMOVE_N4, target: 'n3' },
      { ...REMOVE_N4, at: '1s', target: 'n2' },
    ];
    expect(listFailed(await runRaft('none', { faults }))).toEqual([FAULTS_TOOK_EFFECT]);
  });

  test('are skipped by name if the run cannot try them', async () => {
    const { properties } = await runRaft('no transfer', { liveness: { check: 'reads' } });
    expect(properties.find(({ name }) => name === 'transfer-leadership-succeeds')).toHaveProperty(
      'notJudged',
    );
  });
});

describe('a quorum', () => {
  const healTwo = (at: string): Options => ({
    faults: [{ ...REMOVE_N4, at }],
    liveness: { within: '3s', heal: ['n1', 'n2'], left: { n3: 'down', n4: 'down' } },
  });

  test('is a majority of the voters that remain', async () => {
    const result = await runRaft('none', healTwo('500ms'));
    expect([result.core?.core, listFailed(result)]).toEqual([['n1', 'n2'], []]);
    expect(listFailed(await runRaft('removed member counted', healTwo('500ms')))).toEqual([
      'liveness',
    ]);
  });

  test.each<[string, string, Options?]>([
    ['was not confirmed', 'removal never confirmed'],
    ['no write has followed', 'none', { workload: { keys: 1, mix: { read: 1 } } }],
  ])('still counts a server whose removal %s', async (_, mistake, rest) => {
    const { core, notes } = await runRaft(mistake, { ...healTwo('500ms'), ...rest });
    expect(core).toBeNull();
    expect(notes.map(({ message }) => message).join()).toContain('`liveness.heal`');
  });

  test('that the suite chooses has no removed server', async () => {
    const { core } = await runRaft('none', {
      faults: [REMOVE_N4],
      liveness: { heal: 'quorum-core' },
    });
    expect(core?.core).toHaveLength(2);
    expect(core?.core).not.toContain('n4');
  });
});

describe('a store that saves only when it shuts down', () => {
  const store = (mistake: string): AdapterOptions => ({
    contract: 'store',
    entry: new URL('programs/saved-store.mjs', import.meta.url),
    timeout: '300ms',
    servers: 1,
    admin: ['graceful-shutdown'],
    assumes: ['servers do not crash', 'does not call fsync'],
    env: { MISTAKE: mistake },
  });

  test.each([
    ['none', []],
    ['saves nothing', ['linearizable']],
  ])('with the mistake "%s" fails %j', async (mistake, failed) => {
    expect(listFailed(await runServices({ adapter: store(mistake), ...SHORT }))).toEqual(failed);
  });

  test('gets shutdowns from the suite, but no crashes', () => {
    const adapter = { ...store('none'), servers: 3 };
    const { scenario, protocol } = simulation({ name: 'test', adapter });
    const subject = { document: scenario, file: 'test', protocols: { test: protocol } };
    const kinds = Array.from({ length: 100 }, (_, seed) => {
      const document = applySwarm(subject, `${seed}`, false);
      const { nemesis } = compileDocument({ ...subject, document });
      const pattern = (document.faults ?? []).map(({ kind }) => kind);
      return [...Object.keys(nemesis?.profile.weights ?? {}), ...pattern];
    }).flat();
    // Only a pattern has the kind `isolate`.
    expect(kinds).toEqual(expect.arrayContaining(['graceful-shutdown', 'isolate']));
    expect(
      kinds.filter((kind) => /kill(?!-client)|power|crash|member|transfer/.test(kind)),
    ).toEqual([]);
  });
});

describe("a Maelstrom node's reply to a shutdown", () => {
  const run = (reply: object) =>
    runServices({
      ...SHORT,
      adapter: {
        contract: 'store',
        entry: new URL('programs/maelstrom-node.cjs', import.meta.url),
        timeout: '100ms',
        maelstrom: { workload: 'lin-kv', keepsState: true },
        admin: ['graceful-shutdown'],
        env: { WORKLOAD: 'lin-kv', SHUTDOWN: JSON.stringify(reply) },
      },
    });

  test.each([
    [{}, []],
    [{ in_reply_to: 0 }, ['graceful-shutdown-succeeds']],
    [{ type: 'error', code: 11 }, ['no-exceptions']],
  ])('with %j violates %j', async (reply, failed) => {
    expect(listFailed(await run(reply))).toEqual(failed);
  });

  test('is an error if the node does not support the request', async () => {
    await expect(run({ type: 'error', code: 10 })).rejects.toThrow('`adapter.admin`');
  });
});

describe('an offer', () => {
  const offer = (...admin: string[]): Options => ({
    adapter: raft('none', { admin: admin as AdminKind[] }),
  });

  test.each<[Options, string]>([
    [offer('transfer-leader'), 'transfer-leadership'],
    [offer(), 'adapter.admin'],
    [offer('remove-member'), 'add-member'],
    [{ adapter: raft('none', { servers: 2 }) }, 'adapter.servers'],
    [{ adapter: raft('none', { contract: 'lock' }) }, 'adapter.admin'],
    // Not product wording: the names of assumptions
    [{ adapter: raft('none', { assumes: ['keeps no state on disk'] }) }, 'servers do not crash'],
    [{ ...offer('graceful-shutdown'), faults: [REMOVE_N4] }, 'adapter.admin'],
    [{ ...offer('graceful-shutdown'), nemesis: { weights: { 'add-member': 1 } } }, 'adapter.admin'],
    [{ adapter: raft('none'), faults: [{ ...REMOVE_N4, target: 'c1' }] }, 'n1, n2, n3, n4'],
    [{ adapter: raft('none'), faults: [{ ...REMOVE_N4, target: 'servers' }] }, 'target'],
  ])('with invalid options is rejected (%#)', (options, text) => {
    expect(() => simulation({ name: 'test', ...options })).toThrow(text);
  });

  test.each<[string, string, Options?]>([
    ['misspelled transfer', '`transferLeadership`'],
    ['no promise', 'removeMember()'],
    ['no leader reported', 'lead(term)'],
    ['none', '`addMember`', offer('graceful-shutdown')],
  ])('with the mistake "%s" names %s', async (mistake, text, rest) => {
    const run = runRaft(mistake, rest);
    await expect(run).rejects.toThrow(SetupError);
    await expect(run).rejects.toThrow(text);
  });

  test('is suggested for the functions of an adapter that makes none', async () => {
    const { notes } = await runRaft('none', { adapter: raft('none', { admin: undefined }) });
    expect(notes.filter(({ message }) => message.includes('`adapter.admin`'))).toHaveLength(4);
  });
});
