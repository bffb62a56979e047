// A complete search has tried each fault at each step, so none may be missing from these lists.
import { describe, expect, it } from 'vitest';

import { toSchedule } from '../../../src/search/systematic/schedule.ts';
import { listEndings, listStepFaults } from '../../../src/search/systematic/step-faults.ts';
import { describeShape } from '../../../src/search/systematic/steps.ts';

const SCENARIO = { servers: ['a', 'b'], clients: ['c'], faults: [], script: [], durationUs: 9000 };
const [ALL, NONE] = [{ has: () => true }, { has: () => false }];
const MENU = {
  allowed: { servers: ALL, clients: ALL },
  cuts: [],
  nodeActions: [],
  fromUs: 0,
  untilUs: Infinity,
};

const createMessage = (fields = {}) => ({
  from: 0,
  to: 1,
  type: 'm',
  nth: 1,
  transport: 'datagram',
  isResponse: false,
  arrivedUs: 20,
  ...fields,
});
const createStep = (fields = {}) => ({
  node: 0,
  timeUs: 10,
  sent: [],
  diskChanges: 0,
  hasOutput: true,
  ...fields,
});
const list = (steps, earlier = [], menu = {}) =>
  listStepFaults(steps, earlier, SCENARIO, { ...MENU, ...menu });
const format = ({ kind, atUs, messages, nthChange }) =>
  [
    kind,
    atUs,
    ...messages.map(({ nth }) => `m${nth}`),
    ...(nthChange ? [`w${nthChange}`] : []),
  ].join(' ');
const sendTwo = (transport: string) => [1, 2].map((nth) => createMessage({ nth, transport }));

const BASIC = ['pause 10', 'kill 11'];

it.each([
  ['no output', { hasOutput: false }, ['pause 10']],
  ['a boot', { isBoot: true }, BASIC.slice(1)],
  ['a message to itself', { sent: [createMessage({ to: 0 })] }, BASIC],
  ['unsynced data', { needsPower: true }, [...BASIC, 'power loss 11']],
  ['an fsync', { beginsSync: true }, [...BASIC, 'held fsync 11', 'failed fsync 10']],
  ['two writes', { diskChanges: 2 }, [...BASIC, 'kill between writes 10 w2']],
  [
    'two changes of files',
    { diskChanges: 2, usesFiles: true },
    [...BASIC, 'kill between writes 10 w2', 'power loss 10 w2'],
  ],
  [
    'a write and a datagram',
    { diskChanges: 1, sent: [createMessage()] },
    ['lost message 10 m1', 'late message 10 m1', ...BASIC, 'kill 11 m1'],
  ],
  [
    'two ordered messages',
    { sent: sendTwo('fifo') },
    ['lost message 10 m1', 'held connection 10 m1', 'lost message 10 m2', ...BASIC, 'kill 11 m2'],
  ],
  [
    'two segments',
    { sent: sendTwo('tcp') },
    ['held connection 10 m1', ...BASIC, 'reset connection 11'],
  ],
])('the faults of a step with %s', (_, fields, expected) => {
  expect(list([createStep(fields)]).map(format)).toEqual(expected);
});

it.each([
  [{}, ['copied message 21 m1']],
  [{ arrivedUs: 21 }, []],
  [{ isResponse: true }, []],
  [{ transport: 'fifo' }, []],
])('a message with %j is copied after a step of its receiver: %j', (fields, expected) => {
  const steps = [
    createStep({ sent: [createMessage(fields)] }),
    createStep({ node: 1, timeUs: 20 }),
  ];
  const copies = list(steps).filter(({ kind }) => kind === 'copied message');
  expect(copies.map(format)).toEqual(expected);
});

it.each([
  [{ fromUs: 11 }, ['kill 11']],
  [{ fromUs: 12 }, []],
  [{ untilUs: 9 }, []],
  [{ untilUs: 10, allowed: { servers: ALL, clients: NONE } }, BASIC],
  [{ allowed: { servers: NONE, clients: ALL } }, ['lost message 10 m1', 'late message 10 m1']],
])('a message to a client, under the menu %#', (menu, expected) => {
  const step = createStep({ sent: [createMessage({ to: 2 })] });
  expect(list([step], [], menu).map(format)).toEqual(expected);
});

it.each([
  ['clock step', [11, 21, 31]],
  ['power loss of a majority', [11, 31]],
])('a %s follows the steps of its nodes once', (kind, timesUs) => {
  const steps = [
    createStep(),
    createStep({ node: 1 }),
    createStep({ timeUs: 20, hasOutput: false }),
    createStep({ timeUs: 25, isRepeat: true }),
    createStep({ timeUs: 27, node: 2 }),
    createStep({ timeUs: 30, node: 1 }),
  ];
  const menu = {
    allowed: { servers: NONE, clients: NONE },
    nodeActions: [{ kind, nodes: [0, 1] }],
  };
  expect(list(steps, [], menu).map(({ atUs }) => atUs)).toEqual(timesUs);
});

it('a run loses at most one disk', () => {
  const menu = { nodeActions: [0, 1].map((node) => ({ kind: 'lost disk', nodes: [node] })) };
  const steps = [createStep(), createStep({ node: 1, timeUs: 20 })];
  const isLoss = ({ kind }) => kind === 'lost disk';
  const losses = list(steps, [], menu).filter(isLoss);
  expect(losses).toHaveLength(2);
  expect(list(steps, [losses[0]], menu).filter(isLoss)).toEqual([]);
});

