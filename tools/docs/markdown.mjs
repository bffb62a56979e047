// Markdown helpers for the generated reference pages.

export const code = (text) => `\`${text}\``;

const formatCell = (text) => text.replaceAll('|', '\\|').replaceAll('\n', '<br>');

/** Renders a table without padding. */
export function renderTable(head, rows) {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(formatCell).join(' | ')} |`.replaceAll('|  |', '| |'))
    .join('\n');
}

/**
 * Renders one section for each protocol. A row that an earlier section has is not repeated: the
 * later section links to it. Rows are equal if `identify` returns the same string for them.
 */
export function renderProtocolSections(
  head,
  sections,
  identify,
  describeShared = ([name]) => name,
) {
  const firstSeen = new Map();
  /** Names the shared rows, or the exceptions if those are much fewer. */
  const listShared = (other, names) => {
    const all = [...firstSeen.values()]
      .filter(({ name }) => name === other)
      .map(({ row }) => row[0]);
    const exceptions = all.filter((name) => !names.includes(name));
    const isShorter = exceptions.length > 0 && exceptions.length < names.length / 4;
    return isShorter && names.every((name) => all.includes(name))
      ? `the whole table except ${exceptions.join(', ')}`
      : names.join(', ');
  };
  const rendered = sections.map(({ name, rows }) => {
    const shared = new Map();
    const newRows = rows.filter((row) => {
      const first = firstSeen.get(identify(row));
      if (first === undefined) firstSeen.set(identify(row), { name, row });
      else
        shared.set(first.name, [...(shared.get(first.name) ?? []), describeShared(row, first.row)]);
      return first === undefined;
    });
    return [
      `## ${name}`,
      ...(newRows.length === 0 ? [] : [renderTable(head, newRows)]),
      ...[...shared].map(
        ([other, names]) => `As in [${other}](#${other}): ${listShared(other, names)}.`,
      ),
    ].join('\n\n');
  });
  return rendered.join('\n\n');
}
