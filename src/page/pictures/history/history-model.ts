import type { OperationData, RunHead } from '../../../report/html/report-data.ts';
import { buildLevelProblem } from '../../model/manual-order.ts';
import { findOrder } from '../../model/orders/find-order.ts';
import { LEVELS, toConsistency, type Level } from '../../model/orders/levels.ts';
import type { LevelVerdict, PrefixVerdicts } from '../../model/orders/prefix-verdicts.ts';
import { addWriters } from '../../model/orders/reads-from.ts';
import { listOperationsAt, MAX_BARS } from './operations.ts';
import type { Cursor } from '../../model/cursor.ts';

export interface HistoryState {
  readonly verdicts: ReadonlyMap<Level, LevelVerdict>;
  readonly weakestViolated: Level | undefined;
  readonly shown: readonly OperationData[];
  /** The number of operations that have started. */
  readonly count: number;
}

const MAX_RECENT = 6;
const MAX_CANDIDATES = 24;

export function readHistoryState(
  head: RunHead,
  checker: PrefixVerdicts,
  cursor: Cursor,
  actors: readonly number[] = [],
  chosen?: Level,
): HistoryState {
  const verdicts = new Map(LEVELS.map((level) => [level, checker.at(level, cursor)]));
  const weakestViolated = LEVELS.findLast((level) => verdicts.get(level)!.verdict === 'violated');
  const operations = listOperationsAt(head.operations, cursor);
  const state = { verdicts, weakestViolated, count: operations.length };
  if (operations.length <= (head.operations.length <= MAX_BARS ? MAX_BARS : MAX_RECENT))
    return { ...state, shown: operations };
  if (weakestViolated === undefined) {
    const open = operations.filter(
      ({ node, completeUs }) => completeUs === null && actors.includes(node),
    );
    const shown = new Set([...selectRecent(head, operations), ...open]);
    return { ...state, shown: [...shown].slice(0, MAX_BARS) };
  }
  // The captions describe the counterexample of the run, which need not be the earliest one.
  const level = chosen && verdicts.get(chosen)!.verdict === 'violated' ? chosen : weakestViolated;
  const reported = findReportedCore(head, level);
  const hasHappened =
    reported.length > 0 &&
    reported.every((index) => (operations[index]?.completeUs ?? null) !== null);
  const core = hasHappened ? reported : verdicts.get(level)!.core;
  return { ...state, shown: addWriters(core, operations).slice(-MAX_BARS) };
}

export function findReportedCore({ properties }: RunHead, level: Level): readonly number[] {
  return properties.find(({ name }) => name === toConsistency(level))?.operations ?? [];
}

/** Selects the latest operations whose results can be explained without the others. */
function selectRecent({ model }: RunHead, operations: readonly OperationData[]): OperationData[] {
  const succeeded = operations
    .filter(({ status }) => status === 'ok')
    .sort((a, b) => b.complete! - a.complete!);
  let shown: OperationData[] = [];
  for (const candidate of succeeded.slice(0, MAX_CANDIDATES)) {
    const wider = addWriters(
      [...shown, candidate].map(({ index }) => index),
      operations,
    );
    if (
      wider.length <= MAX_RECENT &&
      findOrder(buildLevelProblem(wider, model!, 'linearizable')) !== null
    )
      shown = wider;
    if (shown.length === MAX_RECENT) break;
  }
  return shown.length > 0 ? shown : operations.slice(-MAX_RECENT);
}
