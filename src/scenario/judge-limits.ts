import { isConsistencyLevel } from '../checker/lattice/consistency.ts';
import type { History } from '../history/history.ts';
import type { EndedRun } from '../protocols/protocol.ts';
import type {
  RunPosition,
  SimulatorLimits,
  ToleratedUse,
  UnsupportedFeature,
} from '../sim/engine/limits.ts';
import type { NodeFailure } from '../sim/engine/ports.ts';
import { propertyOf } from './judgement.ts';
import { FULLY_SIMULATED } from './property-names.ts';
import type { PropertyResult, RunResult } from './run-result.ts';
import { DONE_ONCE } from './service-watch.ts';

type LimitedResult = Pick<RunResult, 'properties' | 'failures' | 'unsupported' | 'notes'>;

const MAX_CAUSE_DEPTH = 10;

/**
 * Withdraws the verdicts that a limit of the simulator may have caused. Only violations that were
 * established before the limit remain. Returns null if the run reached no limit.
 */
export function applyLimits(
  limits: SimulatorLimits,
  { history, failures }: EndedRun,
  properties: readonly PropertyResult[],
): LimitedResult | null {
  const violations = properties.filter(({ verdict }) => verdict === 'violated');
  const suspects = limits.tolerated.filter((use) =>
    use.isProbe
      ? failures.some((failure) => isCausedBy(failure, use))
      : violations.some((violation) => !isEstablishedBefore(violation, use, history)),
  );
  const position = suspects[0] ?? limits.rejectedAt;
  if (position === null) return null;
  const unsupported = [
    ...suspects.slice(0, 1).map(({ node, feature, message }) => ({ node, feature, message })),
    ...limits.unsupported,
  ];
  const isKept = (property: PropertyResult): boolean =>
    violations.includes(property) &&
    // done-once is checked at the end, but only from requests that preceded the stop.
    ((property.name === DONE_ONCE && suspects.length === 0) ||
      isEstablishedBefore(property, position, history));
  return {
    properties: [
      createLimitProperty(unsupported, position.event),
      ...properties.map((property) => (isKept(property) ? property : withdraw(property))),
    ],
    failures: failures.filter(({ event }) => event < position.event),
    unsupported,
    notes: limits.notes.filter((note) => unsupported.every((use) => use.message !== note.message)),
  };
}

export function createLimitProperty(
  unsupported: readonly UnsupportedFeature[],
  event: number | null,
): PropertyResult {
  return propertyOf(FULLY_SIMULATED, {
    verdict: 'inconclusive',
    sentence: unsupported.map(({ message }) => message).join(' '),
    because: ['This is a limit of splitbrain, not a bug in the code under test.'],
    nodes: [...new Set(unsupported.map(({ node }) => node))],
    event,
    procedure: 'simulator limit',
  });
}

function withdraw({ name, declared }: PropertyResult): PropertyResult {
  const sentence = 'not checked: the run used a feature that is not simulated.';
  return propertyOf(name, { verdict: 'inconclusive', sentence, procedure: 'none' }, declared);
}

function isEstablishedBefore(
  { name, event, operations }: PropertyResult,
  limit: RunPosition,
  history: History,
): boolean {
  if (event !== null) return event < limit.event;
  if (!isConsistencyLevel(name) || operations.length === 0) return false;
  return operations.every((index) => {
    const { status, invokeTimeUs, completeTimeUs } = history.operation(index);
    return (status === 'ok' || status === 'fail' ? completeTimeUs : invokeTimeUs) < limit.timeUs;
  });
}

/** Applications often wrap an error, as a `cause` or by quoting its message. */
function isCausedBy(failure: NodeFailure, { error }: ToleratedUse): boolean {
  let thrown: unknown = failure.error;
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && thrown != null; depth += 1) {
    const { message, cause } = thrown as Partial<Error>;
    if (typeof message === 'string' && message.includes(error.message)) return true;
    thrown = cause;
  }
  return false;
}
