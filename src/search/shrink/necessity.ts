import { parseDurationUs, writeDuration, type FaultEntry } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { withFaults, withLongerDuration } from './passes.ts';
import { runSearch, type Search } from './minimize-list.ts';
import type { RerunOutcome } from './rerun-outcome.ts';
import { BudgetError, type Trials } from './trials.ts';

/** The range over which one of a fault's times can vary while the run still fails. */
export interface Slack {
  readonly of: 'at' | 'for' | 'after';
  readonly fromUs: number;
  readonly toUs: number;
  /** The nearest tested times at which the run passes, or null if none was found. */
  readonly passesBelowUs: number | null;
  readonly passesAboveUs: number | null;
}

/** The contribution of one fault in a shrunk schedule. */
export interface FaultNecessity {
  readonly id: string;
  /** True if the run passes without this fault. */
  readonly needed: boolean;
  /**
   * Set if the run without the fault has a different violation or no verdict, so that nothing is
   * proven.
   */
  readonly unproven?: 'different' | 'unknown';
  /** The number of other seeds that fail with this fault, and without it. */
  readonly failWith: number;
  readonly failWithout: number;
  readonly seedsTried: number;
  readonly slack: readonly Slack[];
}

/** Number of other seeds to try. They have the same faults but other random timeouts. */
const OTHER_SEEDS = 10;
/** The precision of a range's end near the fault's own time. A distant end is less precise. */
const PRECISION_US = 1_000;
const STEP_FACTOR = 8;

/** The findings for each fault, and whether the analysis finished in time. */
export interface NecessityAnalysis {
  readonly necessity: readonly FaultNecessity[];
  readonly finished: boolean;
}

/** Only finds out whether each fault is required. */
export function analyzeNeed(document: ScenarioDocument, trials: Trials): NecessityAnalysis {
  const necessity: FaultNecessity[] = [];
  try {
    for (const { id } of document.faults ?? []) {
      const need = checkNeed(withoutFault(document, id), trials);
      necessity.push({ id, ...need, failWith: 0, failWithout: 0, seedsTried: 0, slack: [] });
    }
    return { necessity, finished: true };
  } catch (error) {
    if (!(error instanceof BudgetError)) throw error;
    return { necessity, finished: false };
  }
}

function withoutFault(document: ScenarioDocument, id: string): ScenarioDocument {
  return withFaults(
    document,
    document.faults!.filter((fault) => fault.id !== id),
  );
}

/**
 * Analyses each fault, most useful result first: whether it is required, how other seeds behave,
 * and how far its times can vary. When the budget is spent, it returns the results so far.
 */
export function analyzeNecessity(
  document: ScenarioDocument,
  trials: Trials,
  onPart: (necessity: readonly FaultNecessity[]) => void = () => undefined,
): NecessityAnalysis {
  const faults = document.faults ?? [];
  const need = analyzeNeed(document, trials);
  if (!need.finished) return need;
  const known = [...need.necessity];
  const without = faults.map(({ id }) => withoutFault(document, id));
  const change = (index: number, part: Partial<FaultNecessity>): void => {
    known[index] = { ...known[index]!, ...part };
  };
  try {
    onPart([...known]);
    if (faults.length > 0) tryOtherSeeds(document, without, trials, change, known);
    onPart([...known]);
    // If more time cures the failure, each range would only reflect the end of the run.
    const longer = withLongerDuration(document);
    const measured = faults.length > 0 && trials.stillFails(longer) ? faults : [];
    for (const [index, fault] of measured.entries()) {
      // If the failure also occurs without the fault, a longer run may fail at any of its times.
      const { needed, unproven, failWithout } = known[index]!;
      if ((!needed && unproven === undefined) || failWithout > 0) continue;
      for (const key of ['at', 'after', 'for'] as const) {
        const slack = measureSlack(longer, fault, key, trials);
        if (slack !== null) change(index, { slack: [...known[index]!.slack, slack] });
      }
    }
    return { necessity: known, finished: true };
  } catch (error) {
    if (!(error instanceof BudgetError)) throw error;
    return { necessity: known, finished: false };
  }
}

