import { isConsistency } from '../../checker/index.ts';
import { FAULTS_TOOK_EFFECT, LIVENESS } from '../model/property-names.ts';
import type { World } from '../run/world.ts';
import { cutShort, type CheckResult, type Findings } from './check-result.ts';
import type { LivenessPhase } from './liveness.ts';

const BOUND_EXPIRED = 'the liveness bound expired before this check could finish.';
const EVENT_LIMIT = 'the run stopped at its event limit.';

export function hasUnexpectedViolation({ scenario }: World, findings: Findings): boolean {
  return findings.some(
    ([name, result]) => result?.verdict === 'violated' && scenario.declared[name] !== 'violated',
  );
}

/** Withdraws each verdict that the rest of the run could have changed. */
export function markUnfinished(
  world: World,
  findings: Findings,
  liveness: LivenessPhase | null,
  truncated: boolean,
): Findings {
  const isStopped = world.isStoppedByViolation || truncated;
  if (!isStopped && findings.every(([, result]) => result?.verdict !== 'violated')) return findings;
  const hasFailed = hasUnexpectedViolation(world, findings);
  const stopped = reportStop(world, truncated);
  const unreached = listUnreached(world, liveness);
  const withdraw = (name: string, result: CheckResult): CheckResult => {
    const { verdict, notJudged, procedure, excused } = result;
    if (verdict === 'violated' || excused) return result;
    // The violation may be what exhausted the event limit or the checker's budget.
    if (verdict === 'inconclusive')
      return hasFailed && (truncated || isConsistency(name) || unreached.includes(name))
        ? { ...result, cutShort: true }
        : result;
    if (notJudged !== undefined && procedure !== 'none') return result;
    const isFinal = name === FAULTS_TOOK_EFFECT || (name === LIVENESS && !unreached.includes(name));
    if (isFinal && verdict === 'holds') return result;
    if (isStopped)
      return { ...stopped, ...(result.checked !== undefined && { checked: result.checked }) };
    return unreached.includes(name) ? cutShort(BOUND_EXPIRED) : result;
  };
  return findings.map(([name, found]) => {
    const isDeclared = world.scenario.declared[name] !== undefined;
    if (found === null && !(isDeclared && isStopped)) return [name, null];
    const result = found === null ? stopped : withdraw(name, found);
    // A run cannot pass without the verdicts that its scenario asks for.
    if (result.cutShort && isDeclared && !hasFailed && !truncated)
      return [name, { verdict: 'inconclusive', sentence: result.sentence!, procedure: 'none' }];
    return [name, result];
  });
}

function reportStop({ obstacle }: World, truncated: boolean): CheckResult {
  if (obstacle !== null)
    return cutShort(`the run could not continue after the violation: ${obstacle}.`);
  return truncated ? cutShort(EVENT_LIMIT) : cutShort();
}

/** Lists the properties that need a step of the liveness phase after the one whose bound expired. */
function listUnreached(world: World, liveness: LivenessPhase | null): string[] {
  if (liveness === null || liveness.isSettled) return [];
  const { subject, checksProgress } = world.scenario;
  const hasMoreRequests =
    subject.createFinalWrite !== undefined ||
    subject.exerciseFeatures !== undefined ||
    subject.readsAfterPending === true;
  const invariants = subject.invariants.filter(
    ({ from, isAsync }) => from === 'idle' || (isAsync === true && !subject.selfDriven),
  );
  return [
    ...invariants.map(({ name }) => name),
    ...(checksProgress === true && hasMoreRequests ? [LIVENESS] : []),
  ];
}
