import { INFO, isClientOrderInRealTime, type History } from '../../../history/index.ts';
import {
  appliesTo,
  CONSISTENCIES,
  dependsOnSessions,
  LEVEL_TABLE,
  type Consistency,
  type HistoryKind,
} from './consistency.ts';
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
export function impliedBy(strong: Consistency, kind?: HistoryKind): readonly Consistency[] {
  const found = new Set([strong]);
  for (const level of found) {
    const { implies, impliesForTransactions = [] } = LEVEL_TABLE[level];
    for (const weaker of implies) found.add(weaker);
    if (kind === 'transactions') for (const weaker of impliesForTransactions) found.add(weaker);
  }
  found.delete(strong);
  return [...found];
}

/**
 * Lists the levels that `strong` implies for this history. For a real-time level, real time must
 * order each client's operations, and no write may take effect after the point of quiescence.
 */
export function listWeakerLevels(
  strong: Consistency,
  { columns }: History,
  kind: HistoryKind,
  quietFrom?: number,
): Consistency[] {
  if (!appliesTo(strong, kind)) return [];
  const keepsSessions =
    LEVEL_TABLE[strong].order !== 'real-time' || isClientOrderInRealTime(columns);
  return impliedBy(strong, kind).filter((level) => {
    if (!appliesTo(level, kind)) return false;
    if (level !== 'quiescent-convergence') return keepsSessions || !dependsOnSessions(level);
    return keepsSessions && (quietFrom === undefined || !columns.status.includes(INFO));
  });
}

export function isUndecided({ verdict }: Pick<ModelVerdict, 'verdict'>): boolean {
  return verdict === 'inconclusive' || verdict === 'not judged';
}

/**
 * Propagates verdicts. If a model passes, so do the weaker ones. If a model is violated, so are the
 * stronger ones, which also adopt its counterexample if that is smaller.
 * @throws LatticeContradiction if two verdicts contradict each other.
 */
export function applyImplications(
  verdicts: ReadonlyMap<Consistency, ModelVerdict>,
  factory: VerdictFactory,
  listWeaker: (level: Consistency) => readonly Consistency[] = impliedBy,
): Map<Consistency, ModelVerdict> {
  const result = new Map(verdicts);
  if (result.size < 2) return result;
  // The closure is transitive, because the caller may not have requested the intermediate models.
  const implications = CONSISTENCIES.filter((strong) => result.has(strong)).flatMap((strong) =>
    listWeaker(strong).map((weak) => [strong, weak] as const),
  );
  for (const [strong, weak] of implications) {
    const stronger = result.get(strong);
    const weaker = result.get(weak);
    if (stronger === undefined || weaker === undefined) continue;
    // The two families explain a violation in their own terms, so one only fills the other's gaps.
    if (!impliedBy(strong).includes(weak) && !isUndecided(stronger) && !isUndecided(weaker))
      continue;
    if (stronger.verdict === 'holds' && weaker.verdict === 'violated')
      throw new LatticeContradiction(stronger, weaker);
    // A sequential order explains operations that a weaker level has no check for.
    const isOpen =
      strong === 'sequential' ? isUndecided(weaker) : weaker.verdict === 'inconclusive';
    if (stronger.verdict === 'holds' && isOpen) result.set(weak, inferPassed(stronger, weaker));
    if (weaker.verdict !== 'violated') continue;
    if (isUndecided(stronger) || hasSmallerCore(weaker, stronger))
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
