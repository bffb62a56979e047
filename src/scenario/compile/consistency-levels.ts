import { check } from '../../checker/check.ts';
import { checkAll } from '../../checker/consistency/lattice/check-all.ts';
import {
  CONSISTENCIES,
  isConsistencyLevel,
  type Consistency,
} from '../../checker/consistency/lattice/consistency.ts';
import { impliedBy } from '../../checker/consistency/lattice/implications.ts';
import type { ModelVerdict } from '../../checker/consistency/lattice/model-verdict.ts';
import type { Model } from '../../checker/models/model.ts';
import type { History } from '../../history/history.ts';
import { tell } from '../../checker/verdict/fact.ts';
import { judgementOf, untested, WHOSE_BUDGET, type Judgement } from '../checks/judgement.ts';
import { LINEARIZABLE } from '../checks/property-names.ts';
import type { Scenario } from '../scenario.ts';

/** Reads show convergence only from some moment on, not wherever in the run they are. */
export const CONVERGENCE = 'quiescent-convergence';

/** A campaign judges many runs: one that takes longer is left to `splitbrain check`, which has more patience. */
const RUN_BUDGET = { saturationWork: 5_000_000, searchStates: 5_000, pairingWork: 50_000 };

/** What a linearizable history is by definition. Whether reads show convergence has to be looked at all the same. */
const FOLLOWING: ReadonlySet<Consistency> = new Set(
  impliedBy(LINEARIZABLE).filter((level) => level !== CONVERGENCE),
);

/** What clients of this scenario's configuration are promised. */
export function promisedLevels({ protocol, config }: Scenario): readonly Consistency[] {
  return protocol.promises?.(config) ?? [LINEARIZABLE];
}

/** What a run is judged by: what the protocol promises and what the scenario declares, strongest first. */
export function askedLevels(scenario: Scenario): readonly Consistency[] {
  const asked = new Set<string>([
    ...promisedLevels(scenario),
    ...Object.keys(scenario.declared).filter((name) => isConsistencyLevel(name)),
  ]);
  return CONSISTENCIES.filter((level) => asked.has(level));
}

export interface LevelsQuestion {
  readonly model: string | Model;
  readonly levels: readonly Consistency[];
  /** Events of the history before the reads that must have converged; null: there are no such reads. */
  readonly quietAfter: number | null;
}

/** Judges a history as `splitbrain check --consistency` does. What follows from linearizability is not judged again. */
export function judgeLevels(
  history: History,
  { model, levels, quietAfter }: LevelsQuestion,
): Map<Consistency, Judgement> {
  const found = new Map<Consistency, Judgement>();
  if (levels.includes(LINEARIZABLE)) {
    const verdict = judgementOf(check(history, { model }));
    found.set(LINEARIZABLE, verdict);
    if (verdict.verdict === 'holds') {
      const procedure = `implied by ${LINEARIZABLE}`;
      const implied = verdict.notJudged === undefined ? { ...verdict, procedure } : verdict;
      for (const level of levels) if (FOLLOWING.has(level)) found.set(level, implied);
    }
  }
  if (levels.includes(CONVERGENCE) && quietAfter === null)
    found.set(CONVERGENCE, notJudged('it speaks of reads after the heal, and there are none'));
  const left = levels.filter((level) => !found.has(level));
  if (left.length === 0) return found;
  const { verdicts } = checkAll(history, {
    model,
    only: left,
    memoryBudget: RUN_BUDGET,
    ...(quietAfter === null ? {} : { quietFrom: quietAfter - 1 }),
  });
  for (const verdict of verdicts) found.set(verdict.consistency, levelJudgement(verdict));
  return found;
}

function notJudged(reason: string): Judgement {
  return { verdict: 'holds', notJudged: reason, procedure: 'not asked' };
}

function levelJudgement(judged: ModelVerdict): Judgement {
  const { verdict, anomaly, reasons, core, procedure, summary, reason = '' } = judged;
  if (verdict === 'not judged') return notJudged(reason);
  if (anomaly !== undefined)
    return { verdict, ...tell(anomaly, reasons), operations: core, procedure };
  if (verdict === 'holds')
    return untested(judged) ?? { verdict, procedure, notes: judged.notes ?? [] };
  return { verdict, sentence: summary, because: [WHOSE_BUDGET], procedure };
}
