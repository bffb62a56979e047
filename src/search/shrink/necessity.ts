import type { FaultEntry } from '../../scenario/spec/schema.ts';
import { parseDurationUs, writeDuration } from '../../scenario/spec/units.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { withFaults } from './passes.ts';
import { searchNow, type Search } from './minimize-list.ts';
import { TimeSpent, type Trials } from './trials.ts';

/** Times between which a part of a fault may be moved, everything else as it is, and the failure stays. */
export interface Slack {
  readonly of: 'at' | 'for' | 'after';
  readonly fromUs: number;
  readonly toUs: number;
  /** The nearest tried times at which it does not fail any more; null: none was found. */
  readonly passesBelowUs: number | null;
  readonly passesAboveUs: number | null;
}

/** What one fault of a shrunk schedule contributes. */
export interface FaultNecessity {
  readonly id: string;
  /** Without it this run does not fail. */
  readonly needed: boolean;
  /** Why it is not known whether it is needed: the run without it has another violation, or no verdict. */
  readonly unproven?: 'different' | 'unknown';
  /** Of other seeds, with and without it: how many fail. */
  readonly failWith: number;
  readonly failWithout: number;
  readonly seedsTried: number;
  readonly slack: readonly Slack[];
}

/** Other seeds to ask: their latencies differ, their faults do not. */
const OTHER_SEEDS = 20;
/** Edges are bisected to this. */
const PRECISION_US = 1_000;

/** What is known of each fault so far, and whether that is all there is to know. */
export interface Explained {
  readonly necessity: readonly FaultNecessity[];
  readonly finished: boolean;
}

/**
 * The most telling question first, of every fault: is it needed? Then what other seeds do, and last how far its times may
 * move. When the time ends, what was answered stands.
 */
export function necessityOf(
  document: ScenarioDocument,
  trials: Trials,
  onPart: (necessity: readonly FaultNecessity[]) => void = () => undefined,
): Explained {
  const faults = document.faults ?? [];
  const known: FaultNecessity[] = [];
  const without = faults.map((fault) =>
    withFaults(
      document,
      faults.filter((other) => other !== fault),
    ),
  );
  const change = (index: number, part: Partial<FaultNecessity>): void => {
    known[index] = { ...known[index]!, ...part };
  };
  try {
    for (const [index, { id }] of faults.entries()) {
      const need = checkNeed(without[index]!, trials);
      known.push({ id, ...need, failWith: 0, failWithout: 0, seedsTried: 0, slack: [] });
    }
    onPart([...known]);
    if (faults.length > 0) askOtherSeeds(document, without, trials, change, known);
    onPart([...known]);
    for (const [index, fault] of faults.entries())
      for (const key of ['at', 'after', 'for'] as const) {
        const slack = slackOf(document, fault, key, trials);
        if (slack !== null) change(index, { slack: [...known[index]!.slack, slack] });
      }
    return { necessity: known, finished: true };
  } catch (error) {
    if (!(error instanceof TimeSpent)) throw error;
    return { necessity: known, finished: false };
  }
}

function checkNeed(
  without: ScenarioDocument,
  trials: Trials,
): Pick<FaultNecessity, 'needed' | 'unproven'> {
  const trial = trials.runInTime(without);
  if (trial !== null && trial.failure !== null) return { needed: false };
  const outcome = trials.classify(trial?.result ?? null);
  if (outcome === 'gone') return { needed: true };
  return { needed: false, unproven: outcome === 'unknown' ? outcome : 'different' };
}

/** Seed by seed, so that what is counted when the time ends was counted of all. */
function askOtherSeeds(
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

/** The document with this time of one fault changed. */
export function withFaultTime(
  document: ScenarioDocument,
  id: string,
  key: Slack['of'],
  us: number,
): ScenarioDocument {
  return withFaults(
    document,
    (document.faults ?? []).map((fault) =>
      fault.id === id ? { ...fault, [key]: writeDuration(us) } : fault,
    ),
  );
}

/**
 * Steps away from the present time, doubling, until it does not fail, and bisects the edge. The failure need not be
 * connected: the interval is what was reached without a gap at the tried points.
 */
function slackOf(
  document: ScenarioDocument,
  fault: FaultEntry,
  key: Slack['of'],
  trials: Trials,
): Slack | null {
  const text = fault[key];
  if (text === undefined) return null;
  const nowUs = parseDurationUs(text);
  const endUs = parseDurationUs(document.duration);
  const fails = (us: number): boolean =>
    trials.stillFails(withFaultTime(document, fault.id, key, us));
  return searchNow(slackAround(key, nowUs, endUs), fails);
}

/** Steps away from the present time, both ways; the candidates are times. */
function* slackAround(of: Slack['of'], nowUs: number, endUs: number): Search<number, Slack> {
  const down = yield* edge(nowUs, 0, -1);
  const up = yield* edge(nowUs, of === 'at' ? endUs - 1 : endUs, 1);
  return {
    of,
    fromUs: down.failsUs,
    toUs: up.failsUs,
    passesBelowUs: down.passesUs,
    passesAboveUs: up.passesUs,
  };
}

function* edge(
  startUs: number,
  limitUs: number,
  direction: 1 | -1,
): Search<number, { failsUs: number; passesUs: number | null }> {
  const clamp = (us: number): number =>
    direction === 1 ? Math.min(us, limitUs) : Math.max(us, limitUs);
  let failsUs = startUs;
  let passesUs: number | null = null;
  for (let stepUs = PRECISION_US; failsUs !== limitUs; stepUs *= 2) {
    const us = clamp(failsUs + direction * stepUs);
    if (yield us) failsUs = us;
    else {
      passesUs = us;
      break;
    }
  }
  while (passesUs !== null && Math.abs(passesUs - failsUs) > PRECISION_US) {
    const middleUs = Math.floor((passesUs + failsUs) / 2);
    if (yield middleUs) failsUs = middleUs;
    else passesUs = middleUs;
  }
  return { failsUs, passesUs };
}
