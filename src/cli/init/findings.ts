import { wrapAfterLabel } from '../../report/index.ts';
import { formatTable, visible } from '../../util/index.ts';
import type { Findings } from '../../services/project/index.ts';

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
