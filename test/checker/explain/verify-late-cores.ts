import { describe, expect, it } from 'vitest';
import { writeJsonl } from '../../../src/history/formats/write-jsonl.ts';
import { compileModelTasks } from '../../../src/checker/linearizability/compile/search-tasks.ts';
import { CoreBudget } from '../../../src/checker/explain/core-budget.ts';
import { findLateCore } from '../../../src/checker/explain/late-core.ts';
import { findModel } from '../../../src/checker/models/catalogue.ts';
import { DEFAULT_BUDGET } from '../../../src/checker/linearizability/search/budget.ts';
import { frontierSearch } from '../../../src/checker/linearizability/search/frontier-search.ts';
import type { Certificate, Verdict } from '../../../src/checker/verdict/verdict.ts';
import { verifyVerdict } from '../oracle/verify-verdict.ts';
import type { VerifiedObject } from '../oracle/verify-verdict.ts';
import { ORACLE_TYPES } from '../oracle/data-types.ts';
import { drawFrom, randomHistory } from '../oracle/random-histories.ts';

const PURE = ['read', 'get', 'contains', 'peek'];
const TYPES = ORACLE_TYPES.filter((type) =>
  ['counters', 'sets', 'stacks with repeated values', 'locks', 'logs'].includes(type.name),
);

/** Defines the tests that verify the counterexamples after a cut, on `count` random histories each. */
export function testLateCores(count: number): void {
  describe.each(TYPES.map((type) => [type.name, type] as const))(
    'cutting a failing history of %s',
    (_, type) => {
      // One cut at the last quiescent point, and two through open operations.
      it.each([
        { quiescentWithin: 200, busy: 0 },
        { quiescentWithin: -1, busy: 1 },
        { quiescentWithin: -1, busy: 2 },
      ])('yields a 1-minimal counterexample after the cut: %j', (window) => {
        let cut = 0;
        const object: VerifiedObject = {
          initial: type.initial,
          step: type.step,
          role(op) {
            const role = type.role(op);
            return role === 'nothing' ? 'ignore' : role;
          },
          observes: (op) => PURE.includes(op.f),
        };
        for (let seed = 1; seed <= count; seed++) {
          const draw = drawFrom(seed + 400_000);
          const history = randomHistory(draw, 4 + draw(5), 3, type.requests(), type.dialect, 9);
          for (const { task } of compileModelTasks(
            history,
            findModel(type.model)!,
            history.dialect,
          )) {
            const searched = frontierSearch(task, DEFAULT_BUDGET);
            if (searched.outcome !== 'violated') continue;
            const core = findLateCore(task, searched.failedOperation, new CoreBudget(1e6), window)!;
            expect(core.minimal).toBe(true);
            const indices = core.operations.map((i) => task.op[i]!);
            const { settledBefore } = core;
            const accepts = (operations: readonly number[]): boolean => {
              const certificate: Certificate = {
                kind: 'core',
                core: operations,
                anyStart: false,
                settledBefore,
              };
              return verifyVerdict(history, { certificate } as unknown as Verdict, object).accepted;
            };
            if (!accepts(indices))
              expect.fail(
                `seed ${seed} ${indices.join()} ${settledBefore}\n${writeJsonl(history)}`,
              );
            for (const left of indices)
              // The failing operation may have started before the cut, in which case it is always
              // required.
              if (indices.length > 1 && history.columns.invoke[left]! >= settledBefore)
                expect(accepts(indices.filter((op) => op !== left))).toBe(false);
            if (settledBefore > 0) cut++;
          }
        }
        expect(cut).toBeGreaterThan(Math.floor(count / 120));
      });
    },
  );
}
