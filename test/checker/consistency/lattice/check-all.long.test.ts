import { describe, expect, test } from 'vitest';
import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import { CONSISTENCIES } from '../../../../src/checker/consistency/lattice/consistency.ts';
import { HistoryBuilder } from '../../../../src/history/history-builder.ts';
import type { History } from '../../../../src/history/history.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { randomTransactions } from '../../transactions/random-transactions.ts';
import { FIRST_SEED } from '../../../support/seeds.ts';

const HISTORIES = 300;

/**
 * Generates concurrent reads, writes and compare-and-sets with plausible but unchecked results.
 * Some writes fail or have an unknown outcome.
 */
function randomHistory(random: RandomStream, unique: boolean): History {
  const builder = new HistoryBuilder();
  const open = new Map<number, () => void>();
  const dead = new Set<number>();
  const written: unknown[][] = [[null], [null]];
  let fresh = 0;
  for (let event = 0, count = 4 + random.below(12); event < count; event += 1) {
    const process = random.below(3 + dead.size);
    if (dead.has(process)) continue;
    const end = open.get(process);
    if (end !== undefined) {
      open.delete(process);
      end();
      continue;
    }
    const key = random.below(2);
    const kind = random.below(10);
    const value = unique ? ++fresh : random.below(2);
    const status = random.below(12);
    if (kind < 5) {
      builder.invoke(process, 'read', key, null);
      open.set(process, () =>
        builder.complete(process, 'ok', random.pick(written[key]!.slice(-3))),
      );
      continue;
    }
    const cas = kind === 9;
    const argument = cas ? [random.pick(written[key]!), value] : value;
    builder.invoke(process, cas ? 'cas' : 'write', key, argument);
    written[key]!.push(value);
    open.set(process, () => {
      if (status === 0) dead.add(process);
      const error = cas && random.below(2) === 0 ? 'compare' : null;
      builder.complete(
        process,
        status === 0 ? 'info' : status === 1 ? 'fail' : 'ok',
        argument,
        NaN,
        error,
      );
    });
  }
  return builder.build();
}

describe('the hierarchy of consistency models', () => {
  test.each([true, false])(
    'has no contradictions when every model is checked independently (unique values: %s)',
    (unique) => {
      const random = new RandomStream(`lattice ${FIRST_SEED}`, String(unique));
      const seen = new Set<string>();
      for (let round = 0; round < HISTORIES; round += 1) {
        const history = randomHistory(random, unique);
        if (history.length === 0) continue;
        const alone = checkAll(history, { independently: true }).verdicts;
        const together = checkAll(history).verdicts;
        for (const [index, verdict] of alone.entries()) {
          seen.add(`${verdict.consistency} ${verdict.verdict}`);
          // A sequential order also settles the levels that do not cover a failed comparison.
          if (verdict.verdict === 'not judged' && together[index]!.verdict === 'holds')
            expect(alone[1]).toMatchObject({ consistency: 'sequential', verdict: 'holds' });
          else expect(together[index]!.verdict, verdict.consistency).toBe(verdict.verdict);
          expect(verdict.verdict).not.toBe('inconclusive');
          if (verdict.verdict === 'violated')
            expect(verdict.summary, verdict.explanation).not.toBe('');
        }
      }
      for (const consistency of CONSISTENCIES.slice(
        0,
        CONSISTENCIES.indexOf('strict-serializable'),
      ))
        for (const verdict of ['holds', 'violated'])
          expect(seen).toContain(`${consistency} ${verdict}`);
    },
  );

  test.each(['list-append', 'rw-register'] as const)(
    'has no contradictions on %s transactions',
    (kind) => {
      const random = new RandomStream(`lattice ${FIRST_SEED}`, kind);
      for (let round = 0; round < HISTORIES; round += 1) {
        const history = randomTransactions(random, kind, {
          transactions: 2 + random.below(8),
          keys: 2,
          processes: 4,
        });
        const { verdicts, anomalies } = checkAll(history);
        for (const { consistency, verdict, core } of verdicts.slice(
          CONSISTENCIES.indexOf('strict-serializable'),
        )) {
          if (verdict !== 'violated') continue;
          expect(core.length, consistency).toBeGreaterThan(0);
        }
        if (
          verdicts.find(({ consistency }) => consistency === 'read-committed')!.verdict ===
          'violated'
        )
          expect(anomalies.length).toBeGreaterThan(0);
      }
    },
  );
});
