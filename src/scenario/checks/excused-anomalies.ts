import { READS, because, fact, renderViolation, type Consistency } from '../../checker/index.ts';
import { FAIL, History, INFO, NEVER, type Operation } from '../../history/index.ts';
import { describeExemption, type Exemption, type Revision } from '../../protocols/index.ts';
import type { World } from '../run/world.ts';
import { reportExempt, type CheckResult } from './check-result.ts';

/** Each excused anomaly costs another check of the history. */
const MAX_EXCUSED_ANOMALIES = 200;

/**
 * Returns the first anomaly that is not excused, or else the excused result. A checker reports one
 * anomaly, so the history is checked again without the operations that its excuse explains.
 */
export function excuseAnomalies(
  world: World,
  level: Consistency,
  history: History,
  first: CheckResult,
  check: (rest: History) => CheckResult,
): CheckResult {
  const applied: Exemption[] = [];
  let rest = history;
  let result = first;
  // A lost write can make a history too hard to refute. Built-in protocols know such operations.
  const mayRevise = (): boolean =>
    result.verdict === 'inconclusive' && world.scenario.subject.isBuiltIn;
  while (result.verdict === 'violated' || mayRevise()) {
    const operations = mayRevise() ? rest.operations() : listEvidence(rest, result);
    const exemption = world.exemptions.apply(level, { operations });
    if (exemption === null) return nameExcused(result, applied[0]);
    const revised = revise(rest, exemption.revise ?? selectEvidence(operations));
    if (revised === null || applied.push(exemption) > MAX_EXCUSED_ANOMALIES)
      return {
        verdict: 'inconclusive',
        sentence: `the history could not be checked beyond its excused anomalies: ${describeExemption(exemption)}.`,
        procedure: 'none',
      };
    rest = revised;
    result = check(rest);
  }
  // The rest of the history may hide a violation that has no excuse.
  return result.verdict === 'inconclusive' ? result : reportExempt(world, level)!;
}

/** A long history is explained by its last operations, and those before them are evidence too. */
function listEvidence(history: History, { operations = [], reasons }: CheckResult): Operation[] {
  const cited = operations.map((index) => history.operation(index));
  if (reasons?.some(({ kind }) => kind === 'settled') !== true) return cited;
  const last = Math.max(...operations);
  return history
    .operations()
    .filter(({ index, key }) => index <= last && cited.some((one) => one.key === key));
}

/** An excuse that names no operations explains the read that showed the anomaly, or else its writes. */
function selectEvidence(operations: readonly Operation[]): (one: Operation) => Revision | null {
  const read = operations.findLast(({ f, status }) => status === 'ok' && READS.includes(f));
  return ({ index, status }) => {
    if (read !== undefined) return index === read.index ? 'void' : null;
    if (!operations.some((one) => one.index === index)) return null;
    return status === 'fail' ? 'void' : 'unknown';
  };
}

/** Returns null if no operation changes. */
function revise(history: History, select: (one: Operation) => Revision | null): History | null {
  const { columns } = history;
  const status = Uint8Array.from(columns.status);
  const error = columns.error.slice();
  const complete = columns.complete.slice();
  const precedesFrom = columns.precedesFrom?.slice();
  for (const operation of history.operations()) {
    const { index } = operation;
    const revision = status[index] === INFO ? null : select(operation);
    if (revision === null) continue;
    // Without its error, a failed compare no longer says anything about the value.
    error[index] = 0;
    status[index] = revision === 'void' || status[index] === FAIL ? FAIL : INFO;
    if (status[index] === FAIL) continue;
    complete[index] = NEVER;
    if (precedesFrom !== undefined) precedesFrom[index] = NEVER;
  }
  if (status.every((one, i) => one === columns.status[i] && error[i] === columns.error[i]))
    return null;
  return new History({ ...columns, status, error, complete, precedesFrom }, history.dialect);
}

/** The explanation describes the revised history, in which a lost write has failed. */
function nameExcused(result: CheckResult, exemption: Exemption | undefined): CheckResult {
  if (exemption === undefined || result.anomaly === undefined) return result;
  const note = fact`Operations with an excuse count as failed or timed out here: ${describeExemption(exemption)}.`;
  const reasons = [...(result.reasons ?? []), because('excused operations', note)];
  return { ...result, ...renderViolation(result.anomaly, reasons) };
}
