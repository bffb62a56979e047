import { CONSISTENCIES } from '../../checker/consistency/lattice/consistency.ts';
import { LIVENESS } from '../../scenario/checks/property-names.ts';
import { isFailure, type PropertyResult, type RunResult } from '../../scenario/run/run-result.ts';
import { compareText } from '../../util/text/compare.ts';

/** What makes two failures one bug: equal signatures go into one bucket, and shrinking keeps the signature. */
export interface Failure {
  readonly property: string;
  /** `linearizable: stale read [read write]`; `election-safety`; `no-exceptions: TypeError in Raft.append`. */
  readonly signature: string;
  readonly sentence: string;
  /** The event at which it was seen; null for what only the whole run shows. */
  readonly event: number | null;
  /** False: a declared violation did not occur. */
  readonly violated: boolean;
}

/** Every property of the run that is not as declared, the one to blame first: what was seen earliest, causes before effects. */
export function failuresOf(result: RunResult): Failure[] {
  return result.properties
    .filter((property) => isFailure(property))
    .map((property) => ({
      property: property.name,
      signature: signatureOf(result, property),
      sentence: property.sentence,
      event: property.event,
      violated: property.verdict === 'violated',
    }))
    .sort((a, b) => rank(a) - rank(b));
}

/** As {@link failuresOf}, of every violated property, declared or not. */
export function violationsOf(result: RunResult): Failure[] {
  return result.properties
    .filter(({ verdict }) => verdict === 'violated')
    .map((property) => ({
      property: property.name,
      signature: signatureOf(result, property),
      sentence: property.sentence,
      event: property.event,
      violated: true,
    }))
    .sort((a, b) => rank(a) - rank(b));
}

/**
 * As {@link violationsOf}, those first that were not declared: a run fails by them, and a declared violation is only looked
 * into when there is nothing else.
 */
export function failuresFirst(result: RunResult): Failure[] {
  const failures = failuresOf(result).filter(({ violated }) => violated);
  const failed = new Set(failures.map(({ property }) => property));
  return [...failures, ...violationsOf(result).filter(({ property }) => !failed.has(property))];
}

/** Of consistency levels the weakest first: it has the smallest story. */
const LAST: readonly string[] = [...[...CONSISTENCIES].reverse(), LIVENESS];

function rank({ property, event, violated }: Failure): number {
  if (!violated) return Number.MAX_SAFE_INTEGER;
  return event ?? Number.MAX_SAFE_INTEGER - 1 - LAST.length + LAST.indexOf(property);
}

/**
 * Made of the property, the anomaly's kind where it is more than the property's name, and the functions of the operations that
 * show it. Never of a sentence: better words are no other bug.
 */
function signatureOf({ history }: RunResult, property: PropertyResult): string {
  const { name, verdict, operations, anomaly } = property;
  if (verdict !== 'violated') return `${name} (was declared violated)`;
  if (anomaly === undefined || anomaly.kind === name) return name;
  if (operations.length === 0) return `${name}: ${anomaly.kind}`;
  const functions = new Set(operations.map((index) => history.operation(index).f));
  return `${name}: ${anomaly.kind} [${[...functions].sort(compareText).join(' ')}]`;
}
