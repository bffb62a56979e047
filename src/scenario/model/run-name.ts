import type { Scenario } from './scenario.ts';
import type { RunSubject } from './subject.ts';

/** The seed whose baseline a campaign plans its runs from. */
export const PLAN_SEED = '1';

const RUN_NAME = /^(\d+)\.p([1-9]\d*)$/;
const EXPERIMENT_NAME = /^(\d+)\.e([1-9]\d*)$/;
const SMALL_RUN_NAME = /^(\w+)\.([sdn])([1-9]\d*)((?:[-e]\d+)*)$/;
const SMALL_RUN_MODES = ['systematic', 'deep', 'noisy'] as const;

/** The parts of a name such as `1.p12`, which is run 12 of the plan for seed 1. */
export interface RunName {
  readonly seed: string;
  readonly number: number;
}

export function formatRunName({ seed, number }: RunName): string {
  return `${seed}.p${number}`;
}

/** Returns null for an ordinary seed. Without a planner, every string is an ordinary seed. */
export function parseRunName({ planner }: RunSubject, text: string): RunName | null {
  return planner !== undefined ? matchRunName(text) : null;
}

/** Like {@link parseRunName}, for a simulation that is known to have services. */
export function matchRunName(text: string): RunName | null {
  return matchName(RUN_NAME, text);
}

/** Returns a name such as `1.e12`, which is experiment 12 of the plan for seed 1. */
export function formatExperimentName({ seed, number }: RunName): string {
  return `${seed}.e${number}`;
}

/** Returns null for an ordinary seed or a planned run, and for any string without a planner. */
export function parseExperimentName({ planner }: RunSubject, text: string): RunName | null {
  return planner !== undefined ? matchExperimentName(text) : null;
}

/** Like {@link parseExperimentName}, for a simulation that is known to have services. */
export function matchExperimentName(text: string): RunName | null {
  return matchName(EXPERIMENT_NAME, text);
}

/** Returns true if a run with this seed carries out an experiment. */
export function isExperiment({ subject, experiment }: Scenario, seed: string): boolean {
  return experiment !== undefined || parseExperimentName(subject, seed) !== null;
}

function matchName(pattern: RegExp, text: string): RunName | null {
  const match = pattern.exec(text);
  return match === null ? null : { seed: match[1]!, number: Number(match[2]) };
}

/**
 * The parts of a name such as `1.s3-17e2`: small run 3 with seed 1, its fault 17, and ending 2 of
 * that fault. The letter is the first of its mode.
 */
export interface SmallRunName extends RunName {
  /** The other two are samples, which draw their settings from the seed. */
  readonly mode: 'systematic' | 'deep' | 'noisy';
  readonly path: readonly { readonly isEnding: boolean; readonly index: number }[];
}

/** Returns the name of a small run without faults. */
export function formatSmallRunName({ seed, mode, number }: Omit<SmallRunName, 'path'>): string {
  return `${seed}.${mode.charAt(0)}${number}`;
}

/** Returns null for an ordinary seed, and for any string with a planner. */
export function parseSmallRunName({ planner }: RunSubject, text: string): SmallRunName | null {
  const match = planner !== undefined ? null : SMALL_RUN_NAME.exec(text);
  if (match === null) return null;
  const path = (match[4]!.match(/[-e]\d+/g) ?? []).map((part) => ({
    isEnding: part.startsWith('e'),
    index: Number(part.slice(1)),
  }));
  const mode = SMALL_RUN_MODES.find((one) => one.startsWith(match[2]!))!;
  return { seed: match[1]!, mode, number: Number(match[3]), path };
}

/**
 * Returns whether a seed selects a small run of a scenario. The scenario that is generated for such
 * a run has the name as its own seed, and runs as it is written.
 */
export function selectsSmallRun(seed: string | undefined, ownSeed: string | undefined): boolean {
  return seed !== undefined && seed !== ownSeed && SMALL_RUN_NAME.test(seed);
}

/** Returns the seed of the random streams: `1` for `1.p12`, `1.e12` and `1.s3-17`, and otherwise `seed`. */
export function getBaseSeed({ subject }: Scenario, seed: string): string {
  const name =
    parseRunName(subject, seed) ??
    parseExperimentName(subject, seed) ??
    parseSmallRunName(subject, seed);
  return name?.seed ?? seed;
}
