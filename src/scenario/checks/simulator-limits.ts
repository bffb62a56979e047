import { isConsistency } from '../../checker/index.ts';
import type { History } from '../../history/index.ts';
import type { EndedRun } from '../../protocols/index.ts';
import type {
  NodeFailure,
  RunPosition,
  SimulatorLimits,
  UnsupportedFeature,
} from '../../sim/index.ts';
import { createProperty } from './check-result.ts';
import {
  FULLY_SIMULATED,
  NO_HUNG_REQUESTS,
  NO_DUPLICATE_SIDE_EFFECTS,
} from '../model/property-names.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';

type LimitedResult = Pick<RunResult, 'properties' | 'failures' | 'unsupported' | 'notes'>;

const MAX_CAUSE_DEPTH = 10;

/**
 * Withdraws the verdicts that a limit of the simulator may have caused. Only violations that were
 * established before the limit remain. Returns null if the run reached no limit.
 */
export function applyLimits(
  limits: SimulatorLimits,
  run: EndedRun,
  properties: readonly PropertyResult[],
): LimitedResult | null {
  const violations = properties.filter(({ verdict }) => verdict === 'violated');
  const suspect = findSuspect(limits, run, violations);
  const position = suspect ?? limits.rejectedAt;
  if (position === null) return null;
  const unsupported = [...limits.unsupported];
  if (suspect !== undefined)
    unsupported.unshift({ node: suspect.node, feature: suspect.feature, message: suspect.message });
  const isReliable = (property: PropertyResult): boolean =>
    violations.includes(property) &&
    // `no-duplicate-side-effects` is checked at the end, but only on requests that preceded the
    // stop.
    ((property.name === NO_DUPLICATE_SIDE_EFFECTS && suspect === undefined) ||
      isEstablishedBefore(property, position, run.history));
  return {
    properties: [
      createLimitProperty(unsupported, position.event),
      ...properties.map((property) => (isReliable(property) ? property : withdraw(property))),
    ],
    failures: run.failures.filter(({ event }) => event < position.event),
    unsupported,
    notes: limits.notes.filter((note) => unsupported.every((use) => use.message !== note.message)),
  };
}

/** Finds the earliest limit that did not stop the run but makes its result unreliable. */
function findSuspect(
  { tolerated, periods, rejectedAt }: SimulatorLimits,
  { history, failures, faults, virtualUs }: EndedRun,
  violations: readonly PropertyResult[],
): (UnsupportedFeature & RunPosition) | undefined {
  const uses = tolerated.filter(({ probeError, needsFault, ...position }) => {
    if (probeError !== undefined)
      return failures.some((failure) => containsMessage(failure, probeError));
    const followsFault = faults.some(
      ({ startUs }) => startUs !== null && startUs <= position.timeUs,
    );
    if (needsFault === true && !followsFault) return true;
    // After a rejection, the checks at the end of the run fail only because it was cut short.
    return violations.some(
      (violation) =>
        !isEstablishedBefore(violation, position, history) &&
        (rejectedAt === null || isEstablishedBefore(violation, rejectedAt, history)),
    );
  });
  const hangs = violations.some(({ name }) => name === NO_HUNG_REQUESTS);
  const times = [...failures.map(({ timeUs }) => timeUs), ...(hangs ? [virtualUs] : [])];
  const hit = periods.filter(({ timeUs, untilUs }) =>
    times.some((failureUs) => timeUs <= failureUs && failureUs <= untilUs),
  );
  return [...uses, ...hit]
    .filter(({ event }) => event <= (rejectedAt?.event ?? Infinity))
    .sort((a, b) => a.event - b.event)[0];
}

function createLimitProperty(
  unsupported: readonly UnsupportedFeature[],
  event: number | null,
): PropertyResult {
  return createProperty(FULLY_SIMULATED, {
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
  return createProperty(name, { verdict: 'inconclusive', sentence, procedure: 'none' }, declared);
}

function isEstablishedBefore(
  { name, event, operations }: PropertyResult,
  limit: RunPosition,
  history: History,
): boolean {
  if (event !== null) return event < limit.event;
  if (!isConsistency(name) || operations.length === 0) return false;
  return operations.every((index) => {
    const { status, invokeTimeUs, completeTimeUs } = history.operation(index);
    return (status === 'ok' || status === 'fail' ? completeTimeUs : invokeTimeUs) < limit.timeUs;
  });
}

/** Applications often wrap an error, as a `cause` or by quoting its message. */
function containsMessage(failure: NodeFailure, text: string): boolean {
  let thrown: unknown = failure.error;
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && thrown != null; depth += 1) {
    const { message, cause } = thrown as Partial<Error>;
    if (typeof message === 'string' && message.includes(text)) return true;
    thrown = cause;
  }
  return false;
}
