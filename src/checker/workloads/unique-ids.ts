import { fact } from '../verdict/fact.ts';
import { vacuous } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { groupByValue } from './identity.ts';
import { counted, idOf, listed, text } from './words.ts';
import { isOk, type Finding, type Workload } from './workload.ts';

/** Each `generate` must return an ID that no other one returned. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  functions: ['generate'],
  complaint: (op) =>
    isOk(op) && op.output === undefined ? 'an ID as the result of generate' : undefined,
  judge(operations) {
    const answered = operations.filter(isOk);
    const givenOut = groupByValue(answered, ({ output }) => output);
    const findings = [...givenOut.values()]
      .filter((ops) => ops.length > 1)
      .map((ops): Finding =>
        finding(
          'duplicate id',
          ops.map(({ index }) => index),
          fact`The ID ${text(ops[0]!.output)} was generated ${ops.length === 2 ? 'twice' : `${ops.length} times`}, by ${listed(ops, idOf)}.`,
        ),
      );
    return {
      procedure: `comparing ${counted(answered.length, 'ID')}`,
      findings,
      notes: [],
      undecided: answered.length === 0 ? 'no ID was generated' : undefined,
      untested:
        answered.length > 1
          ? undefined
          : vacuous(
              'nothing-to-compare',
              'only one ID was generated, and a duplicate requires two',
            ),
    };
  },
};
