import { getVerdictLabel, type PropertyResult } from '../../scenario/run/run-result.ts';
import { alignLeft, measureWidest } from '../../util/text/table.ts';
import { getTextWidth, getVerdictSign, wrapAfterLabel, type Style } from './format.ts';
import { displayName } from '../../util/aliases.ts';
import { formatUnchecked, formatVerdict } from './verdict-text.ts';

/**
 * Lists every property with its verdict. On a terminal, those that simply passed are arranged in
 * columns.
 */
export function formatPropertyTable(properties: readonly PropertyResult[], style: Style): string[] {
  const width = style.width === undefined ? Infinity : getTextWidth(style, 0);
  const nameWidth = measureWidest(properties.map(({ name }) => displayName(name)));
  const cells: string[] = [];
  const detailed: string[] = [];
  for (const property of properties) {
    const { name, verdict, declared, sentence, notJudged } = property;
    const status = getVerdictLabel(property);
    const isExpected = declared === 'violated' && verdict === 'violated';
    const sign = getVerdictSign(style, isExpected ? 'expected failure' : status);
    const label = notJudged === undefined ? formatVerdict(verdict) : formatUnchecked(property);
    const head = `    ${sign} ${alignLeft(displayName(name), nameWidth)}  ${label}`;
    const text = notJudged ?? (verdict === 'holds' ? sentence : '');
    const note = declared !== 'violated' ? '' : isExpected ? ' (expected)' : ' (expected to fail)';
    if (style.width === undefined) detailed.push(`${head}${note}${text === '' ? '' : `: ${text}`}`);
    else if (text === '' && status === 'holds') cells.push(head);
    else
      detailed.push(
        ...wrapAfterLabel(`${head}${note}${text === '' ? '' : ': '}`, text, width).map((line) =>
          line.trimEnd(),
        ),
      );
  }
  return [...detailed, ...arrangeInColumns(cells, width)];
}

/** Arranges cells in columns, in row-major order. */
function arrangeInColumns(cells: readonly string[], width: number): string[] {
  const cellWidth = measureWidest(cells);
  const columns = Math.max(1, Math.floor(width / cellWidth));
  const lines: string[] = [];
  for (let at = 0; at < cells.length; at += columns)
    lines.push(
      cells
        .slice(at, at + columns)
        .map((cell) => alignLeft(cell, cellWidth))
        .join('')
        .trimEnd(),
    );
  return lines;
}
