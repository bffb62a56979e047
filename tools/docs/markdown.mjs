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
 * A section with `isBrief` only names its rows.
 */
export function renderProtocolSections(
  head,
  sections,
  identify,
  describeShared = ([name]) => name,
) {
  const firstSeen = new Map();
  const rendered = sections.map(({ name, rows, isBrief }) => {
    if (isBrief) return `## ${name}\n\n${rows.map(([first]) => first).join(', ')}`;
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
      ...[...shared].map(([other, names]) => `As in [${other}](#${other}): ${names.join(', ')}.`),
    ].join('\n\n');
  });
  return rendered.join('\n\n');
}

/** The protocols that the reference describes in full. `splitbrain list` describes the others. */
export const MAIN_PROTOCOLS = [
  'raft',
  'commit',
  'tcc',
  'redlock',
  'zookeeper',
  'replication',
  'tiers',
];
