import { wrapAfterLabel } from '../../report/text/format.ts';
import { formatTable } from '../../util/text/table.ts';
import { visible } from '../../util/text/visible.ts';

/** The report that `init` prints about a project. */
export interface Findings {
  /** Facts, each with the file that states it. */
  readonly found: (readonly [file: string, text: string])[];
  /** Assumptions that the user should check. */
  readonly guessed: string[];
  /** Parts of the project that the simulation leaves out, each with its fix. */
  readonly skipped: string[];
}

const DEFAULT_WIDTH = 100;

export function formatFindings(
  { found, guessed, skipped }: Findings,
  width: number = DEFAULT_WIDTH,
): string[] {
  const formatList = (texts: readonly string[]): string[] =>
    [...new Set(texts)].flatMap((text) =>
      wrapAfterLabel('  - ', visible(text), Math.min(width, DEFAULT_WIDTH)),
    );
  const sections = {
    Found: formatTable(
      found.map((row) => row.map(visible)),
      { indent: 2, gap: 3 },
    ),
    Guessed: formatList(guessed),
    'Not simulated': formatList(skipped),
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [`${title}:`, ...lines, ''],
  );
}
