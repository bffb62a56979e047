import { quorumCoreText } from '../../scenario/compile/quorum-core.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import * as Kind from '../../sim/engine/event-kind.ts';
import type { Trace, TraceRow } from '../../sim/engine/trace.ts';
import type { Fault, FaultBegun } from '../../sim/faults/fault.ts';
import { describeFault, describeFaultBegun } from './describe-fault.ts';
import { counted, textWidth, wrapBeside, type Style } from './format.ts';
import { speaks } from './segment-text.ts';
import { describeRow } from './describe-row.ts';

const STORY_KINDS: ReadonlySet<number> = new Set([
  Kind.MARK,
  Kind.PRINT,
  Kind.CRASH,
  Kind.POWER_LOSS,
  Kind.PAUSE,
  Kind.RESUME,
  Kind.FAULT_START,
  Kind.FAULT_END,
  Kind.INVOKE,
  Kind.COMPLETE,
]);

/** A longer sequence of client operations is folded: only its first and last rows are shown. */
const MOST_IN_A_ROW = 24;
const FIRST_AND_LAST = 3;

/**
 * Formats the timeline for `run -v`: faults, marks, crashes and client operations, without routine
 * messages. Long sequences of operations are folded, because a service under load handles
 * thousands.
 */
export function* story(
  result: RunResult,
  style: Style,
  mostInARow = MOST_IN_A_ROW,
): Generator<string> {
  const names = [...result.scenario.servers, ...result.scenario.clients];
  const width = style.width === undefined ? Infinity : textWidth(style, 0);
  const healed =
    result.core === null
      ? 'all faults are healed'
      : `healed: ${quorumCoreText(result.core, result.scenario.servers)}`;
  for (const fault of result.scenario.faults)
    yield* wrapBeside('  planned     ', describeFault(fault), width);
  const folded = foldedRows(result.trace, mostInARow);
  let [asked, answered] = [0, 0];
  for (let index = 0; index < result.trace.keptRows(); index += 1) {
    const row = result.trace.row(index);
    if (folded.has(index)) {
      if (row.kind === Kind.INVOKE) asked += 1;
      else answered += 1;
      continue;
    }
    if (!belongsToStory(row)) continue;
    if (asked + answered > 0)
      yield `         ...  ${counted(asked, 'more request')} and ${counted(answered, 'response')}`;
    [asked, answered] = [0, 0];
    const time = `${(row.timeUs / 1_000_000).toFixed(3)} s`;
    yield* wrapBeside(`  ${time.padStart(10)}  `, tell(row, names, healed), width);
  }
}

/** Returns the indexes of the client operation rows that the timeline only counts. */
export function foldedRows(trace: Trace, mostInARow = MOST_IN_A_ROW): ReadonlySet<number> {
  const folded = new Set<number>();
  let inARow: number[] = [];
  const end = (): void => {
    if (inARow.length > mostInARow)
      for (const index of inARow.slice(FIRST_AND_LAST, -FIRST_AND_LAST)) folded.add(index);
    inARow = [];
  };
  for (let index = 0; index < trace.keptRows(); index += 1) {
    const row = trace.row(index);
    if (row.kind === Kind.INVOKE || row.kind === Kind.COMPLETE) inARow.push(index);
    else if (belongsToStory(row)) end();
  }
  end();
  return folded;
}

/** Returns whether a row is notable enough for the timeline. */
export function belongsToStory(row: TraceRow): boolean {
  return STORY_KINDS.has(row.kind) || isRestart(row) || isHeal(row) || isSpoken(row);
}

/** Returns whether a row sends a request or a response of a service. */
function isSpoken({ kind, payload }: TraceRow): boolean {
  return kind === Kind.SEND && speaks(payload);
}

function isRestart(row: TraceRow): boolean {
  return row.kind === Kind.START && row.a > 1;
}

function isHeal(row: TraceRow): boolean {
  return row.kind === Kind.CONTROL && row.payload === 'heal';
}

function tell(row: TraceRow, names: readonly string[], healed: string): string {
  if (isHeal(row)) return `--- ${healed} ---`;
  if (row.kind === Kind.FAULT_START) return `*** ${describeFaultBegun(row.payload as FaultBegun)}`;
  if (row.kind === Kind.FAULT_END) return `*** ${(row.payload as Fault).id} ends`;
  return describeRow(row, names).trim();
}
