import { describe, expect, it } from 'vitest';

import {
  listUnmeasured,
  RequirementMonitor,
} from '../../../src/scenario/monitors/requirement-monitor.ts';

const NOTHING = { outcomes: {}, events: [], states: {}, figures: {} };
const create = (required: object) =>
  new RequirementMonitor({ ...NOTHING, ...required }, {}, () => ({ event: 7, timeUs: 9 }));
const createEvent = (fields = {}) => ({
  text: 'e',
  kind: 'mark',
  name: 'a',
  node: null,
  to: null,
  where: {},
  atLeast: 1,
  atMost: Infinity,
  ...fields,
});

it.each([
  [{}, true, false],
  [{ events: [createEvent()] }, false, true],
  [{ outcomes: { op: { type: 'ok' } } }, false, true],
  [{ states: { n1: 'leader' } }, false, true],
  [{ figures: { m: { atLeast: 0, atMost: 5 } } }, false, false],
  [{ figures: { m: { atLeast: 0 }, n: { atLeast: 1 } } }, false, true],
])('%j is empty: %s, and defines the coverage: %s', (required, idle, definesCoverage) => {
  const monitor = create(required);
  expect([monitor.idle, monitor.definesCoverage]).toEqual([idle, definesCoverage]);
});

describe('an event', () => {
  it.each([
    [{}, 3],
    [{ name: 'b' }, 1],
    [{ node: 'n1' }, 2],
    [{ where: { term: 1 } }, 2],
    [{ where: { term: 1, index: 5 } }, 1],
    [{ kind: 'sent' }, 4],
    [{ kind: 'delivered' }, 1],
    [{ kind: 'sent', name: 'b' }, 0],
    [{ kind: 'sent', node: 'n1' }, 3],
    [{ kind: 'sent', to: 'n2' }, 2],
    [{ kind: 'sent', where: { term: 2 } }, 1],
  ])('%j occurs %i times', (fields, count) => {
    const events = [createEvent({ name: 'c' }), createEvent(fields)];
    const monitor = create({ events });
    monitor.onMark('n1', 'a', { term: 1, index: 5 });
    monitor.onMark('n1', 'a', { term: 2 });
    monitor.onMark('n2', 'a', { term: 1 });
    monitor.onMark('n2', 'b', {});
    monitor.onMessage('sent', 'n1', 'n2', 'a', { type: 'a', term: 2 });
    for (const route of ['n1 n2', 'n1 n3', 'n2 n1'])
      monitor.onMessage('sent', ...route.split(' '), 'a');
    monitor.onMessage('delivered', 'n1', 'n2', 'a');
    monitor.isClosed = true;
    monitor.onMark('n1', 'a', {});
    expect(monitor.summarize()).toEqual(['e 0x', `e ${count}x`]);
    expect(monitor.absentEvents).toHaveLength(count === 0 ? 2 : 1);
  });

  it.each([
    [1, 1],
    [2, 0],
    [3, 0],
    [4, 1],
  ])('that must occur 2 or 3 times, and occurs %i times, has %i problems', (count, unmet) => {
    const monitor = create({ events: [createEvent({ atLeast: 2, atMost: 3 })] });
    for (let index = 0; index < count; index += 1) monitor.onMark('n1', 'a', {});
    expect(monitor.listUnmet([])).toHaveLength(unmet);
  });
});

it.each([
  [{ type: 'ok' }, { type: 'ok', value: 1 }, true],
  [{ type: 'ok' }, { type: 'fail' }, false],
  [{ type: 'info' }, undefined, false],
  [{ type: 'unanswered' }, undefined, true],
  [{ type: 'unanswered' }, { type: 'info' }, false],
  [{ type: 'ok', answer: { a: 1, b: 2 } }, { type: 'ok', value: { b: 2, a: 1 } }, true],
  [{ type: 'ok', answer: 1 }, { type: 'ok', value: '1' }, false],
  [{ type: 'ok', answer: null }, { type: 'ok', value: null }, true],
  [{ type: 'ok', answer: null }, { type: 'ok' }, false],
])('the required outcome %j is met by %j: %s', (required, outcome, isMet) => {
  const monitor = create({ outcomes: { op: required } });
  monitor.onOutcome('other', { type: 'ok' });
  if (outcome !== undefined) monitor.onOutcome('op', outcome);
  expect(monitor.listUnmet([])).toHaveLength(isMet ? 0 : 1);
  expect(monitor.moments).toMatchObject(outcome === undefined ? [] : [{ event: 7, timeUs: 9 }]);
});

it.each([
  ['leader of term 2', true],
  ['former leader', false],
  [undefined, false],
])('the required state "leader" is met by %j: %s', (state, isMet) => {
  const monitor = create({ states: { n1: 'leader' } });
  monitor.onHeal('n2', 'leader');
  if (state !== undefined) monitor.onHeal('n1', state);
  expect(monitor.listUnmet([])).toHaveLength(isMet ? 0 : 1);
  expect([...monitor.states]).toEqual([['n1', state ?? '']]);
});

it('summarizes the observed outcomes and states', () => {
  const outcomes = { a: { type: 'ok', answer: 1 }, b: { type: 'ok' }, c: { type: 'ok' } };
  const monitor = create({ outcomes, states: { n1: 'leader' } });
  monitor.onOutcome('a', { type: 'ok', value: 2 });
  monitor.onOutcome('b', { type: 'fail' });
  monitor.onHeal('n1', 'follower');
  expect(monitor.summarize()).toEqual(['a ok -> 2', 'b fail', 'c unanswered', 'n1 "follower"']);
});

describe('a metric', () => {
  it.each([
    [1, 'count', {}, false],
    [2, 'count', {}, true],
    [3, 'count', {}, true],
    [4, 'count', {}, false],
    [2, 'us', { isTime: true }, true],
    [2, 'percent', { isTime: true }, false],
    [2, 'percent', { isPercent: true }, true],
    [2, 'us', { isPercent: true }, false],
  ])('of %i (%s) is within 2..3 %j: %s', (value, unit, written, isMet) => {
    const monitor = create({ figures: { m: { atLeast: 2, atMost: 3, ...written } } });
    const measured = ['m', 'other'].map((name) => ({ name, value, unit }));
    expect(monitor.listUnmet(measured)).toHaveLength(isMet ? 0 : 1);
  });

  it.each([
    [1, Infinity, 'other', 'a failover', 1],
    [0, 5, 'other', 'a failover', 1],
    [0, Infinity, 'other', 'a failover', 0],
    [1, 5, 'm', 'a failover', 0],
    [1, 5, 'other', undefined, 0],
  ])('in %d..%d, if %s was measured and it needs %s', (atLeast, atMost, name, needs, count) => {
    const required = { ...NOTHING, figures: { m: { atLeast, atMost } } };
    const table = [
      { name: 'other', needs: 'a write' },
      { name: 'm', needs },
    ];
    expect(listUnmeasured(required, [{ name: 'first' }, { name }], table)).toHaveLength(count);
  });
});
