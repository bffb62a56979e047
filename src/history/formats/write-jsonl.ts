import { canonicalJson } from '../canonical-json.ts';
import { precedesInClient } from '../client-order.ts';
import { assignLanes } from '../lanes.ts';
import { INFO, type History, type Operation } from '../history.ts';

/**
 * The number of fractional digits of a microsecond to write, which exceeds the precision of any
 * clock.
 */
const FRACTION_DIGITS = 6;

/**
 * Formats a history as JSON Lines, in event order. `parseHistory()` returns an equal history for
 * the result.
 */
export function writeJsonl(history: History): string {
  let text = '';
  for (const line of jsonlLines(history)) text += line;
  return text;
}

/**
 * Yields the lines of {@link writeJsonl} one at a time, so that a large history is never held in
 * memory twice.
 */
export function* jsonlLines(history: History): Generator<string, void, undefined> {
  const { columns } = history;
  const lanes = assignLanes(columns);
  const open = columns.processes.map(() => new Set<number>());
  for (const event of listEventsInOrder(history, lanes)) {
    const op = history.operation(event >> 1);
    const restUs = history.columns.timeRestUs?.[event] ?? 0;
    const own = open[columns.process[op.index]!]!;
    const isInvocation = (event & 1) === 0;
    const after = isInvocation
      ? [...own].filter((other) => precedesInClient(columns, other, op.index))
      : [];
    for (const ended of isInvocation ? after : [op.index]) own.delete(ended);
    if (isInvocation) own.add(op.index);
    const extra =
      (lanes[op.index] === 0 && after.length === 0 ? '' : `,"lane":${lanes[op.index]!}`) +
      (after.length === 0 ? '' : `,"after":[${after.map((other) => lanes[other]).join()}]`) +
      (event === 0 && columns.gaps !== undefined ? `,"gaps":${JSON.stringify(columns.gaps)}` : '');
    yield isInvocation
      ? formatLine(op, 'invoke', op.input, formatTime(op.invokeTimeUs, restUs), null, extra)
      : formatLine(
          op,
          op.status,
          op.output,
          formatTime(op.completeTimeUs, restUs),
          op.error,
          extra,
        );
  }
}

/**
 * Lists the events of a history in order, each encoded as `2 * operation`, plus 1 for a completion.
 */
export function listEventsInOrder(
  history: History,
  lanes: Int32Array = assignLanes(history.columns),
): Int32Array {
  const { process, status, invoke, complete, completeLine, completeTimeUs, error } =
    history.columns;
  const events = new Int32Array(2 * history.length);
  const ends = Float64Array.from(complete);
  const nextInvoke = new Map<number, number>();
  let count = 0;
  for (let i = history.length - 1; i >= 0; i--) {
    events[count++] = 2 * i;
    const lane = lanes[i]! * history.columns.processes.length + process[i]!;
    const next = nextInvoke.get(lane);
    nextInvoke.set(lane, invoke[i]!);
    // An `info` event does not bound when the operation took effect, so it is written as late as
    // possible: before the next invocation in its lane, or at the end of the file.
    if (status[i] === INFO && next !== undefined) ends[i] = next - 0.5;
    const ended = completeLine[i]! > 0 || error[i] !== 0 || !Number.isNaN(completeTimeUs[i]!);
    if (status[i] !== INFO || ended || next !== undefined) events[count++] = 2 * i + 1;
  }
  const at = (event: number): number => ((event & 1) === 0 ? invoke : ends)[event >> 1]!;
  return events.subarray(0, count).sort((a, b) => at(a) - at(b) || a - b);
}

function formatLine(
  op: Operation,
  type: string,
  value: unknown,
  time: string,
  error: string | null,
  extra: string,
): string {
  return (
    `{"process":${JSON.stringify(op.process)},"type":"${type}","f":${JSON.stringify(op.f)}` +
    (op.key === undefined ? '' : `,"key":${canonicalJson(op.key)}`) +
    (value === undefined ? '' : `,"value":${canonicalJson(value)}`) +
    (time === '' ? '' : `,"time":${time}`) +
    (op.final === true ? ',"final?":true' : '') +
    (error === null ? '' : `,"error":${JSON.stringify(error)}`) +
    `${extra}}\n`
  );
}

/**
 * Formats a time with full precision, including its rounding error. Returns '' if there is no time.
 */
function formatTime(us: number, restUs: number): string {
  if (Number.isNaN(us)) return '';
  if (restUs === 0) return String(us);
  if (us < 0) return `-${formatTime(-us, -restUs)}`;
  const below = Math.floor(us);
  const part = us - below + restUs;
  const carried = Math.floor(part);
  const digits = (part - carried).toFixed(FRACTION_DIGITS);
  // If the fraction rounds up to 1, its first digit carries into the integer part.
  const whole = BigInt(below) + BigInt(carried) + BigInt(digits[0]!);
  return `${whole}.${digits.slice(2)}`.replace(/\.?0+$/, '');
}
