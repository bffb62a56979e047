/** The result of scanning one CSV row. */
export type RowScan =
  | { readonly kind: 'row'; readonly cells: string[]; readonly end: number }
  /** The text ends before the row does. */
  | { readonly kind: 'incomplete'; readonly cell: number }
  /** The closing quote of this cell is followed by something other than a separator. */
  | { readonly kind: 'stray text'; readonly cell: number };

/**
 * Scans the row that starts at `start` and ends with a line break (RFC 4180). A quote is special
 * only at the start of a cell, so `5" disk` is plain text. `end` is the offset after the line
 * break.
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
    // A CR at the end of the chunk may be the first half of a CRLF.
    while (text[at] === '\r' && (text[at + 1] === '\r' || text[at + 1] === '\n')) at++;
    if (at >= text.length || (text[at] === '\r' && at + 1 === text.length))
      return { kind: 'incomplete', cell };
    return { kind: 'row', cells, end: at + 1 };
  }
}
