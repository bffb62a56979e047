import {
  getRunEnvironment,
  runScenario,
  type RunOrigin,
  type RunResult,
  countRoutes,
} from '../../scenario/index.ts';
import { isCoveredBy, toSavedViolation, type SavedViolation } from '../campaign/identity.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { listFailures, listViolations, type Failure } from '../campaign/signature.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { fromSnapshot, toSnapshot } from '../documents/snapshot.ts';
import { ScenarioError } from '../../util/index.ts';
import { CORPUS_FORMAT } from '../../upgrade/index.ts';
import type { Expectation, Expected } from './entry.ts';
import { pickSystemSettings } from './settings.ts';

export interface RecordOptions extends Partial<RunOrigin> {
  /** Selects the violations that other entries stand for. They are stored apart. */
  readonly isKnown?: ((failure: Failure) => boolean) | undefined;
}

/**
 * Runs a scenario and records its violations, with those of the run that it was shrunk from.
 * @throws CampaignError if the run passes.
 */
export function recordExpectation(
  subject: Subject,
  seed: string,
  expected: Expected,
  version: string,
  { source, original, isKnown = () => false }: RecordOptions = {},
): Expectation {
  const saved = { ...subject.document, seed };
  const result = run(subject, saved);
  const isDeclared = listUnexpected(result).length === 0;
  const list = isDeclared ? listViolations : listUnexpected;
  const isOwn = list(result).every(isKnown) ? () => true : (one: Failure) => !isKnown(one);
  const failure = list(result).find(isOwn);
  if (failure === undefined)
    throw new CampaignError(
      `${saved.name} seed ${seed} has no violation. A corpus stores failing runs, so add the run before you fix the bug`,
    );
  const earlier = original && tryRun(subject, fromSnapshot(original, saved));
  // A shrunk file may have been edited to show another bug.
  const isRelated =
    earlier !== undefined && list(earlier).some(({ property }) => property === failure.property);
  const complete = saved.runToEnd === true ? result : run(subject, { ...saved, runToEnd: true });
  const seen = [result, ...(isRelated ? [earlier] : [])].flatMap(list);
  // `--known` runs to the end. It must still report worse harm that follows a broken invariant.
  const isAccepted = ({ property, isSecondary }: Failure): boolean =>
    isSecondary !== true || seen.some((one) => one.property === property);
  const further = expected === 'violated' ? listUnexpected(complete).filter(isAccepted) : [];
  const scenario = source?.scenario ?? saved.name;
  const violations = listDistinct(scenario, [...seen, ...further].filter(isOwn), []);
  const otherViolations = listDistinct(scenario, listUnexpected(complete), violations);
  const environment = getRunEnvironment(result);
  const routes = listCalledRoutes(result);
  return {
    format: CORPUS_FORMAT,
    splitbrain: version,
    seed,
    expected,
    property: failure.property,
    signature: failure.signature,
    hash: result.hash,
    ...(environment && { environment }),
    violations,
    ...(otherViolations.length > 0 && { otherViolations }),
    ...(isDeclared && { isDeclared }),
    ...(failure.assumptions && { brokenAssumptions: failure.assumptions.length }),
    faults: result.faults
      .filter(({ state }) => state !== 'waiting')
      .map(({ id, targets, effect }) => ({ id, targets: [...targets], bit: effect > 0 })),
    operations: result.history.length,
    ...(routes.length > 0 && { routes }),
    ...(source && {
      settings: pickSystemSettings(saved),
      source,
      original: isRelated ? original : toSnapshot(saved),
    }),
  };
}

export function listUnexpected(result: RunResult): Failure[] {
  return listFailures(result).filter(({ violated }) => violated);
}

/** An experiment names its own routes. */
export function listCalledRoutes({ experiment, world }: RunResult): string[] {
  if (experiment !== undefined) return [];
  return [...new Set(countRoutes(world).map(({ route }) => route))];
}

function run(subject: Subject, document: ScenarioDocument): RunResult {
  return runScenario(compileDocument(withDocument(subject, document)), { seed: document.seed! });
}

export function tryRun(subject: Subject, document: ScenarioDocument): RunResult | undefined {
  try {
    return run(subject, document);
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}

function listDistinct(
  scenario: string,
  failures: readonly Failure[],
  listed: readonly SavedViolation[],
): SavedViolation[] {
  const all = failures.map((failure) => toSavedViolation(scenario, failure));
  const causes = all.filter(({ isSecondary }) => isSecondary !== true);
  // A violation that is only a consequence in one run may come first in the other.
  return all
    .filter((one) => causes.includes(one) || !isCoveredBy(one, causes))
    .filter((one, index, kept) => !isCoveredBy(one, [...listed, ...kept.slice(0, index)]));
}
