import { expect, test } from 'vitest';
import { ISOLATION_LEVELS } from '../../../src/checker/index.ts';
import { analyse } from '../../../src/checker/transactions/analysis.ts';
import { explainCore } from '../../../src/checker/transactions/explain-core.ts';
import { DIRECT_EDGES } from '../../../src/checker/transactions/findings.ts';
import { IsolationChecker } from '../../../src/checker/transactions/isolation.ts';
import { TransactionCores } from '../../../src/checker/transactions/transaction-core.ts';
import { parseTransactions } from '../../../src/checker/transactions/transaction.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { keepCommitted } from '../../../src/checker/transactions/uncommitted.ts';
import { isolationOracle } from './isolation-oracle.ts';
import { describeTransactions, randomTransactions } from './random-transactions.ts';
import { expectOfSample, FIRST_SEED } from '../../support/seeds.ts';

/** Defines the tests that compare each isolation level with brute force on random histories. */
export function testIsolationLevels(histories: number): void {
  test.each(['list-append', 'rw-register'] as const)(
    '%s: every isolation level agrees with brute force',
    (kind) => {
      const random = new RandomStream(`oracle ${FIRST_SEED}`, `transactions ${kind}`);
      const verdicts = new Map<string, number>();
      for (let round = 0; round < histories; round += 1) {
        const history = randomTransactions(random, kind, {
          transactions: 1 + random.below(5),
          keys: 1 + random.below(3),
          processes: 1 + random.below(4),
        });
        const reading = parseTransactions(history);
        if (reading.kind === 'not transactions') continue;
        const analysis = analyse(history, reading.kind, reading.transactions, {
          writtenElsewhere: () => false,
          // Force half of the histories to route their rw edges through auxiliary nodes.
          directEdges: round % 2 === 0 ? 0 : DIRECT_EDGES,
        });
        if (analysis.kind === 'not judged') continue;
        const committed = analyse(history, reading.kind, keepCommitted(reading.transactions));
        if (committed.kind === 'not judged')
          expect.fail('the committed subset could not be analysed');
        const checker = new IsolationChecker(analysis.dependencies);
        const weakest = new IsolationChecker(committed.dependencies);
        for (const level of ISOLATION_LEVELS) {
          const isWeakest = level === 'read-uncommitted';
          const outcome = (isWeakest ? weakest : checker).check(level);
          const expected = isolationOracle(history, kind === 'list-append', level)
            ? 'holds'
            : 'violated';
          if (outcome.verdict !== expected)
            expect.fail(
              `${level}: checked as ${outcome.verdict} (${outcome.procedure}), brute force says ${expected}\n${describeTransactions(history)}\n${JSON.stringify(analysis.dependencies.anomalies.map((a) => a.sentence))}`,
            );
          if (outcome.verdict === 'violated' && round % 8 === 0) {
            const whole = isWeakest ? committed : analysis;
            const core = new TransactionCores(history, whole).find(level, outcome.operations);
            const context = `${level}\n${describeTransactions(history)}`;
            expect(core, context).toMatchObject({ minimal: true });
            const anomaly = explainCore(core!.analysis, level, () => true);
            // Snapshot isolation allows a cycle with adjacent anti-dependencies.
            if (level.includes('snapshot')) expect(anomaly?.name, context).not.toMatch(/^G2-item/);
            const kind = anomaly === undefined ? 'unexplained' : 'explained';
            verdicts.set(kind, (verdicts.get(kind) ?? 0) + 1);
          }
          const name = `${level} ${outcome.verdict}`;
          verdicts.set(name, (verdicts.get(name) ?? 0) + 1);
        }
      }
      expectOfSample(verdicts.get('unexplained') ?? 0).toBeLessThan(
        (verdicts.get('explained') ?? 0) / 100,
      );
      for (const level of ISOLATION_LEVELS)
        for (const verdict of ['holds', 'violated'])
          expectOfSample(
            verdicts.get(`${level} ${verdict}`) ?? 0,
            `${level} ${verdict}`,
          ).toBeGreaterThan(
            // For registers, only a value that was never written violates read uncommitted, which is
            // rare.
            histories / (level === 'read-uncommitted' ? 200 : 20),
          );
    },
  );
}
