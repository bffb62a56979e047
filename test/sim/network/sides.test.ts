import { describe, expect, it } from 'vitest';

import {
  bridge,
  splitGroups,
  type CutChange,
  type Cuts,
} from '../../../src/sim/network/partition.ts';
import { findPartitionPeriods } from '../../../src/sim/network/sides.ts';

const SERVERS = [0, 1, 2, 3, 4];
/** Five servers and two clients. */
const NODES = 7;

function changes(timeUs: number, isCut: boolean, links: Cuts): CutChange[] {
  return links.map(([from, to]) => ({ timeUs, from, to, isCut }));
}

describe('the sides of a partition', () => {
  it('are the connected servers and the clients that reach them', () => {
    const links = splitGroups([
      [0, 1, 5],
      [2, 3, 4],
    ]);
    const log = [...changes(10, true, links), ...changes(30, false, links)];
    expect(findPartitionPeriods(log, SERVERS, NODES, 100)).toEqual([
      {
        startUs: 10,
        endUs: 30,
        sides: ['smaller', 'smaller', 'larger', 'larger', 'larger', 'smaller', 'both'],
      },
    ]);
  });

  it('do not exist while a bridge connects the halves', () => {
    const log = changes(10, true, bridge([0, 1, 2, 3, 4]));
    expect(findPartitionPeriods(log, SERVERS, NODES, 100)).toEqual([]);
  });

  it('last until both faults that cut the same links have ended', () => {
    const links = splitGroups([[0], [1, 2, 3, 4]]);
    const log = [
      ...changes(10, true, links),
      ...changes(20, true, links),
      ...changes(30, false, links),
      ...changes(40, false, links),
    ];
    const spans = findPartitionPeriods(log, SERVERS, NODES, 100);
    expect(spans.map(({ startUs, endUs }) => [startUs, endUs])).toEqual([[10, 40]]);
  });

  it('end at the given end time', () => {
    const log = changes(10, true, splitGroups([[0], [1, 2, 3, 4]]));
    expect(findPartitionPeriods(log, SERVERS, NODES, 25).at(-1)?.endUs).toBe(25);
  });
});