/** A fault that only makes the failure happen before the run ends is not required. */
function checkNeed(
  without: ScenarioDocument,
  trials: Trials,
): Pick<FaultNecessity, 'needed' | 'unproven'> {
  const isFixed = trials.variesOnlyFaults;
  const trial = trials.runInTime(isFixed ? without : withLongerDuration(without));
  if (trial?.failure != null || (!isFixed && trials.stillFails(without))) return { needed: false };
  return toNeed(trials.classify(trial?.result ?? null));
}

/** Interprets a run without the fault, in which the failure did not occur. */
export function toNeed(outcome: RerunOutcome): Pick<FaultNecessity, 'needed' | 'unproven'> {
  if (outcome === 'gone') return { needed: true };
  return { needed: false, unproven: outcome === 'unknown' ? outcome : 'different' };
}

/** Iterates by seed, so that all faults have the same number of samples if time runs out. */
function tryOtherSeeds(
  document: ScenarioDocument,
  without: readonly ScenarioDocument[],
  trials: Trials,
  change: (index: number, part: Partial<FaultNecessity>) => void,
  known: readonly FaultNecessity[],
): void {
  for (let tried = 1; tried <= OTHER_SEEDS; tried += 1) {
    const seed = `other-${tried}`;
    const fails = (one: ScenarioDocument): number => (trials.stillFails(one, seed) ? 1 : 0);
    const failsWith = fails(document);
    const failsWithout = without.map(fails);
    for (const [index, { failWith, failWithout }] of known.entries())
      change(index, {
        seedsTried: tried,
        failWith: failWith + failsWith,
        failWithout: failWithout + failsWithout[index]!,
      });
  }
}

/** Returns the document with one time of one fault changed. The end of the run moves back with it. */
export function withFaultTime(
  document: ScenarioDocument,
  id: string,
  key: Slack['of'],
  us: number,
): ScenarioDocument {
  const beforeUs = parseDurationUs(document.faults!.find((fault) => fault.id === id)![key]!);
  const duration = writeDuration(parseDurationUs(document.duration) + Math.max(0, us - beforeUs));
  return withFaults(
    { ...document, duration },
    (document.faults ?? []).map((fault) =>
      fault.id === id ? { ...fault, [key]: writeDuration(us) } : fault,
    ),
  );
}

/**
 * Moves one time of a fault in growing steps until the run passes, and then bisects the boundary.
 * The run failed at every tested point in the returned range, but may pass between them.
 * Returns null if the range says nothing.
 */
function measureSlack(
  document: ScenarioDocument,
  fault: FaultEntry,
  of: Slack['of'],
  trials: Trials,
): Slack | null {
  const text = fault[of];
  // The times of a `message` fault only select its message.
  if (text === undefined || fault.kind === 'message') return null;
  const nowUs = parseDurationUs(text);
  const fails = (us: number): boolean =>
    trials.stillFails(withFaultTime(document, fault.id, of, us));
  const down = runSearch(findBoundary(nowUs, 0, -1), fails);
  const up = runSearch(findBoundary(nowUs, nowUs + parseDurationUs(document.duration), 1), fails);
  if (up.failsUs - down.failsUs < PRECISION_US) return null;
  return {
    of,
    fromUs: down.failsUs,
    toUs: up.failsUs,
    passesBelowUs: down.passesUs,
    passesAboveUs: up.passesUs,
  };
}

function* findBoundary(
  startUs: number,
  limitUs: number,
  direction: 1 | -1,
): Search<number, { failsUs: number; passesUs: number | null }> {
  const clamp = (us: number): number =>
    direction === 1 ? Math.min(us, limitUs) : Math.max(us, limitUs);
  let failsUs = startUs;
  let passesUs: number | null = null;
  for (let stepUs = PRECISION_US; failsUs !== limitUs; stepUs *= STEP_FACTOR) {
    const us = clamp(failsUs + direction * stepUs);
    if (yield us) failsUs = us;
    else {
      passesUs = us;
      break;
    }
  }
  while (
    passesUs !== null &&
    Math.abs(passesUs - failsUs) > Math.max(PRECISION_US, Math.abs(failsUs - startUs) / 16)
  ) {
    const middleUs = Math.floor((passesUs + failsUs) / 2);
    if (yield middleUs) failsUs = middleUs;
    else passesUs = middleUs;
  }
  return { failsUs, passesUs };
}
