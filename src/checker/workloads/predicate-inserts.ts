import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { vacuous } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { groupByValue } from './identity.ts';
import { counted, idOf, text } from './words.ts';
import { isOk, type Judgement, type Workload } from './workload.ts';

const keyOf = ({ key, input }: Operation): unknown =>
  key ?? (Array.isArray(input) ? (input as unknown[])[0] : input);

/** Two inserts of a key each look for the other's row first: of the two at most one may succeed. */
export const predicateInserts: Workload = {
  name: 'predicate-inserts',
  functions: ['insert'],
  judge(operations): Judgement {
    const ok = operations.filter(isOk);
    const findings = [...groupByValue(ok, keyOf).values()].flatMap(([first, ...others]) =>
      others.map((op) =>
        finding(
          'predicate missed',
          [first!.index, op.index],
          fact`${idOf(first!)} and ${idOf(op)} both inserted a row for ${text(keyOf(op))}, though each only does so where there is none.`,
          [
            fact`Neither saw the other’s row: an anti-dependency cycle (G2), which serializability forbids.`,
          ],
        ),
      ),
    );
    return {
      procedure: `${counted(ok.length, 'insert')} compared`,
      findings,
      notes: [],
      undecided: ok.length === 0 ? 'no insert succeeded' : undefined,
      untested:
        groupByValue(operations, keyOf).size < operations.length
          ? undefined
          : vacuous('nothing-to-compare', 'no two inserts competed for the same key'),
    };
  },
};
