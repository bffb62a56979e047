import { INFO, type History } from '../../../history/index.ts';
import { isProgramOrderInRealTime } from '../program-order.ts';
import { CONSISTENCIES, IMPLICATIONS, type Consistency } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';
import type { VerdictFactory } from './verdict-factory.ts';

/**
 * Thrown when two verdicts contradict each other. This is always a bug in the checker, whatever the
 * history.
 */
export class LatticeContradiction extends Error {
  constructor(stronger: ModelVerdict, weaker: ModelVerdict) {
    super(
      `internal error: ${stronger.consistency} passed (checked by ${stronger.procedure}) but ${weaker.consistency}, which it ` +
        `implies, is violated (checked by ${weaker.procedure}: ${weaker.summary}). Please report this bug and attach the history.`,
    );
    this.name = 'LatticeContradiction';
  }
}

/** Returns every consistency model that `strong` implies, directly or transitively. */
export function impliedBy(strong: Consistency): readonly Consistency[] {
  const found = new Set([strong]);
  for (const one of found)
    for (const [stronger, weaker] of IMPLICATIONS) if (stronger === one) found.add(weaker);
  found.delete(strong);
  return [...found];
}

/**
 * Whether linearizability implies a weaker level for this history. Real time must order each
 * client's operations, and no write may take effect after the caller's point of quiescence.
 */
export function followsFromLinearizable(
  history: History,
  level: Consistency,
  quietFrom: number | undefined,
): boolean {
  const mayChangeLate =
    level === 'quiescent-convergence' &&
    quietFrom !== undefined &&
    history.columns.status.includes(INFO);
  return !mayChangeLate && isProgramOrderInRealTime(history);
}

/**
 * Propagates verdicts. If a model passes, so do the weaker ones. If a model is violated, so are the
 * stronger ones, which also adopt its counterexample if that is smaller.
 * @throws LatticeContradiction if two verdicts contradict each other.
 */
export function applyImplications(
  verdicts: ReadonlyMap<Consistency, ModelVerdict>,
  factory: VerdictFactory,
  isBelowLinearizable: (level: Consistency) => boolean = () => true,
): Map<Consistency, ModelVerdict> {
  const result = new Map(verdicts);
  // The closure is transitive, because the caller may not have requested the intermediate models.
  const implications = CONSISTENCIES.filter((strong) => result.has(strong)).flatMap((strong) =>
    impliedBy(strong).map((weak) => [strong, weak] as const),
  );
  for (const [strong, weak] of implications) {
    const stronger = result.get(strong);
    const weaker = result.get(weak);
    if (stronger === undefined || weaker === undefined) continue;
    if (strong === 'linearizable' && !isBelowLinearizable(weak)) continue;
    if (stronger.verdict === 'holds' && weaker.verdict === 'violated')
      throw new LatticeContradiction(stronger, weaker);
    if (stronger.verdict === 'holds' && weaker.verdict === 'inconclusive')
      result.set(weak, inferPassed(stronger, weaker));
    if (weaker.verdict !== 'violated') continue;
    if (stronger.verdict === 'inconclusive' || hasSmallerCore(weaker, stronger))
      result.set(strong, inferViolated(stronger, weaker, factory));
  }
  return result;
}

function inferPassed(stronger: ModelVerdict, weaker: ModelVerdict): ModelVerdict {
  const summary = `${weaker.consistency} passed, because ${stronger.consistency} passed and implies it.`;
  return {
    ...weaker,
    verdict: 'holds',
    procedure: `implication from ${stronger.consistency} (${stronger.procedure})`,
    summary,
    explanation: summary,
    reason: undefined,
  };
}

/**
 * Whether the weaker model has the smaller counterexample. It also refutes the stronger model and
 * is easier to read.
 */
function hasSmallerCore(weaker: ModelVerdict, stronger: ModelVerdict): boolean {
  if (stronger.verdict !== 'violated' || stronger.consistency === 'linearizable') return false;
  if (weaker.core.length === 0) return false;
  return stronger.core.length === 0 || weaker.core.length < stronger.core.length;
}

function inferViolated(
  stronger: ModelVerdict,
  weaker: ModelVerdict,
  factory: VerdictFactory,
): ModelVerdict {
  const procedure =
    stronger.verdict === 'violated'
      ? stronger.procedure
      : `implication from the violation of ${weaker.consistency} (${weaker.procedure})`;
  const core = { operations: weaker.core, minimal: weaker.coreIsMinimal };
  return {
    ...factory.violated(stronger.consistency, procedure, core, weaker.anomaly!, weaker.reasons),
    anomalies: weaker.anomalies,
  };
}
