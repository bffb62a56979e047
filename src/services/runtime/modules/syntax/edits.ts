interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Text that an edit put in place of a range with another length. */
export interface Shift {
  readonly start: number;
  readonly end: number;
  readonly originalStart: number;
  readonly originalEnd: number;
}

/**
 * Collects edits to a text, by offsets in the original. Edits at the same offset apply in the order
 * in which they were made.
 */
export class Edits {
  readonly #source: string;
  readonly #edits: Edit[] = [];

  constructor(source: string) {
    this.#source = source;
  }

  insert(offset: number, text: string): void {
    this.#edits.push({ start: offset, end: offset, text });
  }

  replace(start: number, end: number, text: string): void {
    this.#edits.push({ start, end, text });
  }

  /**
   * Replaces a range with spaces, which preserves lines and columns. A leading `;` keeps the
   * surrounding statements separate.
   */
  blank(start: number, end: number, first: '' | ';' = ''): void {
    const blanks = this.#source
      .slice(start + first.length, end)
      .replace(/[^\r\n\u2028\u2029]/g, ' ');
    this.replace(start, end, first + blanks);
  }

  /** Returns the edits that move the text after them, in order. */
  listShifts(): Shift[] {
    let growth = 0;
    return this.#edits
      .filter(({ start, end, text }) => text.length !== end - start)
      .sort((a, b) => a.start - b.start)
      .map(({ start: originalStart, end: originalEnd, text }) => {
        const start = originalStart + growth;
        growth += text.length - (originalEnd - originalStart);
        return { start, end: start + text.length, originalStart, originalEnd };
      });
  }

  toString(): string {
    const parts: string[] = [];
    let offset = 0;
    for (const { start, end, text } of this.#edits.toSorted((a, b) => a.start - b.start)) {
      parts.push(this.#source.slice(offset, start), text);
      offset = end;
    }
    return parts.join('') + this.#source.slice(offset);
  }
}
