interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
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

  insert(at: number, text: string): void {
    this.#edits.push({ start: at, end: at, text });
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
    return applied(this.#source, inside, start, end);
  }

  toString(): string {
    return applied(this.#source, this.#edits, 0, this.#source.length);
  }
}

function applied(source: string, edits: readonly Edit[], from: number, to: number): string {
  const parts: string[] = [];
  let at = from;
  for (const { start, end, text } of [...edits].sort((a, b) => a.start - b.start)) {
    parts.push(source.slice(at, start), text);
    at = end;
  }
  parts.push(source.slice(at, to));
  return parts.join('');
}
