// Says whether the data of a run stayed safe. This informs the reader, and never changes a verdict.

import { isConsistency } from '../../checker/index.ts';
import type { HarmfulTiming, InvariantDefinition } from '../../protocols/index.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import { runScenario } from './run.ts';

export interface DataSafety {
  /** `partly checked` means that only properties weaker than linearizability passed. */
  readonly status: 'safe' | 'partly checked' | 'unsafe' | 'unknown';
  /** The properties that were violated, or else those that passed. */
  readonly properties: readonly PropertyResult[];
  /** The answer comes from continuing the run beyond a violated belief. */
  readonly isContinued: boolean;
}

/** Another run that tries the timing in which a wrong belief harms the data. */
interface UntriedTiming {
  readonly description: string;
  readonly settings: readonly string[];
  /** A seed that is known to hit the timing with these settings, or null if none was found. */
  readonly seed: string | null;
}

const OTHER_SEEDS = ['1', '2', '3', '4', '5', '6'];

const finishedRuns = new WeakMap<RunResult, RunResult>();

/** Repeats a stopped run to its end. The user's own code is not run again: that may be slow. */
export function runToEnd(result: RunResult): RunResult {
  const { scenario, seed, schedule, world } = result;
  if (!world.isStoppedByViolation || !scenario.subject.isBuiltIn) return result;
  if (!finishedRuns.has(result))
    finishedRuns.set(result, runScenario({ ...scenario, runsToEnd: true }, { seed, schedule }));
  return finishedRuns.get(result)!;
}

export function assessData(result: RunResult): DataSafety {
  const finished = isStoppedBeforeData(result) ? runToEnd(result) : result;
  const isContinued = finished !== result;
  const checks = finished.properties.filter(
    ({ name }) => isConsistency(name) || findConcern(result, name) === 'data',
  );
  const violated = checks.filter(({ verdict }) => verdict === 'violated');
  if (violated.length > 0) return { status: 'unsafe', properties: violated, isContinued };
  const properties = checks.filter((one) => one.verdict === 'holds' && one.notJudged === undefined);
  const isOpen =
    properties.length === 0 ||
    checks.some(({ verdict, excused }) => verdict !== 'holds' || excused) ||
    // Unless the protocol tells beliefs from data, any violation may be about the data too.
    (!separatesBeliefs(result) &&
      finished.properties.some(
        ({ name, verdict, excused }) => (verdict === 'violated' || excused) && name !== 'liveness',
      ));
  if (isOpen) return { status: 'unknown', properties: [], isContinued };
  const isStrong = properties.some(({ name }) => name === 'linearizable');
  return { status: isStrong ? 'safe' : 'partly checked', properties, isContinued };
}

/** For a run that stopped at a violated belief. Returns null if it tried the harmful timing. */
export function findUntriedTiming(result: RunResult): UntriedTiming | null {
  const { scenario } = result;
  const finished = isStoppedBeforeData(result) ? runToEnd(result) : result;
  const findTiming = ({ world }: RunResult): HarmfulTiming | null =>
    scenario.subject.findUntriedTiming?.(world.monitor) ?? null;
  const timing = finished === result ? null : findTiming(finished);
  if (timing === null) return null;
  const exposed = { ...scenario, config: { ...(scenario.config as object), ...timing.config } };
  const seed = [...new Set([result.seed, ...OTHER_SEEDS])].find(
    (one) => findTiming(runScenario(exposed, { seed: one, judgeBug: false })) === null,
  );
  return { description: timing.description, settings: timing.settings, seed: seed ?? null };
}

/** Whether a protocol that tells beliefs from data stopped at a violation that is not about the data. */
function isStoppedBeforeData(result: RunResult): boolean {
  const { isStoppedByViolation, obstacle, violations } = result.world;
  return (
    isStoppedByViolation &&
    obstacle === null &&
    separatesBeliefs(result) &&
    violations.length > 0 &&
    violations.every(({ invariant }) => findConcern(result, invariant) !== 'data')
  );
}

function separatesBeliefs({ scenario }: RunResult): boolean {
  return scenario.subject.invariants.some(({ concerns }) => concerns === 'belief');
}

function findConcern({ scenario }: RunResult, property: string): InvariantDefinition['concerns'] {
  return scenario.subject.invariants.find(({ name }) => name === property)?.concerns;
}
