import { formatOperationTable, type History, type Operation } from '../../history/index.ts';
import { visible } from '../../util/index.ts';

const US_PER_SECOND = 1e6;

/** Returns a client's name. A numeric process is shown as `c1`. */
export function formatClient(op: Pick<Operation, 'process'>): string {
  return /^\d+$/.test(String(op.process)) ? `c${op.process}` : visible(String(op.process));
}

/** Formats operations of a history as table rows with the client, request, interval and outcome. */
export function formatOperations(history: History, indices: readonly number[]): string[] {
  const operations = indices.map((index) => history.operation(index));
  return formatOperationTable(operations, formatClient, (op) => formatInterval(history, op));
}

/** Formats an operation's interval as line numbers, recorded times or event numbers. */
function formatInterval(history: History, op: Operation): string {
  if (op.line > 0 && sharesLines(history)) {
    const prefix = isOneLine(history) ? '' : `line ${op.line}: `;
    const { writtenTimes } = history.columns;
    if (writtenTimes !== undefined) {
      const [from, to] = [writtenTimes[2 * op.index], writtenTimes[2 * op.index + 1]];
      return `${prefix}${String(from)} - ${op.complete === Infinity ? '...' : String(to)}`;
    }
    const end = op.complete === Infinity ? '...' : `event ${op.complete}`;
    return `${prefix}event ${op.invoke} - ${end}`;
  }
  const begin = formatEventTime(op.invokeTimeUs, op.line, op.invoke);
  const end =
    op.complete === Infinity
      ? '...'
      : formatEventTime(op.completeTimeUs, op.completeLine, op.complete);
  return `${begin} - ${end}`;
}

/**
 * Whether any operation starts and ends on the same line, in which case line numbers do not show
 * the order.
 */
function sharesLines({ columns: { invokeLine, completeLine } }: History): boolean {
  return invokeLine.some((line, index) => line > 0 && line === completeLine[index]);
}

function isOneLine({ columns: { invokeLine } }: History): boolean {
  return invokeLine.every((line) => line === invokeLine[0]);
}

function formatEventTime(timeUs: number, line: number, position: number): string {
  if (line > 0) return `line ${line}`;
  if (!Number.isNaN(timeUs)) return `${timeUs / US_PER_SECOND} s`;
  return `event ${position}`;
}
