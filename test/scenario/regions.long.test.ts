import { expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { parseSchedule } from '../../src/scenario/compile/schedule-file.ts';
import { toFaultEntry } from '../../src/scenario/compile/write-fault.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { getOutcome } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { readSubject } from '../../src/search/documents/document.ts';
import { shrink } from '../../src/search/shrink/shrink.ts';
import { matchMessage } from '../message.ts';
import { findBySeed } from '../support/find-seed.ts';

const REGIONS = { us: ['n1', 'n2'], eu: ['n3', 'n4'], asia: ['n5', 'c1'] };
const LINKS = [
  { between: ['us', 'eu'], latency: '10ms' },
  { between: ['us', 'asia'], latency: '20ms' },
  { between: ['eu', 'asia'], latency: '30ms' },
];
const MEMBERS = [
  ['n1', 'n2', 'c2'],
  ['n3', 'n4', 'c3'],
  ['n5', 'c1'],
];

const write = ({ network, ...others } = {}) =>
  JSON.stringify({
    protocol: 'raft',
    topology: { servers: 5, clients: 3 },
    duration: '2s',
    network: { latency: '1ms', regions: REGIONS, links: LINKS, ...network },
    ...others,
  });
const compile = (document) => compileScenario(write(document), 't.yaml', PROTOCOLS);
const run = (document, seed = '1') => runScenario(compile(document), { seed });
const isolate = (target) => ({ faults: [{ at: '1s', kind: 'isolate', target, for: '500ms' }] });

it('gives the same run as the links that it stands for', () => {
  const names = Object.keys(REGIONS);
  const links = LINKS.flatMap(({ between, latency }) => {
    const [one, other] = between.map((region) => MEMBERS[names.indexOf(region)]);
    return one.flatMap((a) =>
      other.flatMap((b) => [
        { from: a, to: b, latency },
        { from: b, to: a, latency },
      ]),
    );
  });
  const { hash } = run(isolate('eu'));
  expect(run({ ...isolate(MEMBERS[1]), network: { regions: undefined, links } }).hash).toBe(hash);
  expect(run({ ...isolate('eu'), network: { links: undefined } }).hash).not.toBe(hash);
});

it("lets a node's link override that of its region, and inherit the rest", () => {
  const own = [
    { between: ['us', 'us'], latency: '2ms' },
    { from: 'n1', to: 'eu', loss: '1%' },
  ];
  const { network } = run({ network: { links: [...LINKS, ...own] } }).world;
  const read = (from, to) => network.link(from - 1, to - 1).profile;
  expect(read(1, 3)).toMatchObject({ latency: { us: 10_000 }, lossPpm: 10_000 });
  expect([read(3, 1).lossPpm, read(2, 3).lossPpm]).toEqual([undefined, undefined]);
  expect([read(1, 2).latency.us, read(3, 4).latency.us]).toEqual([2_000, 1_000]);
});

it("finds the leader's region when the fault starts, also from a stored schedule", () => {
  const regions = ['1', '2', '3', '4'].map((seed) => {
    const [leader] = run(isolate('leader'), seed).faults[0].targets;
    const { faults, schedule, scenario, hash } = run(isolate('region of leader'), seed);
    expect(faults[0].targets).toEqual(MEMBERS.find((nodes) => nodes.includes(leader)));
    expect(toFaultEntry(schedule[0]).target).toBe('region of leader');
    const stored = parseSchedule(JSON.stringify(schedule), 'schedule.json', scenario);
    expect(runScenario(scenario, { seed, schedule: stored }).hash).toBe(hash);
    return faults[0].targets[0];
  });
  expect(new Set(regions).size).toBeGreaterThan(1);
});

it('takes a region in the groups of a partition, and after `region of`', () => {
  const faults = [
    { at: '1s', kind: 'partition', groups: [['us'], ['rest']], for: '100ms' },
    { at: '1.5s', kind: 'isolate', target: 'region of n4', for: '100ms' },
  ];
  const [partition, isolation] = run({ faults }).faults;
  expect([partition.groups[0], isolation.targets]).toEqual(MEMBERS.slice(0, 2));
});

it.each([
  [{ network: { links: LINKS.slice(1) } }, ['us', 'eu', 'between']],
  [{ network: { links: [...LINKS.slice(1), { from: 'us', to: 'eu' }] } }, ['from: eu, to: us']],
  [{ network: { links: [{ from: 'us', latency: '1ms' }] } }, ['network.links[0]']],
  [{ network: { links: [{ between: ['us', 'asai'] }] } }, ['"asai"', '"asia"']],
  [{ network: { regions: { ...REGIONS, asia: [] } } }, ['network.regions', 'n5']],
  [{ network: { regions: { ...REGIONS, asia: ['n5', 'n1'] } } }, ['n1', 'us']],
  [{ network: { regions: { ...REGIONS, rest: [] }, links: [] } }, ['"rest"']],
  [{ ...isolate('region of leader'), network: { regions: {}, links: [] } }, ['network.regions']],
  [isolate('region of followers'), ['region of leader']],
  [isolate('euu'), ['"euu"', '"eu"']],
])('rejects %j', (document, details) => {
  expect(() => compile(document)).toThrow(matchMessage(...details));
});

it('shrinks a failure with regions', () => {
  const faults = [{ at: '1s', kind: 'isolate', target: 'region of leader', for: '2s' }];
  const document = { faults, duration: '3s', config: { reads: 'leaderLocal' } };
  const subject = readSubject(write(document), 't.yaml');
  const seed = findBySeed({ pinned: 1, count: 20 }, (one) =>
    getOutcome(run(document, String(one)).properties) === 'failed' ? String(one) : undefined,
  );
  const { result } = shrink({ subject, seed, explain: false });
  expect(result.history.length).toBeLessThan(6);
});
