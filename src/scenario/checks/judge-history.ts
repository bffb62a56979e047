import type { Consistency } from '../../checker/consistency/lattice/consistency.ts';
import type { Model } from '../../checker/models/model.ts';
import { READS } from '../../checker/recognition/independent-keys.ts';
import type { History } from '../../history/history.ts';
import { modelOf } from '../../protocols/kit/protocol.ts';
import { askersOf, namedByClient } from '../run/client-names.ts';
import { askedLevels, judgeLevels, promisedLevels } from '../compile/consistency-levels.ts';
import { createUncheckedNote, judgeWithInferredModel } from './infer-model.ts';
import {
  excused,
  isUntested,
  skip,
  unanswered,
  type Findings,
  type Judgement,
} from './judgement.ts';
import { LINEARIZABLE } from './property-names.ts';
import { isShipped } from '../registry.ts';
import type { Scenario } from '../scenario.ts';
import { mayBeAimedAt } from './services/service-coverage.ts';
import type { World } from '../run/world.ts';

/** The kind of the checker's notes, such as that a history contains no read. */
export const UNTESTED_HISTORY = 'untested-history';

/**
 * Checks the history at each promised or declared level. The weakest comes first: its
 * counterexample is the smallest.
 */
export function judgeHistory(world: World, history: History): Findings {
  const { scenario } = world;
  const model = modelOf(scenario.protocol);
  const levels = askedLevels(scenario);
  const fallback = model === null ? scenario.protocol.withoutModel?.(world.monitor) : undefined;
  const { limits } = world.simulation;
  if (fallback === 'note' && history.length > 0)
    limits.note(createUncheckedNote(history, 'none is set'));
  const isChecked = model !== null || (fallback === 'infer' && history.length > 0);
  // Without clients or without a model, only the levels that the scenario declares are reported.
  if ((world.drivers.length === 0 && history.length === 0) || !isChecked)
    return levels.map((level) => [level, null]);
  const unpromised: Findings = levels.includes(LINEARIZABLE)
    ? []
    : [[LINEARIZABLE, notPromised(scenario)]];
  const nothing = unanswered(history);
  if (nothing !== null) return [...levels.map((level) => [level, nothing] as const), ...unpromised];
  const named = namedByClient(history, askersOf(scenario));
  const judgeWith = (chosen: string | Model): Map<Consistency, Judgement> =>
    judgeLevels(named, { model: chosen, levels, quietAfter: world.quietAfter });
  const verdicts =
    model === null ? judgeWithInferredModel(history, levels, judgeWith, limits) : judgeWith(model);
  const findings = levels.map((level) => {
    const judgement = allowExpectedFailure(world, verdicts.get(level)!);
    for (const message of judgement.notes ?? []) limits.note({ kind: UNTESTED_HISTORY, message });
    // Any order explains a history of writes alone, so a declared level holds.
    if (isUntested(judgement) && scenario.declared[level] !== undefined)
      return [level, { verdict: 'holds', procedure: 'no answer that could be wrong' }] as const;
    if (judgement.verdict !== 'violated') return [level, judgement] as const;
    if (world.excuses.cover(level)) return [level, excused(world, level)] as const;
    const event = level === LINEARIZABLE ? world.historyViolationEvent : null;
    return [level, { ...judgement, event }] as const;
  });
  return [...findings.reverse(), ...unpromised];
}

/**
 * Skips the check, instead of reporting a coverage gap, if all reads or all writes failed for a
 * known reason: a script or a built-in protocol may demonstrate exactly that, or the run has found
 * the cause.
 */
function allowExpectedFailure(world: World, judgement: Judgement): Judgement {
  const { failure } = judgement;
  if (failure === undefined) return judgement;
  const { script, protocol } = world.scenario;
  const isExpected =
    script.length > 0 ||
    isShipped(protocol) ||
    world.required.tellsWhatHappens ||
    world.endedAtViolation ||
    world.simulation.failures.length > 0 ||
    (failure.cause === 'writes-failed' && areWritesInterrupted(world));
  return isExpected ? skip(failure.reason) : judgement;
}

function areWritesInterrupted(world: World): boolean {
  const writes = [...world.operations].flatMap(([f, count]) => (READS.includes(f) ? [] : [count]));
  const unknown = writes.reduce((sum, { info }) => sum + info, 0);
  return unknown > 0 && writes.every(({ fail }) => fail === 0) && mayBeAimedAt(world, unknown);
}

function notPromised(scenario: Scenario): Judgement {
  const promised = promisedLevels(scenario).join(', ');
  return {
    verdict: 'holds',
    notJudged: `this configuration guarantees ${promised === '' ? 'no consistency level' : `only ${promised}`}`,
    procedure: 'not asked',
  };
}
