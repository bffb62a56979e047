import { fact } from '../verdict/fact.ts';
import { vacuous } from '../verdict/untested.ts';
import { createFinding } from './finding.ts';
import { groupByValue } from './identity.ts';
import { formatCount, formatId, formatList, formatValue } from './format.ts';
import { isOk, type Finding, type Workload } from './workload.ts';

/** Each `generate` must return an ID that no other one returned. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  functions: ['generate'],
  validate: (op) =>
    isOk(op) && op.output === undefined ? 'an ID as the result of generate' : undefined,
  check(operations) {
    const succeeded = operations.filter(isOk);
    const byId = groupByValue(succeeded, ({ output }) => output);
    const findings = [...byId.values()]
      .filter((ops) => ops.length > 1)
      .map((ops): Finding =>
        createFinding(
          'duplicate id',
          ops.map(({ index }) => index),
          fact`The ID ${formatValue(ops[0]!.output)} was generated ${ops.length === 2 ? 'twice' : `${ops.length} times`}, by ${formatList(ops, formatId)}.`,
        ),
      );
    return {
      procedure: `comparing ${formatCount(succeeded.length, 'ID')}`,
      findings,
      notes: [],
      undecided: succeeded.length === 0 ? 'no ID was generated' : undefined,
      untested:
        succeeded.length > 1
          ? undefined
          : vacuous(
              'nothing-to-compare',
              'only one ID was generated, and a duplicate requires two',
            ),
    };
  },
};
