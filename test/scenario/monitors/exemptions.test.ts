import { describe, expect, it } from 'vitest';

import { Exemptions } from '../../../src/scenario/monitors/exemptions.ts';

const BUILT_IN = { name: 'raft', findExemption: (...args) => args[4].reason };

function create(keys = {}, reports: object[] = [], monitor: unknown = {}) {
  const simulation = {
    nameOf: (id: number) => `n${id}`,
    hosts: [{ incarnation: 1 }, { incarnation: 1 }],
    trace: { events: 0 },
  };
  const subject = { findExemption: (...args) => args[4].reason, mechanismChecks: ['mechanism'] };
  const exemptions = new Exemptions({
    scenario: { declared: {}, mayFail: [], bug: null, network: {}, subject, ...keys },
    monitor,
    simulation,
    faults: { reports: () => reports, listEffectiveKinds: () => [] },
  });
  return { exemptions, ...simulation };
}

it.each([
  [{}, {}, true, ['first'], []],
  [{ declared: { p: 'holds' } }, {}, true, ['first'], []],
  [{ declared: { p: 'violated' } }, {}, false, [], []],
  [{ isEdited: true }, {}, false, [], ['first']],
  [{ subject: BUILT_IN }, {}, false, [], ['first']],
  [{ subject: BUILT_IN, mayFail: ['p'], servers: [] }, {}, true, ['first'], []],
  [{ subject: {} }, {}, false, [], []],
  [{}, null, false, [], []],
])('an excuse with %j and the monitor %j applies: %s', (keys, monitor, applies, ...reasons) => {
  const { exemptions } = create(keys, [], monitor);
  const results = [undefined, 'first', 'second'].map((reason) =>
    exemptions.tryExempt('p', { reason }),
  );
  expect(results).toEqual([false, applies, applies]);
  expect([[...exemptions.reasons.values()], [...exemptions.withheld.values()]]).toEqual(reasons);
});

it.each([
  ['mechanism', {}, true],
  ['safety', {}, false],
  ['mechanism', { subject: {} }, false],
  ['mechanism', { declared: { mechanism: 'holds' } }, false],
  ['mechanism', { bug: 'planted' }, false],
])('a violation of %s with %j is only a difference: %s', (invariant, keys, isAllowed) => {
  const { exemptions } = create(keys);
  for (const sentence of ['first', 'second'])
    expect(exemptions.tryAllowDifference({ invariant, sentence })).toBe(isAllowed);
  expect([...exemptions.differences]).toEqual(isAllowed ? [[invariant, 'first']] : []);
});

describe('a disk that is restored at event 10', () => {
  const RESTORE = { id: 'f1', kind: 'disk-restore', effect: 1, targets: ['n0'], startEvent: 10 };
  const SHOWS_LOSS = { declared: { linearizable: 'violated' } };
  const AT_RESTART = { starts: [12], event: 12, nodes: [1, 0], incarnation: 2 };

  it.each([
    ['at the restart', {}, true],
    ['at a restart in the same event', { starts: [10], event: 10 }, true],
    ['at the restart, after an earlier one', { starts: [5, 12] }, true],
    ['after the restart', { event: 13 }, false],
    ['at a later restart', { starts: [11, 12] }, false],
    ['at an earlier restart', { starts: [9], event: 9 }, false],
    ['at the first start', { incarnation: 1 }, false],
    ['of another node that restarts', { nodes: [1] }, false],
    ['if the restore had no effect', { fault: { effect: 0 } }, false],
    ['after another kind of fault', { fault: { kind: 'kill' } }, false],
    ['later, if the scenario shows the loss', { event: 13, keys: SHOWS_LOSS }, false],
    ['of the history', { nodes: undefined, keys: SHOWS_LOSS }, false],
  ])('and a violation %s', (_, fields, isExcused) => {
    const { starts, event, nodes, incarnation, keys, fault } = { ...AT_RESTART, ...fields };
    const { exemptions, hosts, trace } = create(keys, [{ ...RESTORE, ...fault }]);
    for (trace.events of starts)
      for (const [id, host] of hosts.entries()) {
        host.incarnation = incarnation;
        exemptions.onNodeStart(id);
      }
    trace.events = event;
    expect(
      exemptions.tryExempt('p', { violation: nodes && { nodes, sentence: 'n0 lost its log.' } }),
    ).toBe(isExcused);
    expect(exemptions.listBroken()).toHaveLength(fault === undefined ? 1 : 0);
  });
});
