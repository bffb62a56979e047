/** The cells of a table, row by row. The first row is the header. */
export type Table = readonly (readonly string[])[];

/** Formats a Markdown table without padding. */
export function markdown([head, ...rows]: Table): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`.replace(/ +/g, ' ');
  return [head!, head!.map(() => '---'), ...rows].map(line).join('\n');
}
