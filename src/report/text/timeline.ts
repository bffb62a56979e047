import { factText } from '../../util/index.ts';
import { formatQuorumCore, type RunResult } from '../../scenario/index.ts';
import { Kind, type Fault, type FaultBegun, type Trace, type TraceRow } from '../../sim/index.ts';
import { describeFault, describeStartedFault } from './describe-fault.ts';
import { formatCount, getTextWidth, wrapAfterLabel, type Style } from './format.ts';
import { startsProtocolMessage } from './segment-text.ts';
import { describeRow } from './describe-row.ts';

const TIMELINE_KINDS: ReadonlySet<number> = new Set([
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
const MAX_CONSECUTIVE = 24;
const FIRST_AND_LAST = 3;

/**
 * Formats the timeline for `run -v`: faults, marks, crashes and client operations, without routine
 * messages. Long sequences of operations are folded, because a service under load handles
 * thousands.
 */
export function* formatTimeline(
  result: RunResult,
  style: Style,
  maxConsecutive = MAX_CONSECUTIVE,
): Generator<string> {
  const names = [...result.scenario.servers, ...result.scenario.clients];
  const width = getTextWidth(style);
  const healed =
    result.core === null
      ? 'all faults are healed'
      : `healed: ${factText(formatQuorumCore(result.core, result.scenario.servers))}`;
  for (const fault of result.scenario.faults)
    yield* wrapAfterLabel('  planned     ', describeFault(fault), width);
  const folded = findFoldedRows(result.trace, maxConsecutive);
  let [requests, responses] = [0, 0];
  for (let index = 0; index < result.trace.keptRows(); index += 1) {
    const row = result.trace.row(index);
    if (folded.has(index)) {
      if (row.kind === Kind.INVOKE) requests += 1;
      else responses += 1;
      continue;
    }
    if (!isTimelineRow(row)) continue;
    if (requests + responses > 0)
      yield `         ...  ${formatCount(requests, 'more request')} and ${formatCount(responses, 'response')}`;
    [requests, responses] = [0, 0];
    const time = `${(row.timeUs / 1_000_000).toFixed(3)} s`;
    yield* wrapAfterLabel(
      `  ${time.padStart(10)}  `,
      describeTimelineRow(row, names, healed),
      width,
    );
  }
}

/** Returns the indexes of the client operation rows that the timeline only counts. */
export function findFoldedRows(
  trace: Trace,
  maxConsecutive = MAX_CONSECUTIVE,
): ReadonlySet<number> {
  const folded = new Set<number>();
  let inARow: number[] = [];
  const end = (): void => {
    if (inARow.length > maxConsecutive)
      for (const index of inARow.slice(FIRST_AND_LAST, -FIRST_AND_LAST)) folded.add(index);
    inARow = [];
  };
  for (let index = 0; index < trace.keptRows(); index += 1) {
    const row = trace.row(index);
    if (row.kind === Kind.INVOKE || row.kind === Kind.COMPLETE) inARow.push(index);
    else if (isTimelineRow(row)) end();
  }
  end();
  return folded;
}

/** Returns whether a row is notable enough for the timeline. */
export function isTimelineRow(row: TraceRow): boolean {
  return TIMELINE_KINDS.has(row.kind) || isRestart(row) || isHeal(row) || isServiceMessage(row);
}

/** Returns whether a row sends a request or a response of a service. */
function isServiceMessage({ kind, payload }: TraceRow): boolean {
  return kind === Kind.SEND && startsProtocolMessage(payload);
}

function isRestart(row: TraceRow): boolean {
  return row.kind === Kind.START && row.a > 1;
}

function isHeal(row: TraceRow): boolean {
  return row.kind === Kind.CONTROL && row.payload === 'heal';
}

function describeTimelineRow(row: TraceRow, names: readonly string[], healed: string): string {
  if (isHeal(row)) return `--- ${healed} ---`;
  if (row.kind === Kind.FAULT_START)
    return `*** ${describeStartedFault(row.payload as FaultBegun)}`;
  if (row.kind === Kind.FAULT_END) return `*** ${(row.payload as Fault).id} ends`;
  return describeRow(row, names).trim();
}
