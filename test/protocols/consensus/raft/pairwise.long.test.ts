import { describe, expect, it } from 'vitest';
import { ConfigError } from '../../../../src/protocols/kit/protocol.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { runCampaign } from './campaign.ts';
import { listSeeds } from '../../../support/seeds.ts';

type Row = Readonly<Record<string, unknown>>;

/** The values of each option. A read mode includes the settings that it requires. */
const switches: Readonly<Record<string, readonly Row[]>> = {
  reads: [
    { reads: 'readIndex' },
    { reads: 'readIndex', followerReads: true },
    { reads: 'log' },
    { reads: 'lease', checkQuorum: true, stickyLeader: true, clockDriftPpm: 250_000 },
  ],
  preVote: [{}, { preVote: true }],
  quorum: [{}, { checkQuorum: true }],
  sticky: [{}, { stickyLeader: true }],
  membership: [
    {},
    { reconfigureEvery: '250ms' },
    { reconfigureEvery: '250ms', membershipChange: 'joint' },
    { learners: 1 },
  ],
  // Each new leader starts to backtrack again, so with both a follower may never catch up.
  transferOrBacktracking: [{}, { transferEvery: '300ms' }, { backtracking: 'slow' }],
  snapshots: [{}, { snapshotEvery: 10, snapshotChunk: 2 }],
  flow: [{}, { pipeline: false }, { entriesPerAppend: 1, inflightEntries: 3 }],
  batch: [{}, { batch: '3ms' }],
  disk: [{}, { syncsInFlight: 3 }],
  requests: [{}, { requests: 'forward' }],
  sessions: [{}, { sessionExpiry: '500ms' }],
};
const names = Object.keys(switches);

/** Greedily builds rows that cover every pair of values of two options. */
function pairwise(): number[][] {
  const open = new Set<string>();
  const pair = (a: number, x: number, b: number, y: number): string => `${a}:${x} ${b}:${y}`;
  const values = names.map((name) => switches[name]!.map((_, value) => value));
  for (let a = 0; a < names.length; a += 1)
    for (let b = a + 1; b < names.length; b += 1)
      for (const x of values[a]!) for (const y of values[b]!) open.add(pair(a, x, b, y));
  const rows: number[][] = [];
  while (open.size > 0) {
    // Start from an uncovered pair, so that every row covers something new.
    const [first, second] = [...open][0]!.split(' ').map((part) => part.split(':').map(Number));
    const row: (number | undefined)[] = names.map(() => undefined);
    row[first![0]!] = first![1];
    row[second![0]!] = second![1];
    const countNewPairs = (at: number, value: number): number =>
      row.filter((other, b) => {
        if (other === undefined || b === at) return false;
        return open.has(at < b ? pair(at, value, b, other) : pair(b, other, at, value));
      }).length;
    for (let at = 0; at < names.length; at += 1)
      row[at] ??= values[at]!.reduce((best, value) =>
        countNewPairs(at, value) > countNewPairs(at, best) ? value : best,
      );
    const full = row.map((value) => value ?? 0);
    for (let a = 0; a < names.length; a += 1)
      for (let b = a + 1; b < names.length; b += 1) open.delete(pair(a, full[a]!, b, full[b]!));
    rows.push(full);
  }
  return rows;
}

const toConfig = (row: readonly number[]): Row =>
  row.reduce<Row>((config, value, at) => ({ ...config, ...switches[names[at]!]![value] }), {});

describe('pairwise option coverage of correct Raft under the default faults', () => {
  const rows = pairwise();

  it('the rows cover every pair of values and are valid configurations', () => {
    expect(rows.length).toBeGreaterThanOrEqual(16);
    expect(rows.length).toBeLessThan(40);
    for (const row of rows)
      expect(() => raft.parseConfig(toConfig(row), 5)).not.toThrow(ConfigError);
  });

  it.each(rows.map((row) => [row.join(''), row] as const))('%s passes all checks', (name, row) => {
    for (const seed of listSeeds(1)) {
      const { world, found } = runCampaign(`pair/${name}/${seed}`, { config: toConfig(row) });
      expect({ found, violations: world.violations, config: toConfig(row) }).toEqual({
        found: null,
        violations: [],
        config: toConfig(row),
      });
    }
  });
});
