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
  #edits: Edit[] = [];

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

  /**
   * Returns a range with its edits applied and forgets those edits, so that the caller can move the
   * text.
   */
  take(start: number, end: number): string {
    const inside = this.#edits.filter((edit) => edit.start >= start && edit.end <= end);
    this.#edits = this.#edits.filter((edit) => !inside.includes(edit));
    return applyEdits(this.#source, inside, start, end);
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
    return applyEdits(this.#source, this.#edits, 0, this.#source.length);
  }
}

function applyEdits(source: string, edits: readonly Edit[], from: number, to: number): string {
  const parts: string[] = [];
  let offset = from;
  for (const { start, end, text } of [...edits].sort((a, b) => a.start - b.start)) {
    parts.push(source.slice(offset, start), text);
    offset = end;
  }
  parts.push(source.slice(offset, to));
  return parts.join('');
}
