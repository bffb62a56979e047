import {
  formatPlanRunName,
  listExperimentChecks,
  listRequiredExperimentChecks,
  type Experiment,
} from '../../scenario/index.ts';
import { isAutoProfile } from '../../sim/index.ts';
import { hasExperimentPlan } from './experiments.ts';
import type { Strategy } from './strategy.ts';

/** The default. Random seeds take turns with the plans that the scenario has. */
export const AUTO: Strategy = {
  resolve({ subjects, seeds, swarm }) {
    const hasPlan = subjects.some(
      ({ document }) =>
        isAutoProfile(document.nemesis) || listExperimentChecks(document).length > 0,
    );
    return hasPlan && seeds.isNumbered === true && !swarm ? 'auto' : 'random';
  },
  nameRun(plans, number) {
    const scenario = plans.getScenario(number);
    const isPlanned = scenario.experiment === undefined && scenario.nemesis?.isAuto === true;
    const countPlannedRuns = (): number => (isPlanned ? plans.getPlan().runCount : 0);
    const lengths = measureExperimentPlan(
      hasExperimentPlan(scenario) ? plans.listExperiments() : [],
    );
    return plans.startsWithSeed !== true &&
      listRequiredExperimentChecks(plans.subject.document).length > 0
      ? nameRunExperimentsFirst(lengths, countPlannedRuns, number)
      : nameRun({ ...lengths, plannedRuns: countPlannedRuns() }, number);
  },
  mixesPlans: true,
  runsExperiments: true,
  smallRuns: 'samples',
};

/** The first experiment of the second check follows seed 1 and `1.e1`. */
const SECOND_CHECK_INDEX = 2n;

/** The lengths of the plans that a campaign includes. A plan that it leaves out has the length 0. */
export interface PlanLengths {
  readonly plannedRuns: number;
  readonly experiments: number;
  /** The number of the first experiment of the second check, if the plan has two checks. */
  readonly secondCheckAt?: number | undefined;
}

/** Returns what {@link nameRun} needs to know about a plan of experiments. */
export function measureExperimentPlan(
  plan: readonly Experiment[],
): Omit<PlanLengths, 'plannedRuns'> {
  const index = plan.findIndex(({ check }) => check !== plan[0]!.check);
  return { experiments: plan.length, secondCheckAt: index < 0 ? undefined : index + 1 };
}

/**
 * Returns the name of a campaign's run. Seeds and plans take turns (1, 1.e1, 1.p1, 2, 1.e2, ...),
 * and a plan that has ended loses its turn. The first
 * round has an experiment of each check, so that a short campaign exercises both.
 */
export function nameRun(lengths: PlanLengths, seed: string): string {
  if (!/^[1-9]\d*$/.test(seed)) return seed;
  const { plannedRuns, experiments, secondCheckAt } = lengths;
  const planned: NamedPlan = {
    length: BigInt(plannedRuns),
    name: (number) => formatPlanRunName('planned', number),
  };
  const all: NamedPlan = {
    length: BigInt(experiments),
    name: (number) => formatPlanRunName('experiment', number),
  };
  const index = BigInt(seed) - 1n;
  if (secondCheckAt === undefined) return takeTurns([all, planned], index);
  if (index === SECOND_CHECK_INDEX) return all.name(secondCheckAt);
  const others: NamedPlan = {
    length: all.length - 1n,
    name: (number) => all.name(number + Number(number >= secondCheckAt)),
  };
  return takeTurns([others, planned], index > SECOND_CHECK_INDEX ? index - 1n : index);
}

/**
 * Like {@link nameRun}, but the first experiment of each check precedes seed 1. It is
 * short and needs no baseline, so the first verdict does not wait for the systematic plan.
 */
export function nameRunExperimentsFirst(
  lengths: Omit<PlanLengths, 'plannedRuns'>,
  countPlannedRuns: () => number,
  seed: string,
): string {
  const leading = [...(lengths.experiments > 0 ? [1] : []), lengths.secondCheckAt ?? []].flat();
  const number = leading.find((_, index) => seed === String(index + 1));
  if (number !== undefined) return formatPlanRunName('experiment', number);
  const turn = seed === String(leading.length + 1) ? '1' : seed;
  return nameRun({ ...lengths, plannedRuns: countPlannedRuns() }, turn);
}

interface NamedPlan {
  readonly length: bigint;
  name(number: number): string;
}

/** Returns the name of the run at a position from 0, if seeds and plans take turns. */
function takeTurns(all: readonly NamedPlan[], position: bigint): string {
  let plans = all;
  let index = position;
  let pastRounds = 0n;
  for (;;) {
    plans = plans.filter(({ length }) => length > pastRounds);
    if (plans.length === 0) return String(pastRounds + index + 1n);
    const turns = BigInt(plans.length + 1);
    const lastRound = BigInt(Math.min(...plans.map(({ length }) => Number(length))));
    const round = pastRounds + index / turns + 1n;
    if (round <= lastRound) {
      const plan = plans[Number(index % turns) - 1];
      return plan?.name(Number(round)) ?? String(round);
    }
    index -= (lastRound - pastRounds) * turns;
    pastRounds = lastRound;
  }
}
