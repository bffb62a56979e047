// Which scripts, settings and sizes the systematic search starts from.
import { describe, expect, it } from 'vitest';

import { flag } from '../../../src/protocols/kit/config/config-rows.ts';
import { isFollowedBySample } from '../../../src/search/campaign/small-run-batches.ts';
import { SmallRuns } from '../../../src/search/systematic/small-runs.ts';
import { createStoreSubject } from '../../scenario/checks/scripted-store.ts';

const createRun = (name: string, fields = {}) => ({
  name,
  topology: { servers: 3, clients: 1 },
  duration: '30ms',
  script: [{ at: '1ms', client: 'c1', do: 'write', key: 'x', value: 1 }],
  ...fields,
});
const KILL = { at: '5ms', kind: 'kill', target: 'n1' };
const SMALL_RUNS = [
  createRun('plain'),
  createRun('needs a', { config: { a: true }, properties: { first: 'holds' } }),
  createRun('scene', { faults: [KILL] }),
  createRun('invalid', { script: [{ at: '1ms', client: 'c9', do: 'read' }] }),
];

function create(keys = {}, swarm = false, hints = {}) {
  const definition = {
    config: { options: { a: flag(false, 'a'), b: flag(false, 'b') } },
    search: { campaign: { smallRuns: SMALL_RUNS, variants: [[{}, { b: true }]], ...hints } },
  };
  return new SmallRuns(createStoreSubject(definition, keys), swarm);
}
const find = (runs: SmallRuns, number = 1, mode = 'systematic', seed = '1') =>
  runs.find({ seed, mode, number });
const listAll = (runs: SmallRuns) =>
  Array.from({ length: runs.count }, (_, index) => find(runs, index + 1)!);

const DERIVED = ['one write', 'write twice', 'write from two clients'];
const SCRIPT = { script: createRun('').script };

it.each([
  [{}, ['plain', 'needs a', 'scene'], ['invalid']],
  [{ config: { a: true } }, ['plain', 'needs a', 'scene'], ['invalid']],
  [{ config: { a: false } }, ['plain', 'scene'], ['needs a', 'invalid']],
  [{ nemesis: 'default' }, ['plain', 'needs a', 'scene'], ['invalid']],
  [{ nemesis: { weights: { 'kill-one': 1 } } }, ['plain', 'needs a'], ['scene', 'invalid']],
  [{ faults: [KILL] }, DERIVED, []],
  [{ pinned: ['workload.mix'] }, DERIVED, []],
  [SCRIPT, ['the script'], []],
])('the scenario %j has the runs %j, and omits %j', (keys, titles, omitted) => {
  const runs = create(keys);
  expect([listAll(runs).map(({ title }) => title), runs.omitted]).toEqual([titles, omitted]);
  expect(find(runs, titles.length + 1)).toBeNull();
});

it('a small run brings its script, settings, properties and faults', () => {
  const runs = listAll(create({ properties: { second: 'holds' }, nemesis: 'default' }));
  expect(runs.map(({ document }) => document)).toMatchObject([
    { ...SCRIPT, duration: '30ms', faults: [], network: { latency: '1ms' } },
    { config: { a: true }, properties: { first: 'holds', second: 'holds' } },
    { faults: [{ id: 'scene1', ...KILL, mayMiss: true }] },
  ]);
  const { document, noise } = runs[0]!;
  expect([document.workload, document.nemesis, noise]).toEqual([undefined, undefined, []]);
});

it.each([
  [false, {}, 2, 2],
  [true, {}, 3, 1],
  [true, { pinned: ['topology.servers'] }, 2, 1],
  [true, { pinned: ['topology.clients'] }, 3, 2],
  [true, { topology: { servers: ['n1', 'n2'], clients: 2 } }, 2, 1],
  [true, { network: { links: [{ from: 'n1', to: 'n2', latency: '2ms' }] } }, 2, 2],
  [true, SCRIPT, 2, 2],
])('with swarm: %s and %j it has %i servers and %i clients', (swarm, keys, ...sizes) => {
  const { servers, clients } = find(create(keys, swarm))!.scenario;
  expect([servers.length, clients.length]).toEqual(sizes);
});

