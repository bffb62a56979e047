import { CONSISTENCIES, factText } from '../../checker/index.ts';
import {
  ASSERTION_SITE,
  ALLOWED_BY_SETTINGS,
  BROKEN_ASSUMPTION,
  CHECK_NAMES,
  CLIENT_MOVED,
  isCheckName,
  isFailure,
  isUserInvariant,
  LAST_ERROR,
  RESTART_ADVICE,
  LIVENESS,
  SERVER_STATE,
  STICKY_ADVICE,
  WORKS_WITHOUT_FAULTS,
  type FailurePlace,
  type PropertyResult,
  type RunResult,
} from '../../scenario/index.ts';
import { compareText, maskSecrets } from '../../util/index.ts';

/** A failed property. With its scenario, `property`, `kind` and `place` identify the failure. */
export interface Failure {
  readonly property: string;
  /** How the property was violated, such as `stale read` or `TypeError`. */
  readonly kind: string;
  readonly place: FailurePlace;
  /** Set if it came after the violation of a protocol's invariant, which may have caused it. */
  readonly isSecondary?: true;
  /** See {@link PropertyResult.checked}. */
  readonly checked?: string;
  /** Set for a failed assertion: its lines, such as ` at line 5`, or empty. @internal */
  readonly assertionSite?: string;
  /**
   * For example `linearizable: stale read [read write]`, `election-safety` or
   * `no-exceptions: TypeError in Raft.append`. Secrets are masked, as in the files that store it.
   */
  readonly signature: string;
  readonly sentence: string;
  /** One sentence on each server's state, and on each client's last error or change of server. */
  readonly states?: readonly string[];
  /** One sentence on each assumption of the protocol that the run broke. */
  readonly assumptions?: readonly string[];
  /** The setting that allows it, and the line that would accept it. */
  readonly allowedBy?: readonly string[];
  /** The entries of `acceptedDifferences` that accept the failure of an experiment. */
  readonly acceptance?: readonly string[];
  /** The event at which it was detected, or null if it was detected after the run. */
  readonly event: number | null;
  /** False if the failure is that an expected violation did not occur. */
  readonly violated: boolean;
}

/**
 * Lists the properties that did not end as expected. The earliest comes first, because it is the
 * most likely cause.
 */
export function listFailures(result: RunResult): Failure[] {
  return toFailures(
    result,
    result.properties.filter((property) => isFailure(property)),
  );
}

/** Like {@link listFailures}, but lists every violated property, whether expected or not. */
export function listViolations(result: RunResult): Failure[] {
  return toFailures(
    result,
    result.properties.filter(({ verdict }) => verdict === 'violated'),
  );
}

function toFailures(result: RunResult, properties: RunResult['properties']): Failure[] {
  const firstEvent = findFirstInvariantEvent(result);
  return properties
    .flatMap((property) => [property, ...(property.further ?? [])])
    .map((property): Failure => ({
      property: property.name,
      ...identify(property),
      ...((property.event ?? Infinity) > firstEvent && { isSecondary: true }),
      ...(property.checked !== undefined && { checked: property.checked }),
      ...(property.assertionSite !== undefined && { assertionSite: property.assertionSite }),
      signature: maskSecrets(buildSignature(result, property)),
      sentence: property.sentence,
      ...findContext(property),
      event: property.event,
      violated: property.verdict === 'violated',
    }))
    .sort((a, b) => rank(a) - rank(b));
}

/** Secrets are masked, because a corpus stores the identity. */
function identify({ name, anomaly, identity }: PropertyResult): Pick<Failure, 'kind' | 'place'> {
  const { kind, place } = identity ?? { kind: anomaly?.kind ?? name, place: {} };
  const parts = Object.entries(place).map(([part, value]: [string, string | string[]]) => [
    part,
    typeof value === 'string' ? maskSecrets(value) : value.map((one) => maskSecrets(one)),
  ]);
  return { kind: maskSecrets(kind), place: Object.fromEntries(parts) as FailurePlace };
}

