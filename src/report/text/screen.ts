// Fits a failure on one screen. A command lists the sections that it could print, and this file
// alone decides how much of each appears without `-v`.

import { measureWidth } from '../../util/index.ts';
import {
  formatCount,
  getTextWidth,
  paint,
  wrapMessage,
  wrapStrictly,
  type Style,
} from './format.ts';

const SCREEN_COLUMNS = 100;
/** A screen has 40 rows. One is for the hint about `-v`, and a command ends with up to two. */
const MAX_ROWS = 37;

/** The rows are handed out in this order. Each section of a role may grow to that many. */
const GRANTS = [
  ['headline', Infinity],
  ['commands', Infinity],
  ['message', 5],
  ['verdicts', 5],
  ['cause', 9],
  // A diagram shows the faults too.
  ['diagram', 26],
  ['witness', 9],
  ['faults', 4],
  ['steps', 18],
  ['evidence', 9],
  ['steps', 24],
  ['faults', 6],
  ['settings', 3],
  ['steps', Infinity],
  ['witness', Infinity],
  ['cause', Infinity],
  ['diagram', Infinity],
  ['faults', Infinity],
  ['message', Infinity],
  ['verdicts', Infinity],
  ['settings', Infinity],
  ['evidence', Infinity],
  ['proof', Infinity],
  ['notes', Infinity],
] as const;

/** Only `-v` shows `details`. */
type Role = (typeof GRANTS)[number][0] | 'details';

export interface Section {
  readonly role: Role;
  /** The section gets this many lines in the end, even if they exceed the screen. */
  readonly minLines?: number;
  /** Returns the most that the section can say in `maxLines`, which may be nothing. */
  readonly format: (maxLines: number) => readonly string[];
}

/** Lines that appear together or not at all. The highest rank gives way first, and then the last item. */
export interface Item {
  readonly lines: readonly string[];
  readonly rank?: number;
}

/** Creates a section that counts what it leaves out. Without an item, it has no heading either. */
export function createSection(
  role: Role,
  entries: readonly (Item | string)[],
  heading: readonly string[] = [],
): Section {
  const items = entries.map((one): Item => (typeof one === 'string' ? { lines: [one] } : one));
  const all = items.flatMap(({ lines }) => lines);
  const format = (maxLines: number): string[] => {
    if (all.length > 0 && heading.length + all.length <= maxLines) return [...heading, ...all];
    let room = maxLines - heading.length - 1;
    const kept = items
      .toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
      .filter(({ lines }) => (room -= lines.length) >= 0);
    const shown = items.flatMap((item) => (kept.includes(item) ? item.lines : []));
    if (shown.length === 0) return [];
    return [
      ...heading,
      ...shown,
      `    (${formatCount(all.length - shown.length, 'line')} left out)`,
    ];
  };
  return { role, format };
}

/** Creates the section that says what broke. */
export function createMessage(text: string, style: Style): Section {
  const width = getTextWidth(style) - 2;
  // A word that is longer than the section could not appear at all. A shorter one may be a path.
  const lines = wrapMessage(text, width).flatMap((line) =>
    measureWidth(line) <= 2 * width ? line : wrapStrictly(line, width),
  );
  const painted = lines.map((line) => paint(style, 'bold', `  ${line}`.trimEnd()));
  return createSection('message', painted, ['']);
}

export function createCommands(lines: readonly string[]): Section {
  return createSection('commands', lines, ['']);
}

export function formatInFull(sections: readonly Section[]): string[] {
  return sections.flatMap(({ format }) => format(Infinity));
}

/**
 * Formats the sections in their order. A narrow terminal gets more rows, so that it shows as much.
 * @param option What the user types to see the rest.
 */
export function formatScreen(
  sections: readonly Section[],
  style: Style,
  isVerbose: boolean,
  option = '-v',
): string[] {
  if (isVerbose) return formatInFull(sections);
  const columns = getTextWidth(style);
  // A line that is only a little too long takes two rows.
  const scale = Math.max(1, SCREEN_COLUMNS / columns) ** 2;
  const shown = sections.map((): readonly string[] => []);
  for (const [role, maxRows] of GRANTS)
    for (const [index, section] of sections.entries()) {
      if (section.role !== role) continue;
      const free = MAX_ROWS * scale - countRows(shown.with(index, []).flat(), columns);
      shown[index] = fit(section, Math.floor(Math.min(maxRows * scale, free)), columns);
    }
  for (const [index, { minLines = 0, format }] of sections.entries())
    if (shown[index]!.length < minLines) shown[index] = format(minLines);
  const cut = sections.filter(
    ({ format }, index) => shown[index]!.length < format(Infinity).length,
  );
  if (cut.length === 0) return shown.flat();
  const lacksSteps = cut.some(({ role }) => role === 'steps' || role === 'diagram');
  const hint = `  ${option} shows more ${lacksSteps ? 'steps and ' : ''}details`;
  return [...shown.flat(), paint(style, 'dim', hint)];
}

function fit({ format }: Section, maxRows: number, columns: number): readonly string[] {
  for (let maxLines = maxRows; maxLines > 0; maxLines -= 1) {
    const lines = format(maxLines);
    if (countRows(lines, columns) <= maxRows) return lines;
  }
  return [];
}

const COLOR_CODE = /\u001b\[\d+m/g;

/** The terminal wraps a line that we do not, such as a command. */
function countRows(lines: readonly string[], columns: number): number {
  return lines
    .map((line) => Math.ceil(measureWidth(line.replaceAll(COLOR_CODE, '')) / columns))
    .reduce((sum, rows) => sum + Math.max(1, rows), 0);
}
