/** The cells of a table, row by row. The first row is the header. */
export type Table = readonly (readonly string[])[];

/** Formats a Markdown table without padding. */
export function markdown([head, ...rows]: Table): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`.replace(/ +/g, ' ');
  return [head!, head!.map(() => '---'), ...rows].map(line).join('\n');
}

/** Merges the rows that differ only in one column, which then lists their names. */
export function mergeEqualRows(rows: Table, column = 0): Table {
  const merged = new Map<string, string[]>();
  for (const row of rows) {
    const key = row.filter((_, at) => at !== column).join('|');
    const first = merged.get(key);
    if (first === undefined) merged.set(key, [...row]);
    else first[column] += `; ${row[column]}`;
  }
  return [...merged.values()];
}