function findFirstInvariantEvent({ world, scenario }: RunResult): number {
  if (scenario.subject.selfDriven) return Infinity;
  const first = world.violations.find(
    ({ invariant }) => scenario.declared[invariant] !== 'violated',
  );
  return first?.event ?? Infinity;
}

function findContext({
  reasons = [],
  evidence,
}: PropertyResult): Pick<Failure, 'states' | 'assumptions' | 'allowedBy' | 'acceptance'> {
  const list = (wanted: string): string[] =>
    reasons.filter(({ kind }) => kind === wanted).map(factText);
  const states = [SERVER_STATE, LAST_ERROR, CLIENT_MOVED, STICKY_ADVICE, RESTART_ADVICE].flatMap(
    list,
  );
  const assumptions = list(BROKEN_ASSUMPTION);
  const allowedBy = list(ALLOWED_BY_SETTINGS);
  const acceptance = evidence?.experiment?.acceptance.map((entry) => maskSecrets(entry));
  return {
    ...(acceptance && { acceptance }),
    ...(states.length > 0 && { states }),
    ...(assumptions.length > 0 && { assumptions }),
    ...(allowedBy.length > 0 && { allowedBy }),
  };
}

/**
 * Like {@link listViolations}, but puts unexpected violations first, because they are the ones that
 * fail the run.
 */
export function listViolationsByPriority(result: RunResult): Failure[] {
  const failures = listFailures(result).filter(({ violated }) => violated);
  const failed = new Set(failures.map(({ property }) => property));
  return [...failures, ...listViolations(result).filter(({ property }) => !failed.has(property))];
}

/** Whether no other failure of the run can have caused it, as for each of the user's `invariants`. */
export function isIndependent(
  { properties }: RunResult,
  { property }: Pick<Failure, 'property'>,
): boolean {
  return (
    property === WORKS_WITHOUT_FAULTS ||
    properties.some((one) => one.name === property && isUserInvariant(one))
  );
}

/** Removes the line from the signature of an assertion, because any edit may move it. */
export function withoutLine(signature: string): string {
  return signature.replace(ASSERTION_SITE, '');
}

/** Whether a stored signature covers this one. One without a line, or callers, covers any. */
export function coversSignature(stored: string, signature: string): boolean {
  return (
    [signature, withoutLine(signature)].includes(stored) ||
    signature.startsWith(`${stored} from line `)
  );
}

/**
 * The order of properties that are checked after the run. The weakest consistency level comes
 * first, because it has the smallest counterexample. The resilience checks never hide another
 * failure.
 */
const END_OF_RUN_ORDER: readonly string[] = [
  ...[...CONSISTENCIES].reverse(),
  LIVENESS,
  ...CHECK_NAMES,
];

function rank({ property, event, violated }: Failure): number {
  if (!violated) return Number.MAX_SAFE_INTEGER;
  return (
    (isCheckName(property) ? null : event) ??
    Number.MAX_SAFE_INTEGER - 1 - END_OF_RUN_ORDER.length + END_OF_RUN_ORDER.indexOf(property)
  );
}

/**
 * Builds a signature from the property, the anomaly's kind and the names of the operations
 * involved. It never uses the message, so rewording one does not create a new bug.
 */
function buildSignature({ history }: RunResult, property: PropertyResult): string {
  const { name, verdict, operations, anomaly } = property;
  if (verdict !== 'violated') return `${name} (was declared violated)`;
  if (anomaly === undefined || anomaly.kind === name) return name;
  if (withoutLine(anomaly.kind) === name) return anomaly.kind;
  if (operations.length === 0) return `${name}: ${anomaly.kind}`;
  const functions = new Set(operations.map((index) => history.operation(index).f));
  return `${name}: ${anomaly.kind} [${[...functions].sort(compareText).join(' ')}]`;
}

export function hasViolation(result: RunResult): boolean {
  return listFailures(result).some(({ violated }) => violated);
}
