// Extracts what programs depend on: exports, commands and their flags, and the fields of JSON
// output.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/**
 * Returns the run-time exports of a built package: `{ import: { index: [...] }, require: ... }`.
 */
export function listExports(root) {
  const script = fileURLToPath(new URL('print-exports.mjs', import.meta.url));
  const args = ['--no-experimental-require-module', script, root];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

/**
 * Reads the completion script for fish and returns what each command accepts: its subcommands,
 * flags and flag values, as in `{ export: ['--format', '-f', '--format=dot', ...] }`.
 */
export function flagsOf(completion) {
  const flags = {};
  for (const line of completion.split('\n')) {
    const [, condition, rest] = / -n '([^']+)'(.*?)(?: -d '|$)/.exec(line) ?? [];
    if (condition === undefined) continue;
    const path = [...condition.matchAll(/(?<!not )__fish_seen_subcommand_from ([\w-]+)/g)];
    const long = / -l ([\w-]+)/.exec(rest)?.[1];
    const short = / -s (\w)/.exec(rest)?.[1];
    const subcommand = condition.includes('not ') ? /^ -a ([\w-]+)$/.exec(rest)?.[1] : undefined;
    const choices = / -x -a '([\w -]+)'/.exec(rest)?.[1].split(' ') ?? [];
    const words = [
      subcommand,
      long && `--${long}`,
      short && `-${short}`,
      ...(long === undefined ? [] : choices.map((choice) => `--${long}=${choice}`)),
    ];
    const command = path.map(([, name]) => name).join(' ') || 'splitbrain';
    (flags[command] ??= []).push(...words.filter((word) => word !== undefined));
  }
  return flags;
}

/** Maps each field of a JSON value to its types, as in `{ 'runs[].seed': 'string' }`. */
export function fieldsOf(value) {
  const types = new Map();
  const note = (path, part) => {
    const type = part === null ? 'null' : Array.isArray(part) ? 'array' : typeof part;
    types.set(path, (types.get(path) ?? new Set()).add(type));
    if (type === 'array') for (const item of part) note(`${path}[]`, item);
    if (type === 'object')
      for (const [key, item] of Object.entries(part))
        note(path === '' ? key : `${path}.${key}`, item);
  };
  note('', value);
  return Object.fromEntries([...types].map(([path, kinds]) => [path, [...kinds].sort().join('|')]));
}

/**
 * Maps each checked property, history or corpus entry in a command's JSON output to its verdict. A
 * campaign has its counts of runs instead.
 */
export function verdictsOf({ runs, entries, tally, verdict }) {
  if (tally !== undefined) return { runs: tally.runs, failed: tally.failed };
  if (entries !== undefined)
    return Object.fromEntries(entries.map(({ name, status }) => [name, status]));
  if (runs === undefined) return { history: verdict };
  return Object.fromEntries(
    runs.flatMap(({ scenario, properties }) =>
      properties
        .map((one) => (isSkipped(one) ? { ...one, verdict: 'skipped' } : one))
        .filter(({ verdict }) => ['holds', 'violated', 'skipped'].includes(verdict))
        .map(({ name, verdict }) => [runs.length > 1 ? `${scenario} ${name}` : name, verdict]),
    ),
  );
}

function isSkipped({ verdict, procedure }) {
  return verdict === 'not judged' && procedure !== 'none';
}
