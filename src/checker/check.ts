// Overview: The checker decides whether a recorded history satisfies a model. `check()` detects the
// model (recognition/) and dispatches to the linearizability checker (linearizability/), the
// Elle-style transaction checker (transactions/) or a Jepsen-style workload (workloads/).
// `checkAll()` in consistency/lattice/ covers the weaker consistency models. Budgets count work and
// never time, so every verdict is reproducible.

import {
  expectHistory,
  MAPPING_OPTIONS,
  type History,
  type HistoryEvent,
} from '../history/index.ts';
import { omit } from '../util/index.ts';
import { checkModel } from './check-model.ts';
import type { CheckOptions } from './check-options.ts';
import { checkLattice } from './consistency/lattice/check-all.ts';
import {
  isConsistency,
  parseConsistency,
  type Consistency,
} from './consistency/lattice/consistency.ts';
import { toModelVerdict, toVerdict } from './consistency/lattice/convert-verdict.ts';
import { describeMissingInput, markUncheckedInput } from './consistency/lattice/missing-input.ts';
import type { ModelVerdict } from './consistency/lattice/model-verdict.ts';
import { Readings } from './readings/readings.ts';
import { readForModel } from './recognition/own-model.ts';
import { warnOfUnusedInput } from './recognition/unused-input.ts';
import { validateOptionNames, warnOfUnusedOptions } from './validate-options.ts';
import type { Verdict } from './verdict/verdict.ts';
import { scaleBudgets } from './work-budgets.ts';
import { markChecked } from './checked-histories.ts';

const OPTION_NAMES: readonly (keyof CheckOptions)[] = [
  ...(['consistency', 'model', 'initial', 'nilRead', 'casFail'] as const),
  ...(['independent', 'allowNegative', 'budget', 'witness', 'unknownInitial'] as const),
  ...MAPPING_OPTIONS,
];

/** Checks a history against a model. The `check` of `api/verdicts.ts` has the details. */
export function check(
  history: History | readonly HistoryEvent[],
  options: CheckOptions = {},
): Verdict {
  validateOptionNames('check', options, OPTION_NAMES);
  const recorded = markChecked(expectHistory(history, 'check', options));
  const readings = new Readings(readForModel(recorded, options), options);
  const verdict = checkReading(readings.chosen, options);
  const settled = readings.settle(verdict, (other) => checkReading(other, options));
  if ('verdict' in settled) return settled;
  return {
    ...omit(verdict, 'anomaly', 'reasons', 'findings', 'counts'),
    ...settled,
    verdict: 'inconclusive',
    core: [],
    context: [],
    object: undefined,
    certificate: undefined,
    zone: undefined,
  };
}

function checkReading(recorded: History, options: CheckOptions): Verdict {
  const level =
    options.consistency === undefined
      ? undefined
      : parseConsistency(options.consistency, 'consistency');
  if (level !== undefined && level !== 'linearizable') return checkLevel(recorded, level, options);
  const verdict = checkModel(recorded, { ...options, ...(level && { consistency: level }) });
  if (verdict.verdict === 'inconclusive' && isConsistency(verdict.consistency)) {
    const settled = checkLevel(recorded, verdict.consistency, options, toModelVerdict(verdict));
    if (settled.verdict === 'violated') return settled;
  }
  const described = warnOfUnusedInput(
    requireInput(recorded, verdict, options),
    recorded,
    typeof options.model === 'object',
  );
  return warnOfUnusedOptions(described, verdict.model, options);
}

function checkLevel(
  history: History,
  level: Consistency,
  options: CheckOptions,
  known?: ModelVerdict,
): Verdict {
  const configurations = options.budget?.configurations;
  const query = {
    ...omit(options, 'consistency', 'budget'),
    ...(configurations !== undefined && scaleBudgets(configurations)),
    only: [level],
  };
  const checked = checkLattice(history, query, known).verdicts[0]!;
  const order = options.witness === true ? checked.order : undefined;
  return { ...toVerdict(checked), certificate: order && { kind: 'order', orders: [order] } };
}

function requireInput(history: History, verdict: Verdict, options: CheckOptions): Verdict {
  const missing =
    verdict.verdict === 'holds'
      ? describeMissingInput(markUncheckedInput(history, options), verdict.consistency)
      : undefined;
  if (missing === undefined) return verdict;
  const summary = `${verdict.consistency} is inconclusive: ${missing}`;
  return {
    ...verdict,
    verdict: 'inconclusive',
    summary,
    explanation: summary,
    certificate: undefined,
  };
}
