// Prints a comparison of the search strategies as Markdown:
//
//   npx splitbrain mutants --compare --repeats 3 --json | node tools/bench/strategies-table.mjs
import { json } from 'node:stream/consumers';

import { renderTable } from '../docs/markdown.mjs';

const { bugs, correct } = await json(process.stdin);
const names = bugs[0].strategies.map(({ strategy }) => strategy);

function summarize(name, index) {
  const searches = bugs.map(({ strategies }) => strategies[index]);
  const sum = (key) => searches.reduce((total, search) => total + search[key], 0);
  const found = bugs.filter(({ strategies }) => strategies[index].foundIn > 0);
  const alone = found.filter((bug) => bug.strategies.filter((one) => one.foundIn > 0).length === 1);
  return [
    name,
    `${found.length} of ${bugs.length}`,
    `${sum('foundIn')} of ${sum('repeats')}`,
    String(alone.length),
    (sum('milliseconds') / 1_000).toFixed(0),
  ];
}

function formatSearch({ foundIn, repeats, seeds }) {
  if (foundIn === 0) return '-';
  return foundIn === repeats ? String(seeds) : `${seeds} (${foundIn}/${repeats})`;
}

console.log(`The correct code raised ${correct.falseAlarms} false alarms in ${correct.seeds} seeds and states.

${renderTable(
  ['strategy', 'bugs found', 'successful searches', 'found by no other', 'CPU s (sum of medians)'],
  names.map(summarize),
)}

Each cell is the median number of seeds to detection, or of states for exhaustive. \`-\` means not found, and \`(1/3)\` means found by one of three searches.

${renderTable(
  ['bug', ...names, 'caught by'],
  bugs.map(({ id, strategies, by }) => [id, ...strategies.map(formatSearch), by ?? '']),
)}`);
