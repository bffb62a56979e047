import { describe, expect, it } from 'vitest';

import { NEMESIS_KINDS, affectsClients } from '../../../src/sim/faults/nemesis-profile.ts';
import { findMissingTopology } from '../../../src/sim/faults/required-topology.ts';
import { matchMessage } from '../../message.ts';
import { runText } from '../../protocols/run-text.ts';

const runRaft = (servers: number, nemesis: string) =>
  runText(`
protocol: raft
topology: { servers: ${servers}, clients: 1 }
duration: 3s
liveness: none
workload: { mix: { read: 1, write: 1 }, keys: 1, think: [40ms, 60ms] }
nemesis: ${nemesis}`);

describe('a nemesis on a small topology', () => {
  it.each([1, 2, 3, 4])('omits exactly the kinds that cannot act on %i servers', (servers) => {
    const kinds = NEMESIS_KINDS.filter(
      (kind) => findMissingTopology(kind, { servers: 1, linked: 1 }) !== null,
    );
    expect(kinds).toHaveLength(15);
    for (const kind of kinds) {
      // A kind that is the only one in its profile is generated on every topology.
      const { faults } = runRaft(servers, `{ weights: { ${kind}: 1 } }`);
      const acts = faults.some(({ effect }) => effect > 0);
      const isDrawn = findMissingTopology(kind, { servers, linked: servers }) === null;
      expect([kind, isDrawn]).toEqual([kind, acts]);
    }
  });

  it('keeps the ids, times and targets of all other faults', () => {
    const nemesis = '{ weights: { ring: 1, kill-one: 1 } }';
    const onFour = runRaft(4, nemesis).schedule;
    const others = onFour.filter(({ action }) => action.kind !== 'ring');
    expect(others.length).toBeLessThan(onFour.length);
    expect(runRaft(3, nemesis).schedule).toEqual(others);
  });

  it.each([
    ['{ allowEven: true }', false],
    ['{ replication: async }', true],
  ])('partitions Redis servers with config %s only if they replicate', (config, isDrawn) => {
    const { schedule } = runText(`
protocol: redlock
topology: { servers: [primary, replica, resource], clients: 1 }
config: ${config}
duration: 3s
liveness: none
nemesis: { weights: { halves: 1, pause-one: 1 } }`);
    expect(schedule.some(({ action }) => action.kind === 'halves')).toBe(isDrawn);
  });

  it('counts the clients of services as nodes, except for copies and late messages', () => {
    const omitted = NEMESIS_KINDS.filter(
      (kind) => findMissingTopology(kind, { servers: 1, linked: 3 }) !== null,
    );
    expect(omitted).toEqual(['ring', 'duplicate', 'reorder', 'late', 'late-copy', 'late-reply']);
    expect(omitted.some(affectsClients)).toBe(false);
  });

  it.each([
    [3, 'default', []],
    [3, '{ weights: { ring: 1, halves: 1 } }', [matchMessage('ring', 4)]],
    [1, 'network', [matchMessage('topology', 'isolate-leader')]],
  ])(
    'on %i servers, %s adds a note only for omissions that matter to the user',
    (servers, nemesis, expected) => {
      const { notes } = runRaft(servers, nemesis).world.simulation.limits;
      expect(notes.map(({ message }) => message)).toEqual(expected);
    },
  );
});
