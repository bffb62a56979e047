// Says whether the data of a run stayed safe. This informs the reader, and never changes a verdict.

import { isConsistency } from '../../checker/index.ts';
import type { HarmfulTiming, InvariantDefinition } from '../../protocols/index.ts';
import { SETTINGS_TRIED } from '../model/property-names.ts';
import { hasNoSuccess, isFailure, type PropertyResult, type RunResult } from '../run/run-result.ts';
import { runScenario } from './run.ts';

export interface DataSafety {
  /** `partly checked` means that only properties weaker than linearizability passed. */
  readonly status: 'safe' | 'partly checked' | 'unsafe' | 'unknown';
  /** The properties that were violated, or else those that passed. */
  readonly properties: readonly PropertyResult[];
}

/** Another run that tries the timing in which a wrong belief harms the data. */
interface UntriedTiming {
  readonly description: string;
  readonly settings: readonly string[];
  /** A seed that is known to hit the timing with these settings, or null if none was found. */
  readonly seed: string | null;
}

const OTHER_SEEDS = ['1', '2', '3', '4', '5', '6'];

export function assessData(result: RunResult): DataSafety {
  const checks = result.properties.filter(
    ({ name }) => isConsistency(name) || findConcern(result, name) === 'data',
  );
  const violated = checks.filter(({ verdict }) => verdict === 'violated');
  if (violated.length > 0) return { status: 'unsafe', properties: violated };
  const properties = checks.filter((one) => one.verdict === 'holds' && one.notJudged === undefined);
  const isOpen =
    properties.length === 0 ||
    hasNoSuccess(result) ||
    result.properties.some(({ name }) => name === SETTINGS_TRIED) ||
    checks.some(({ verdict, excused }) => verdict !== 'holds' || excused) ||
    // Unless the protocol tells beliefs from data, any violation may be about the data too.
    (!separatesBeliefs(result) &&
      result.properties.some(
        ({ name, verdict, excused }) => (verdict === 'violated' || excused) && name !== 'liveness',
      ));
  if (isOpen) return { status: 'unknown', properties: [] };
  const isStrong = properties.some(({ name }) => name === 'linearizable');
  return { status: isStrong ? 'safe' : 'partly checked', properties };
}

/** For a run with a violated belief. Returns null if it tried the harmful timing. */
export function findUntriedTiming(result: RunResult): UntriedTiming | null {
  const { scenario } = result;
  const findTiming = ({ world }: RunResult): HarmfulTiming | null =>
    scenario.subject.findUntriedTiming?.(world.monitor) ?? null;
  const timing = findTiming(result);
  if (timing === null) return null;
  const exposed = { ...scenario, config: { ...(scenario.config as object), ...timing.config } };
  const seed = [...new Set([result.seed, ...OTHER_SEEDS])].find(
    (one) => findTiming(runScenario(exposed, { seed: one, judgeBug: false })) === null,
  );
  return { description: timing.description, settings: timing.settings, seed: seed ?? null };
}

/** Whether a client has wrongly believed something, which the scenario does not expect. */
export function hasWrongBelief(result: RunResult): boolean {
  return result.properties.some(
    (one) =>
      one.verdict === 'violated' && isFailure(one) && findConcern(result, one.name) === 'belief',
  );
}

function separatesBeliefs({ scenario }: RunResult): boolean {
  return scenario.subject.invariants.some(({ concerns }) => concerns === 'belief');
}

function findConcern({ scenario }: RunResult, property: string): InvariantDefinition['concerns'] {
  return scenario.subject.invariants.find(({ name }) => name === property)?.concerns;
}
