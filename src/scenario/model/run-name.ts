import type { Scenario } from './scenario.ts';
import type { RunSubject } from './subject.ts';

/** The seed whose baseline a campaign plans its runs from. */
export const PLAN_SEED = '1';

const RUN_NAME = /^(\d+)\.p([1-9]\d*)$/;
const EXPERIMENT_NAME = /^(\d+)\.e([1-9]\d*)$/;

/** The parts of a name such as `1.p12`, which is run 12 of the plan for seed 1. */
export interface RunName {
  readonly seed: string;
  readonly number: number;
}

export function formatRunName({ seed, number }: RunName): string {
  return `${seed}.p${number}`;
}

/** Returns null for an ordinary seed. Without services, every string is an ordinary seed. */
export function parseRunName({ kind }: RunSubject, text: string): RunName | null {
  return kind === 'services' ? matchRunName(text) : null;
}

/** Like {@link parseRunName}, for a simulation that is known to have services. */
export function matchRunName(text: string): RunName | null {
  return matchName(RUN_NAME, text);
}

/** Returns a name such as `1.e12`, which is experiment 12 of the plan for seed 1. */
export function formatExperimentName({ seed, number }: RunName): string {
  return `${seed}.e${number}`;
}

/** Returns null for an ordinary seed or a planned run, and for any string without services. */
export function parseExperimentName({ kind }: RunSubject, text: string): RunName | null {
  return kind === 'services' ? matchExperimentName(text) : null;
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

/** Returns the seed of the random streams: `1` for `1.p12` and `1.e12`, and otherwise `seed`. */
export function getBaseSeed({ subject }: Scenario, seed: string): string {
  return (parseRunName(subject, seed) ?? parseExperimentName(subject, seed))?.seed ?? seed;
}
