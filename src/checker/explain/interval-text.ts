import type { History, Operation } from '../../history/history.ts';

const US_PER_SECOND = 1e6;

/** Formats an operation's interval as line numbers, recorded times or event numbers. */
export function formatInterval(history: History, op: Operation): string {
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
