import { maskSecrets, measureWidth, truncateToWidth, visible } from '../../util/index.ts';
import { formatDuration } from '../../scenario/index.ts';

/** Number of trace hash digits that text output shows. */
export const SHORT_HASH_DIGITS = 8;

/**
 * The characters and colours for one output stream, chosen from `NO_COLOR` (no-color.org), the TTY
 * status and `--ascii`.
 */
export interface Style {
  readonly color: boolean;
  readonly ascii: boolean;
  /** The terminal width in columns. Without a terminal, each text uses its default width. */
  readonly width?: number;
}

const DEFAULT_WIDTH = 100;
/** Longer lines are hard to read, however wide the terminal is. */
const MAX_WIDTH = 140;
/** Narrower text would wrap every few words. */
const MIN_WIDTH = 40;

/** Returns the terminal width clamped to a readable range, or `fallback` without a terminal. */
export function getTextWidth({ width }: Style, fallback: number = DEFAULT_WIDTH): number {
  return width === undefined ? fallback : Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, width));
}

export const PLAIN: Style = { color: false, ascii: false };

const CODES = { red: 31, green: 32, yellow: 33, dim: 2, bold: 1, cyan: 36 } as const;

/** Colours `text`. Output must remain understandable without colour. */
export function paint(style: Style, color: keyof typeof CODES, text: string): string {
  return style.color ? `\u001b[${CODES[color]}m${text}\u001b[0m` : text;
}

const VERDICT_SIGNS: Readonly<Record<string, readonly [sign: string, ascii: string]>> = {
  holds: ['✓', 'ok'],
  violated: ['✗', 'X'],
  'expected failure': ['◆', 'xfail'],
  inconclusive: ['?', '?'],
  vacuous: ['∅', '0'],
  'not judged': ['–', '-'],
};

export function getVerdictSign(style: Style, verdict: string): string {
  const [sign, ascii] = VERDICT_SIGNS[verdict] ?? ['!', '!'];
  return style.ascii ? ascii : sign;
}

export { formatDuration, visible };

/** Truncates text to at most `width` columns, ending in an ellipsis. */
export function clip(whole: string, width: number, { ascii }: Pick<Style, 'ascii'>): string {
  const text = maskSecrets(whole);
  if (measureWidth(text) <= width) return text;
  const mark = ascii ? '...' : '…';
  return truncateToWidth(text, width - mark.length) + mark;
}

/** Formats a count as `12,345`, regardless of the locale. */
export function formatNumber(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+(?!\d))/g, ',');
}

/** Formats a point in time as `1.250 s`. */
export function formatSeconds(us: number): string {
  return `${(us / 1_000_000).toFixed(3)} s`;
}

/** Formats a count with its noun: `1 row`, `2,000 rows`. */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${formatNumber(count)} ${count === 1 ? one : many}`;
}

/** Packs entries side by side into lines, without breaking an entry. */
export function wrapEntries(entries: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const entry of entries) {
    const longer = lines.length === 0 ? entry : `${lines.at(-1)!}   ${entry}`;
    if (lines.length > 0 && measureWidth(longer) > width) lines.push(entry);
    else lines.splice(-1, 1, longer);
  }
  return lines;
}

/** Wraps text after a label, with a hanging indent as wide as the label. */
export function wrapAfterLabel(label: string, text: string, width: number): string[] {
  const labelWidth = measureWidth(label);
  const [first = '', ...rest] = wrap(text, width - labelWidth, '');
  return [label + first, ...rest.map((line) => ' '.repeat(labelWidth) + line)].map((line) =>
    line.trimEnd(),
  );
}

/** A word, or an option to paste, such as `expectedFailures: ['POST /a']`, with the space before it. */
const WORD = / (?:`\w+: \['[^`]*`)?[^ ]*/g;

/** Breaks text at spaces into lines of at most `width`; continuation lines get `indent`. */
export function wrap(text: string, width: number, indent: string): string[] {
  const lines: string[] = [];
  let line = '';
  for (const spaced of ` ${maskSecrets(text)}`.match(WORD)!) {
    const word = spaced.slice(1);
    // JSON has no spaces, so a value that is longer than a line breaks after its commas.
    const parts =
      /^[[{]/.test(word) && measureWidth(indent + word) > width ? word.split(/(?<=,)/) : [word];
    for (const [index, part] of parts.entries()) {
      const separator = line === '' || index > 0 ? '' : ' ';
      if (line !== '' && measureWidth(line) + separator.length + measureWidth(part) > width) {
        lines.push(line);
        line = indent + part;
      } else line += separator + part;
    }
  }
  lines.push(line);
  return lines;
}

/** Like {@link wrap}, but keeps the first line's margin, and also breaks a word that is too long. */
export function wrapStrictly(text: string, width: number, indent = '  '): string[] {
  return wrapMessage(text, width, indent).flatMap((line) => {
    const parts: string[] = [];
    let rest = line;
    while (measureWidth(rest) > width) {
      parts.push(truncateToWidth(rest, width));
      rest = rest.slice(parts.at(-1)!.length);
    }
    return [...parts, rest];
  });
}

/** Like {@link wrap}, but keeps the line breaks and indentation of a multi-line message. */
export function wrapMessage(text: string, width: number, indent = ''): string[] {
  return text
    .trimEnd()
    .split(/\r?\n/)
    .flatMap((line) => {
      const margin = /^ */.exec(line)![0];
      return wrap(line.slice(margin.length), width - margin.length, indent).map(
        (part) => margin + part,
      );
    });
}
