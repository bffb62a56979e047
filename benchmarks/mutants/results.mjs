// A result file has the settings in its first line, and then a line of JSON for each finished item.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

export function readResults(file) {
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const [settings, ...rows] = lines.map((line) => JSON.parse(line));
  return { settings, rows };
}

/** Continues the file if it exists. */
export function openResults(file, settings) {
  const { rows, ...stored } = existsSync(file) ? readResults(file) : { settings, rows: [] };
  if (!isDeepStrictEqual(stored.settings, settings))
    throw new Error(`${file} is for other code or options: delete it, or choose another --out`);
  mkdirSync(dirname(file), { recursive: true });
  return {
    rows,
    find: (name) => rows.find((row) => row.name === name),
    add(row) {
      rows.push(row);
      const lines = [settings, ...rows].map((line) => `${JSON.stringify(line)}\n`);
      writeFileSync(`${file}.tmp`, lines.join(''));
      renameSync(`${file}.tmp`, file);
    },
  };
}

const isFound = ({ outcome }) => ['violation', 'crash', 'hang', 'missed-goal'].includes(outcome);

/** Returns the names of the items that an earlier measurement did not find, or undefined without one. */
export function readSurvivors(file) {
  if (file === undefined) return undefined;
  return readResults(file)
    .rows.filter((row) => !isFound(row))
    .map(({ name }) => name);
}

/** A survivor that cannot be measured must not drop out of the count unnoticed. */
export function requireSurvivors(names, items) {
  const missing = names?.filter((name) => !items.some((item) => item.name === name)) ?? [];
  if (missing.length > 0)
    throw new Error(
      `the code of these survivors has changed: use --checkout, or delete their rows\n${missing.join('\n')}`,
    );
}

export function formatRow(row) {
  const { name, outcome, property, error, goal, seed, runs, inconclusiveRuns, cpuMs } = row;
  const detail = isFound(row)
    ? (goal ?? `${property ?? error ?? outcome}, seed ${seed}`)
    : `${runs} runs${inconclusiveRuns > 0 ? `, ${inconclusiveRuns} inconclusive` : ''}`;
  const notes = [detail, `${cpuMs} ms`];
  if (row.refusal !== undefined) notes.push(row.refusal);
  if (row.sharedFailures > 0) notes.push(`${row.sharedFailures} failed with the correct code too`);
  return `${outcome.padEnd(12)} ${name}  (${notes.join(', ')})`;
}

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

export function formatSummary(rows) {
  const found = rows.filter(isFound);
  const counts = new Map();
  for (const { outcome } of rows) counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
  const outcomes = [...counts].sort().map(([outcome, count]) => `${outcome} ${count}`);
  const summary = `Found ${found.length} of ${rows.length} (${outcomes.join(', ')}).`;
  if (found.length === 0) return summary;
  return `${summary} Median to find one: ${median(found.map(({ runs }) => runs))} runs, ${median(found.map(({ cpuMs }) => cpuMs))} ms of CPU time.`;
}

/** Compares the items that both results have, and lists the others. */
export function compareResults(before, after) {
  const find = (rows, { name }) => rows.find((row) => row.name === name);
  const old = before.filter((row) => find(after, row));
  const current = after.filter((row) => find(before, row));
  const changes = {
    Lost: old.filter((row) => isFound(row) && !isFound(find(after, row))),
    Gained: current.filter((row) => isFound(row) && !isFound(find(before, row))),
    'Only before': before.filter((row) => !old.includes(row)),
    'Only after': after.filter((row) => !current.includes(row)),
  };
  return [
    ...Object.entries(changes).flatMap(([title, rows]) => [
      `${title}: ${rows.length}`,
      ...rows.map((row) => `  ${formatRow(row)}`),
    ]),
    `Before: ${formatSummary(old)}`,
    `After:  ${formatSummary(current)}`,
  ].join('\n');
}