describe('the settings of a run that needs a', () => {
  const hints = { smallRuns: [SMALL_RUNS[1]] };
  const VARIANTS = { ...hints, smallRunVariants: [[{}, { a: false }, { a: true, b: true }]] };

  it.each([
    [{}, false, hints, ['a']],
    [{}, true, hints, ['a', 'ab']],
    [{}, true, VARIANTS, ['a', 'ab']],
    [{ config: { b: false } }, true, hints, ['a', 'ab']],
    [{ config: { b: false }, pinned: ['config.b'] }, true, hints, ['a']],
  ])('with %j and swarm: %s: %#', (keys, swarm, own, expected) => {
    const runs = create(keys, swarm, own);
    const toText = ({ document: { config } }) => ['a', 'b'].filter((key) => config[key]).join('');
    expect(listAll(runs).map(toText)).toEqual(expected);
    const samples = [...'12345678'].map((seed) => find(runs, 1, 'sampled', seed));
    expect([...new Set(samples.map(toText))].sort()).toEqual(expected);
  });
});

it.each([
  ['200ms', ['full'], ['full', 'reads']],
  [{ within: '200ms', check: 'reads' }, ['reads'], ['reads']],
  ['none', ['none'], ['none']],
])('liveness: %j is checked as %j, and in samples as %j', (liveness, ...expected) => {
  const runs = create({ liveness });
  const listChecks = (mode: string) => {
    const all = [...'123456789'].map((seed) => find(runs, 1, mode, seed)!.document.liveness);
    return [...new Set(all.map((one) => one.check ?? one))].sort();
  };
  expect([listChecks('systematic'), listChecks('sampled')]).toEqual(expected);
});

it.each([
  [SCRIPT, false],
  [{ ...SCRIPT, properties: { 'expectations-met': 'holds' } }, true],
  [{ properties: { 'expectations-met': 'holds' } }, false],
])('`require` of %j still applies: %s', (keys, applies) => {
  const { document } = find(create({ ...keys, require: { states: { n1: 'up' } } }))!;
  expect('require' in document).toBe(applies);
});

describe('the runs of a workload', () => {
  const derive = (keys: object) => create({ pinned: ['workload'], ...keys }).scripts;
  const summarize = ({ script }) =>
    script.map((step) => `${step.client} ${step.do} ${step.when?.operation ?? 'first'}`);

  it('start when the first operation succeeded, and end with a read by another client', () => {
    const runs = derive({});
    expect(runs.map(summarize)).toEqual([
      ['c1 write first', 'c2 read op1'],
      ['c1 write first', 'c1 write op1', 'c2 read op2'],
      ['c1 write first', 'c2 write first', 'c2 read op1'],
    ]);
    expect(runs[0]!.topology).toEqual({ servers: 2, clients: 2 });
  });

  it.each([
    [{ topology: { servers: 2, clients: 1 } }, ['one write', 'write twice']],
    [
      { workload: { mix: { read: 1 }, think: '10ms' } },
      ['one read', 'read twice', 'read from two clients'],
    ],
  ])('with %j are %j', (keys, names) => {
    expect(derive(keys).map(({ name }) => name)).toEqual(names);
  });
});

it.each([
  [{}, '30', true],
  [{}, '60', true],
  [{}, '31', false],
  [{ tags: [] }, '30', false],
  [{ nemesis: undefined }, '30', false],
  [{ ties: 'shuffled' }, '30', false],
  [{ pinned: ['workload'] }, '30', false],
])('a suite with %j samples its small runs after seed %s: %s', (keys, seed, samples) => {
  const { document, ...subject } = createStoreSubject({
    search: { campaign: { smallRuns: SMALL_RUNS } },
  });
  const suite = { ...document, tags: ['swarm-suite'], nemesis: 'default', ...keys };
  expect(isFollowedBySample({ ...subject, document: suite }, seed)).toBe(samples);
});
