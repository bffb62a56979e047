/** The result of reading one row from the beginning of a text. */
export type RowScan =
  | { readonly kind: 'row'; readonly cells: string[]; readonly end: number }
  /** The text ends inside the row. */
  | { readonly kind: 'incomplete'; readonly cell: number }
  /** Something other than a separator follows the closing quote of this cell. */
  | { readonly kind: 'stray text'; readonly cell: number };

/**
 * Reads the row that begins at `start` and ends with a line break (RFC 4180). A quote is special only at the beginning of a cell,
 * so `5" disk` is plain text. `end` is the position after the line break.
 */
export function scanRow(text: string, start: number, separator: string): RowScan {
  const cells: string[] = [];
  const isPadding = (at: number): boolean =>
    text[at] === ' ' || (text[at] === '\t' && separator !== '\t');
  const endsCell = (at: number): boolean =>
    at >= text.length || text[at] === separator || text[at] === '\n' || text[at] === '\r';
  for (let at = start; ; at++) {
    const cell = cells.length;
    while (isPadding(at)) at++;
    const from = at;
    if (text[at] === '"') {
      do at = text.indexOf('"', at + 1) + 1;
      while (at > 0 && text[at] === '"');
      if (at === 0) return { kind: 'incomplete', cell };
      cells.push(text.slice(from + 1, at - 1).replaceAll('""', '"'));
      while (isPadding(at)) at++;
      if (!endsCell(at)) return { kind: 'stray text', cell };
    } else {
      while (!endsCell(at)) at++;
      cells.push(text.slice(from, at).trim());
    }
    if (text[at] === separator) continue;
    // A carriage return at the very end may be the first half of a line break.
    while (text[at] === '\r' && (text[at + 1] === '\r' || text[at + 1] === '\n')) at++;
    if (at >= text.length || (text[at] === '\r' && at + 1 === text.length))
      return { kind: 'incomplete', cell };
    return { kind: 'row', cells, end: at + 1 };
  }
}
