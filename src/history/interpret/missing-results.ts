import { History, OK } from '../history.ts';
import { ABSENT } from '../value-table.ts';
import { returnsValue } from './divide-value.ts';

/**
 * Adds a gap if a query succeeded without a result, because such a query is not checked. A common
 * cause is `JSON.stringify`, which omits a value that is `undefined`.
 */
export function markMissingResults(history: History): History {
  const { columns, dialect } = history;
  const { functions, f, output, status, completeLine, gaps = [] } = columns;
  const isQuery = functions.map((name) => returnsValue(name.toLowerCase()));
  for (let index = 0; index < output.length; index++) {
    if (output[index] !== ABSENT || status[index] !== OK || !isQuery[f[index]!]!) continue;
    const cause = `the ${functions[f[index]!]!} on line ${completeLine[index]!} succeeded without a value (write null if it found nothing)`;
    return new History({ ...columns, gaps: [...gaps, { missing: 'operations', cause }] }, dialect);
  }
  return history;
}
