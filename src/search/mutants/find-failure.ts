import { runScenario } from '../../scenario/index.ts';
import { omit, ScenarioError } from '../../util/index.ts';
import { listViolations, type Failure } from '../campaign/signature.ts';
import {
  compileDocument,
  getRunSubject,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { shrinkProtocol } from '../shrink/shrink-protocol.ts';
import { MAX_RUNS, Trials } from '../shrink/trials.ts';
import { directedDocument } from '../strategies/directed.ts';
import { listAssumptions, type Assumption } from './assumptions.ts';
import { selectBaseScenarios } from './base-scenarios.ts';

interface FoundFailure {
  readonly subject: Subject;
  readonly seed: string;
  readonly failure: Failure;
  /** The assumption that the faults of this run were chosen to break. */
  readonly assumption?: Assumption;
}

/** A failure under tolerated faults says more, so the search starts with these alone. */
const TOLERATED_RUNS = 50;
const RUNS_PER_ASSUMPTION = 10;

/**
 * Runs a scenario with one seed after another, and yields null for each run that passes. The runs
 * take turns: as written, with random faults and requests, and in the setup of its planted bug.
 * Without a planted bug, later runs also break the protocol's assumptions.
 * @param bundled The bundled scenarios, of which some are suited to a search for planted bugs.
 */
export function* findFailure(
  subject: Subject,
  bundled: readonly Subject[],
): Generator<FoundFailure | null, never> {
  const written = omit(subject.document, 'require');
  const { bug } = written;
  const setup = getRunSubject(subject).bugs.find(({ id }) => id === bug)?.setup ?? {};
  const randomized = listRandomized(withDocument(subject, written));
  const assumptions = bug === undefined ? listAssumptions(compileDocument(subject)) : [];
  const generators = [
    () => written,
    ...randomized.map((document) => () => document),
    ...(bug === undefined ? [] : selectBaseScenarios(bundled, getRunSubject(subject).name)).map(
      (base) => (seed: string) => ({
        ...directedDocument(base, setup, seed),
        name: written.name,
        bug,
      }),
    ),
  ];
  for (let run = 0; ; run += 1) {
    const seed = run === 0 ? (written.seed ?? '1') : String(run + 1);
    const candidate = withDocument(subject, generators[run % generators.length]!(seed));
    const failure = findOwnViolation(candidate, seed);
    yield failure === undefined ? null : { subject: candidate, seed, failure };
    if (run < TOLERATED_RUNS || assumptions.length === 0) continue;
    const assumption =
      assumptions[Math.floor((run - TOLERATED_RUNS) / RUNS_PER_ASSUMPTION) % assumptions.length]!;
    const base = (run % 2 === 0 ? randomized[0] : undefined) ?? written;
    const added = assumption.createFaults(seed);
    const faults = [...(base.faults ?? []), ...(added.faults ?? [])];
    const harsher = withDocument(subject, { ...base, ...added, faults });
    if (!isValid(harsher)) continue;
    const broken = findOwnViolation(harsher, seed);
    yield broken === undefined ? null : { subject: harsher, seed, failure: broken, assumption };
  }
}

/** Returns the assumption only if the shrunk failure disappears without the faults that break it. */
export function findBrokenAssumption(
  { subject, seed, assumption }: FoundFailure,
  shrunk: ScenarioDocument,
): string | null {
  if (assumption === undefined) return null;
  const faults = (shrunk.faults ?? []).filter(({ kind }) => !assumption.faultKinds.includes(kind));
  const control = withDocument(subject, { ...shrunk, faults });
  return isValid(control) && findOwnViolation(control, seed) === undefined
    ? assumption.statement
    : null;
}

/** Returns the smallest scenario with the same failure, servers and configuration. */
export function shrinkFoundFailure(
  { subject, seed, failure }: FoundFailure,
  maxMs: number,
): ScenarioDocument {
  const result = runScenario(compileDocument(subject), { seed });
  const limits = { maxRuns: MAX_RUNS, maxMs, explainMs: maxMs };
  const trials = new Trials(subject, seed, { document: subject.document, failure, result }, limits);
  return { ...shrinkProtocol(subject, result, trials, { keepSystem: true }).last.document, seed };
}

/** Replaces the faults with random ones, and a script with a workload of the same operations. */
function listRandomized(subject: Subject): ScenarioDocument[] {
  const { script = [], workload, nemesis = 'default', liveness } = subject.document;
  const mix = Object.fromEntries(script.map((step) => [step.do, 1]));
  const document = {
    // These bounds were chosen for the written faults.
    ...omit(subject.document, 'faults', 'script', 'idle', 'liveness'),
    ...(liveness === 'none' && { liveness }),
    ...(workload === undefined && script.length > 0 && { workload: { mix, keys: 2 } }),
    nemesis,
  };
  return isValid(withDocument(subject, document)) ? [document] : [];
}

/** A system may be too small or too short-lived for random faults. */
function isValid(subject: Subject): boolean {
  try {
    compileDocument(subject);
    return true;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}

/** With a planted bug, a violation counts only if the correct code does not have it too. */
function findOwnViolation(subject: Subject, seed: string): Failure | undefined {
  const list = (document: ScenarioDocument): Failure[] =>
    listViolations(
      runScenario(compileDocument(withDocument(subject, document)), { seed, judgeBug: false }),
    );
  const { document } = subject;
  const violations = list(document);
  const usual =
    violations.length > 0 && document.bug !== undefined ? list(omit(document, 'bug')) : [];
  return violations.find(({ signature }) => usual.every((other) => other.signature !== signature));
}
