// Finds the handler behind a helper such as `query(sql)`, whose own line says nothing.

import type { Call } from '../../sim/index.ts';
import { compareText, getOrCreate } from '../../util/index.ts';

const listLines = ({ site, callers = [] }: Call): string[] =>
  site === null ? [] : [site, ...callers];

/** Lists the lines that send other statements for one caller than for another. */
export function findSharedLines(calls: readonly Call[]): Set<string> {
  const patternsByLine = new Map<string, Map<string, Set<string>>>();
  for (const call of calls) {
    const lines = listLines(call);
    for (const [index, caller] of lines.slice(1).entries()) {
      const byCaller = getOrCreate(
        patternsByLine,
        lines[index]!,
        () => new Map<string, Set<string>>(),
      );
      getOrCreate(byCaller, caller, () => new Set<string>()).add(call.pattern);
    }
  }
  const shared = [...patternsByLine].filter(([, byCaller]) => {
    const uses = [...byCaller.values()].map((patterns) => [...patterns].sort(compareText).join());
    return new Set(uses).size > 1;
  });
  return new Set(shared.map(([line]) => line));
}

/** Returns the innermost line of a call that is not shared. */
export function findOwnLine(call: Call, sharedLines: ReadonlySet<string>): string | null {
  return listLines(call).find((line) => !sharedLines.has(line)) ?? call.site;
}
