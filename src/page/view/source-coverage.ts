import type { SourceCoverage } from '../../report/html/report-data.ts';
import { formatCount } from '../../report/text/format.ts';
import { escapeControls, h } from './dom.ts';

type File = SourceCoverage['files'][number];
type Branch = File['branches'][number];

const LEGEND = {
  never: 'no run',
  rare: 'one run, or under 5%',
  some: 'under half of the runs',
  common: 'half of the runs or more',
};

/** Shows the user's files, coloured by the share of the runs that reached each branch. */
export function renderSourceCoverage(
  { runs, files }: SourceCoverage,
  copy: (text: string) => void,
): HTMLElement {
  return h(
    'section',
    { class: 'source-coverage' },
    h('h2', { class: 'statistics' }, 'Branches of your code'),
    h(
      'p',
      {},
      ...Object.entries(LEGEND).map(([rarity, text]) => h('span', { class: rarity }, text)),
    ),
    ...files.map((file) => {
      const reached = file.branches.filter((branch) => branch.runs > 0).length;
      const title = `${file.file}: ${reached} of ${file.branches.length} reached`;
      const details = h('details', {}, h('summary', {}, escapeControls(title)));
      // A project may have many thousands of lines, so a file is drawn when it is opened.
      details.addEventListener(
        'toggle',
        () => {
          details.append(renderFile(file, runs, copy));
        },
        { once: true },
      );
      return details;
    }),
  );
}

function renderFile(
  { lines, branches }: File,
  total: number,
  copy: (text: string) => void,
): HTMLElement {
  if (lines === null) return h('p', {}, 'The file was not found when this report was written.');
  // A line takes the count of the rarest branch that contains it.
  const counts: number[] = [];
  for (const { firstLine, lastLine, runs } of branches)
    for (let line = firstLine; line <= lastLine; line += 1)
      counts[line] = Math.min(counts[line] ?? Infinity, runs);
  const byLine = Map.groupBy(branches, ({ line }) => line);
  const rows = lines.map((text, index) =>
    h(
      'tr',
      { class: getRarity(counts[index + 1], total) },
      h('td', { class: 'number' }, String(index + 1)),
      h('td', {}, h('code', {}, escapeControls(text.replaceAll('\t', '  ')))),
      h('td', {}, ...(byLine.get(index + 1) ?? []).map((branch) => renderBranch(branch, copy))),
    ),
  );
  const body = h('tbody', {});
  for (const row of rows) body.append(row);
  return h('table', {}, body);
}

function getRarity(runs: number | undefined, total: number): keyof typeof LEGEND | '' {
  if (runs === undefined) return '';
  if (runs === 0) return 'never';
  if (runs >= total / 2) return 'common';
  return runs === 1 || runs < total / 20 ? 'rare' : 'some';
}

function renderBranch(
  { kind, runs, seed, replay }: Branch,
  copy: (text: string) => void,
): HTMLElement {
  return h(
    'div',
    {},
    `${kind}: ${formatCount(runs, 'run')} `,
    replay !== undefined &&
      h(
        'button',
        {
          class: 'small',
          title: replay,
          onclick: () => {
            copy(replay);
          },
        },
        escapeControls(`Copy replay of seed ${seed!}`),
      ),
  );
}
