import type { History, Operation } from '../../history/history.ts';

const US_PER_SECOND = 1e6;

/** When it began and ended: lines, times as the file has them, or the numbers of the events. */
export function intervalText(history: History, op: Operation): string {
  if (op.line > 0 && sharesLines(history)) {
    const place = isOneLine(history) ? '' : `line ${op.line}: `;
    const { writtenTimes } = history.columns;
    if (writtenTimes !== undefined) {
      const [from, to] = [writtenTimes[2 * op.index], writtenTimes[2 * op.index + 1]];
      return `${place}${String(from)} - ${op.complete === Infinity ? '...' : String(to)}`;
    }
    const end = op.complete === Infinity ? '...' : `event ${op.complete}`;
    return `${place}event ${op.invoke} - ${end}`;
  }
  const begin = momentText(op.invokeTimeUs, op.line, op.invoke);
  const end =
    op.complete === Infinity ? '...' : momentText(op.completeTimeUs, op.completeLine, op.complete);
  return `${begin} - ${end}`;
}

/** Whether some operation begins and ends on one line of its file: then lines do not tell what came first. */
function sharesLines({ columns: { invokeLine, completeLine } }: History): boolean {
  return invokeLine.some((line, index) => line > 0 && line === completeLine[index]);
}

function isOneLine({ columns: { invokeLine } }: History): boolean {
  return invokeLine.every((line) => line === invokeLine[0]);
}

function momentText(timeUs: number, line: number, position: number): string {
  if (line > 0) return `line ${line}`;
  if (!Number.isNaN(timeUs)) return `${timeUs / US_PER_SECOND} s`;
  return `event ${position}`;
}
