import { READS, type Consistency } from '../../checker/index.ts';
import { FAIL, History, type Operation } from '../../history/index.ts';
import type { World } from '../run/world.ts';
import { reportExempt, type CheckResult } from './check-result.ts';

/** One lost write can make every later read of its key wrong, and each costs another check. */
const MAX_DISCARDED_READS = 4;

/**
 * Returns the first anomaly that is not excused, or else the excused result. A checker reports one
 * anomaly, so the history is checked again without the read that showed it. If there is no such
 * read, or too many, it is checked without the anomaly's keys.
 */
export function excuseAnomalies(
  world: World,
  level: Consistency,
  history: History,
  first: CheckResult,
  check: (rest: History) => CheckResult,
): CheckResult {
  const { columns, dialect } = history;
  let { status } = columns;
  let result = first;
  for (let round = 0; result.verdict === 'violated'; round += 1) {
    const operations = (result.operations ?? []).map((index) => history.operation(index));
    if (!world.exemptions.tryExempt(level, { operations })) return result;
    const read = round < MAX_DISCARDED_READS ? findLastRead(operations) : undefined;
    const keys = new Set(operations.map(({ index }) => columns.key[index]));
    const isDiscarded = (index: number): boolean =>
      read === undefined ? keys.has(columns.key[index]) : index === read.index;
    if (!status.some((value, index) => value !== FAIL && isDiscarded(index))) break;
    status = status.map((value, index) => (isDiscarded(index) ? FAIL : value));
    result = check(new History({ ...columns, status }, { ...dialect, casFail: 'no-effect' }));
  }
  // The rest of the history may hide a violation that has no excuse.
  if (result.verdict === 'inconclusive') return result;
  return reportExempt(world, level)!;
}

function findLastRead(operations: readonly Operation[]): Operation | undefined {
  return operations.findLast(({ f, status }) => status === 'ok' && READS.includes(f));
}
