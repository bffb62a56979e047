// CSV has no types, and spreadsheets reformat numbers. A wrong reading could hide a violation, so a
// number with two readings is an error.

/** What is wrong with a cell, what was expected, and the fix. */
export type Ambiguity = readonly [problem: string, expected: string, fix: string];

/** Excel saves a number of more than 11 digits like this, unless its cell has another format. */
const ROUNDED = /^-?\d(?:\.\d{1,5})?E\+(?:1[1-9]|[2-9]\d)$/;
const GROUPED = /^[1-9]\d{0,2}\.\d{3}$/;
const WHOLE = /^-?\d+(?:\.0+)?$/;

export function findRounding(cell: string): Ambiguity | undefined {
  if (!ROUNDED.test(cell)) return undefined;
  return [
    `has ${cell}, which a spreadsheet has rounded`,
    'all digits of the number',
    'Check the original file, or format the column as a number and export it again.',
  ];
}

/** Finds two cells of a column that are one number but may be two values: versions 1.1 and 1.10. */
export class Spellings {
  readonly #cells = new Map<number, string>();

  add(cell: string, value: number): Ambiguity | undefined {
    if (WHOLE.test(cell)) return undefined;
    const earlier = this.#cells.get(value) ?? cell;
    this.#cells.set(value, earlier);
    if (earlier === cell) return undefined;
    return [
      `has both ${earlier} and ${cell}, which are the same number`,
      'one spelling of each number',
      'If they are different values, put a letter before each, or use JSON Lines.',
    ];
  }
}

/** Finds numbers such as 900 and 1.100, whose order depends on whether the point separates thousands. */
export class Points {
  #grouped: string | undefined;
  #hasPlain = false;
  #isDecimal = false;

  add(cell: string): void {
    if (this.#isDecimal) return;
    if (GROUPED.test(cell)) this.#grouped ??= cell;
    else if (/^\d{1,3}$/.test(cell)) this.#hasPlain ||= Number(cell) > 1;
    else this.#isDecimal = true;
  }

  finish(): Ambiguity | undefined {
    if (this.#isDecimal || !this.#hasPlain || this.#grouped === undefined) return undefined;
    return [
      `the point in ${this.#grouped} may separate thousands`,
      'numbers without a thousands separator',
      'Export the file without one. If it is a decimal point, give every number the same decimals.',
    ];
  }
}
