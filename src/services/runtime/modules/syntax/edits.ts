interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Changes to a text, by places in the original. At one place they stand in the order in which they were made. */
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

  /** Takes text out and leaves blanks: lines and columns stay. `;` keeps the statements around it apart. */
  blank(start: number, end: number, first: '' | ';' = ''): void {
    const blanks = this.#source
      .slice(start + first.length, end)
      .replace(/[^\r\n\u2028\u2029]/g, ' ');
    this.replace(start, end, first + blanks);
  }

  /** Cuts a part out, with its changes: the caller puts it elsewhere. */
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