it('each pair of faults occurs in one order, unless one voids the other', () => {
  const steps = [
    createStep({ sent: sendTwo('datagram'), beginsSync: true }),
    createStep({ node: 1 }),
    createStep({ timeUs: 50, beginsSync: true }),
  ];
  const faults = list(steps);
  const name = (fault) => `${fault.step.node} ${format(fault)}`;
  const following = faults.map((first) => list(steps, [first]).map(name));
  for (const [i, a] of faults.entries())
    for (const [j, b] of faults.slice(0, i).entries()) {
      const isSameNode = a.step.node === b.step.node;
      const isVoid =
        (isSameNode && a.kind === 'held fsync' && b.kind === a.kind) ||
        (a.step === b.step && [a, b].every(({ kind }) => ['kill', 'pause'].includes(kind))) ||
        a.messages.some((message) => b.messages.includes(message));
      const orders = [following[i]!.includes(name(b)), following[j]!.includes(name(a))];
      expect(orders.filter(Boolean), `${name(a)}, ${name(b)}`).toHaveLength(isVoid ? 0 : 1);
    }
});

describe('an open fault', () => {
  const steps = [
    createStep(),
    createStep({ timeUs: 100 }),
    createStep({ timeUs: 200, node: 1 }),
    createStep({ timeUs: 300, node: 2 }),
    createStep({ timeUs: 3300, node: 2, isSpontaneous: true }),
    createStep({ timeUs: 6299, node: 2, isSpontaneous: true }),
    createStep({ timeUs: 9999, node: 2 }),
  ];
  const create = (kind: string, fields = {}) => ({
    kind,
    step: steps[0],
    atUs: 10,
    messages: kind.includes('message') ? [createMessage()] : [],
    ...fields,
  });

  it.each([
    [[create('pause')], false, [101, 301, 10_000]],
    [[create('late message')], false, [201, 301, 10_000]],
    [[create('kill')], false, [20, 301, 10_000]],
    [[create('pause')], true, [101, 201, 301, 3301, 6300, 10_000]],
    [[create('lost message')], true, []],
    [[create('clock drift')], true, []],
    [[create('frozen clock')], false, [301, 10_000]],
    [[create('pause'), create('kill', { endUs: 301 })], false, [10_000]],
    [[create('kill', { endUs: 301 }), create('pause')], false, [301, 10_000]],
  ])('can end whenever others wait for it: %#', (faults, isAnyStep, timesUs) => {
    expect(listEndings(steps, faults, isAnyStep).map(({ atUs }) => atUs)).toEqual(timesUs);
  });

  const [A, B] = ['a', 'b'].map((name) => ({ kind: 'nodes', names: [name] }));
  const MESSAGE = { kind: 'message', type: 'm', from: 'a', to: 'b', nth: 1 };

  it.each([
    [[create('kill', { endUs: 30 })], { kind: 'kill', target: A }, { forUs: 20 }],
    [[create('pause')], { kind: 'pause', target: A }, null],
    [[create('isolation', { action: { kind: 'isolate' } })], { kind: 'isolate' }, null],
    [
      [create('clock step', { action: { kind: 'clock-step' } })],
      { kind: 'clock-step' },
      { forUs: 1 },
    ],
    [[create('power loss')], { kind: 'power-loss', target: A }, null],
    [
      [create('power loss', { nthChange: 2 })],
      { kind: 'power-loss-at-write', target: A, nth: 2 },
      null,
    ],
    [
      [create('kill between writes', { nthChange: 2 })],
      { kind: 'kill-at-write', target: A, nth: 2 },
      null,
    ],
    [[create('held fsync')], { kind: 'stalled-disk', target: A }, null],
    [[create('failed fsync')], { kind: 'failed-sync', target: A, failPpm: 1e6 }, { forUs: 1 }],
    [[create('reset connection')], { kind: 'reset-connections', target: A }, { forUs: 1 }],
    [
      [create('held connection', { messages: [createMessage()] })],
      { kind: 'clog', from: A, to: B },
      null,
    ],
    [[create('lost message')], { ...MESSAGE, arrivesUs: [] }, null],
    [[create('late message')], { ...MESSAGE, arrivesUs: [9005] }, null],
    [[create('copied message')], { ...MESSAGE, isCopy: true, arrivesUs: [15] }, null],
    [
      [create('late message', { endUs: 30 }), create('copied message', { atUs: 40 })],
      { ...MESSAGE, arrivesUs: [35, 45] },
      null,
    ],
  ])('becomes a fault of a scenario: %#', (faults, action, end) => {
    const scenario = { ...SCENARIO, faults: [{ id: 'f1' }] };
    const start = { atUs: action.kind === 'message' ? 0 : 10 };
    expect(toSchedule(faults, { scenario, noise: [] }, 5)).toEqual([
      { id: 'f2', start, end, action },
    ]);
  });
});

it.each([
  [{ id: 'n1', term: 1 }, { id: 'n2', term: 2 }, true],
  [{ vote: 'yes' }, { vote: 'no' }, false],
  [{ isOk: true }, { isOk: false }, false],
  [{ value: null }, { value: 1 }, false],
  [{ entries: [] }, { entries: [1] }, false],
  [[[[[['a']]]]], [[[[['b']]]]], true],
  [[[['a']]], [[['b']]], false],
])('%j repeats %j: %s', (one, other, isSame) => {
  expect(describeShape(one) === describeShape(other)).toBe(isSame);
});
