import { expect, it } from 'vitest';

import { IdleStateCheck } from '../../../src/scenario/checks/idle-state.ts';

/** The tables have 100 ms to drain: a retention of 60 ms, and a bound of 40 ms. */
function run(listTables: (id: number, ms: number) => object[], timers = 0, subject = {}) {
  const hosts = [0, 1, 2].map((id) => ({
    id,
    name: `n${id}`,
    program: id === 2 ? null : { id },
    timers: { armed: () => Array(id === 1 ? timers : 0) },
  }));
  const simulation = { hosts, nowUs: 0, control: (us) => (simulation.nowUs = us) };
  const nodes: number[] = [];
  const reportViolation = (violation) => nodes.push(...violation.nodes);
  const check = new IdleStateCheck(
    { simulation, scenario: { subject }, reportViolation },
    { retentionUs: () => 60_000, listTables: ({ id }) => listTables(id, simulation.nowUs / 1000) },
  );
  for (const wait of check.run(40_000, () => false)) wait(() => undefined);
  expect(check.result?.verdict).toBe(nodes.length === 0 ? 'holds' : undefined);
  return [nodes, simulation.nowUs / 1000];
}

const table = (isFull: boolean, more = {}) => ({
  name: 't',
  size: isFull ? 3 : 2,
  maxSize: 2,
  ...more,
});

it.each([
  ['is at its limit', () => [table(false)], [], 0],
  ['stays full', (id) => [table(id === 1)], [1], 100],
  ['drains soon', (_id, ms) => [table(ms < 11)], [], 25],
  ['drains at the bound', (_id, ms) => [table(ms < 100)], [], 100],
  ['is kept for a reason', () => [table(true, { keptBecause: 'on' })], [], 0],
  [
    'is later kept for a reason',
    (_id, ms) => [table(true, ms > 0 && { keptBecause: 'on' })],
    [],
    10,
  ],
  [
    'drains while another node refills it',
    (id, ms) => [table(ms === 0 ? id === 0 : id === 1)],
    [],
    10,
  ],
  [
    'drains while another table fills',
    (_id, ms) => [table(ms === 0), table(ms > 0, { name: 'u' })],
    [],
    10,
  ],
])('a table that %s', (_, listTables, nodes, ms) => {
  expect(run(listTables)).toEqual([nodes, ms]);
});

it.each([
  [7, {}, []],
  [8, {}, [1]],
  [8, { isOpaque: true }, []],
])('with %i timers on one of three nodes of %j, %j have too many', (timers, subject, nodes) => {
  expect(run(() => [], timers, subject)[0]).toEqual(nodes);
});
