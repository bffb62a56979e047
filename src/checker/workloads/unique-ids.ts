import { fact } from '../verdict/fact.ts';
import { vacuous } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { groupByValue } from './identity.ts';
import { counted, idOf, listed, text } from './words.ts';
import { isOk, type Finding, type Workload } from './workload.ts';

/** `generate` answers an id, and never one that was given out before. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  functions: ['generate'],
  complaint: (op) => (isOk(op) && op.output === undefined ? 'generate returns an id' : undefined),
  judge(operations) {
    const answered = operations.filter(isOk);
    const givenOut = groupByValue(answered, ({ output }) => output);
    const findings = [...givenOut.values()]
      .filter((ops) => ops.length > 1)
      .map((ops): Finding =>
        finding(
          'duplicate id',
          ops.map(({ index }) => index),
          fact`${text(ops[0]!.output)} was given out ${ops.length === 2 ? 'twice' : `${ops.length} times`}: by ${listed(ops, idOf)}.`,
        ),
      );
    return {
      procedure: `${counted(answered.length, 'id')} compared`,
      findings,
      notes: [],
      undecided: answered.length === 0 ? 'no id was given out' : undefined,
      untested:
        answered.length > 1
          ? undefined
          : vacuous('nothing-to-compare', 'only one id was generated, and a duplicate takes two'),
    };
  },
};
