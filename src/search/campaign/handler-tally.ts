import { compareText } from '../../util/index.ts';

/** The number of runs in which each handler ran, by file and then by `line:column:kind`. */
export type HandlerCounts = Record<string, Record<string, number>>;

export interface HandlerTally {
  /** Missing unless some run recorded the error handlers of its services. */
  errorHandlers?: HandlerCounts;
}

export interface HandlerRuns {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly kind: string;
  readonly runs: number;
}

export function mergeHandlers(total: HandlerTally, { errorHandlers }: Partial<HandlerTally>): void {
  if (errorHandlers === undefined) return;
  const sums = (total.errorHandlers ??= {});
  for (const [file, counts] of Object.entries(errorHandlers)) {
    const inFile = (sums[file] ??= {});
    for (const [key, runs] of Object.entries(counts)) inFile[key] = (inFile[key] ?? 0) + runs;
  }
}

/** Lists the handlers by file and position. */
export function listHandlers(counts: HandlerCounts): HandlerRuns[] {
  return Object.entries(counts)
    .flatMap(([file, inFile]) =>
      Object.entries(inFile).map(([key, runs]) => {
        const [line, column, kind] = key.split(':') as [string, string, string];
        return { file, line: Number(line), column: Number(column), kind, runs };
      }),
    )
    .sort((a, b) => compareText(a.file, b.file) || a.line - b.line || a.column - b.column);
}
