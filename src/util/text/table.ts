// Aligns text in terminal columns. `String.length` and `padEnd` count UTF-16 code units, but a
// Chinese character or an emoji takes two columns and a combining mark takes none. This is not
// string-width, because its `Intl.Segmenter` differs between Node.js releases.
import { eastAsianWidth } from 'get-east-asian-width';

const PRINTABLE_ASCII = /^[ -~]*$/;
/** One character with the marks, skin tones and joined emoji that are drawn as part of it. */
const CHARACTER =
  /\u200d?.(?:\p{Mn}|\p{Me}|\p{Emoji_Modifier}|\u200d\p{Extended_Pictographic})*/gsu;
const ZERO_WIDTH = /^[\p{Cc}\p{Cf}\p{Mn}\p{Me}]+$/u;

function measureCharacter(character: string): number {
  if (ZERO_WIDTH.test(character)) return 0;
  // U+FE0F asks for the emoji form of a character that is otherwise narrow.
  return character.includes('\ufe0f') ? 2 : eastAsianWidth(character.codePointAt(0)!);
}

/** Returns the number of terminal columns that `text` takes. The text has no colour codes. */
export function measureWidth(text: string): number {
  if (PRINTABLE_ASCII.test(text)) return text.length;
  let width = 0;
  for (const [character] of text.matchAll(CHARACTER)) width += measureCharacter(character);
  return width;
}

/** Returns the width of the widest text, and at least `minWidth`. */
export function measureWidest(texts: readonly string[], minWidth = 0): number {
  return texts.reduce((widest, text) => Math.max(widest, measureWidth(text)), minWidth);
}

/** Appends spaces until `text` takes `width` columns. */
export function alignLeft(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - measureWidth(text)));
}

/**
 * Returns the longest start of `text` that fits in `width` columns. It never splits a character.
 */
export function truncateToWidth(text: string, width: number): string {
  let used = 0;
  for (const { 0: character, index } of text.matchAll(CHARACTER)) {
    used += measureCharacter(character);
    if (used > width) return text.slice(0, index);
  }
  return text;
}

export interface TableOptions {
  /** Spaces before each line. The default is 0. */
  readonly indent?: number;
  /** Spaces between columns. The default is 2. */
  readonly gap?: number;
  /** The minimum width of each column. */
  readonly minWidths?: readonly number[];
  /** This column and all later ones are right-aligned. By default, none is. */
  readonly alignRightFrom?: number;
}

/** Returns one line for each row, with aligned columns and no trailing spaces. */
export function formatTable(
  rows: readonly (readonly string[])[],
  { indent = 0, gap = 2, minWidths = [], alignRightFrom = Infinity }: TableOptions = {},
): string[] {
  const widths = [...minWidths];
  for (const row of rows)
    for (const [column, cell] of row.entries())
      widths[column] = Math.max(widths[column] ?? 0, measureWidth(cell));
  const alignCell = (cell: string, column: number): string => {
    const padding = ' '.repeat(widths[column]! - measureWidth(cell));
    return column >= alignRightFrom ? padding + cell : cell + padding;
  };
  return rows.map((row) =>
    (' '.repeat(indent) + row.map(alignCell).join(' '.repeat(gap))).trimEnd(),
  );
}
