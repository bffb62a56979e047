// Writes docs/reference/config.md from the tables that each protocol parses its `config` with.
// With `--check`, it changes nothing and fails if the page is out of date.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';
import { code, MAIN_PROTOCOLS, renderProtocolSections } from './markdown.mjs';
import { writePage } from './pages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const { describeRow, PROTOCOLS } = await importSource(
  root,
  join(root, 'tools', 'docs', 'config-tables.ts'),
);

/** Omits the kind of value if the default shows it, and keeps only the allowed range or choices. */
function shortenType({ type, preset }) {
  const isLiteral = /^(?:true|false|-?[\d.]+(?:us|ms|s|m)?)$/.test(preset);
  return (
    isLiteral
      ? type.replace(/^(?:true or false|duration,?|integer|whole number)(?: of)?(?: (?!or)|$)/, '')
      : type
  )
    .replace(/^one of /, '')
    .replace('integer of ', 'integer ')
    .replace('at least ', '≥ ')
    .replace('more than ', '> ')
    .replace(/^≥ 0$/, '');
}

/** Lists the keys below a section, at any depth, such as `tiers.<name>.cache.ttl`. */
function listNestedRows(path, { properties = {}, additionalProperties: entry }) {
  if (typeof entry === 'object') return listNestedRows(`${path}.<name>`, entry);
  return Object.entries(properties).flatMap(([key, schema]) => {
    const [, description, preset] = /^(.*) Default: (.*)$/s.exec(schema.description ?? '') ?? [];
    if (description === undefined) return [];
    const row = [code(`${path}.${key}`), preset, schema.enum?.join(', ') ?? '', description];
    return [row, ...listNestedRows(`${path}.${key}`, schema)];
  });
}

/** Lists the nested keys with the same name and meaning in one row. */
function mergeEqualKeys(rows) {
  const merged = new Map();
  for (const [key, ...cells] of rows) {
    const identity = [key.split('.').at(-1), ...cells].join('\n');
    if (merged.has(identity)) merged.get(identity)[0] += `, ${key}`;
    else merged.set(identity, [key, ...cells]);
  }
  return [...merged.values()];
}

const sections = Object.values(PROTOCOLS).map(({ name, options }) => ({
  name,
  isBrief: !MAIN_PROTOCOLS.includes(name),
  rows: mergeEqualKeys(
    Object.entries(options)
      .flatMap(([key, row]) => {
        const nested = listNestedRows(key, row.schema);
        // The type of a section only lists the keys that follow it.
        const allowed = nested.length > 0 && row.type.startsWith('map ') ? '' : shortenType(row);
        return [[code(key), row.preset, allowed, describeRow(row)], ...nested];
      })
      .map(([key, preset, allowed, description]) => [
        key,
        allowed === '' ? preset : `${preset} (${allowed})`,
        description,
      ]),
  ),
}));

const text = `# Configuration keys

These keys tune a built-in _protocol_, the algorithm that a scenario simulates, such as \`raft\`. Set them in the \`config\` section of a
[scenario file](scenario-file.md), or with an option such as \`--set config.preVote=true\`. Where a section only names its keys,
\`splitbrain list --protocols NAME\` prints their defaults and descriptions.

All keys are optional. A value has the type of its default, and a number cannot be negative unless its range says so.
Durations are written \`500us\`, \`150ms\`, \`2s\` or \`1m\`, and also take \`h\` and \`d\`.

${renderProtocolSections(
  ['key', 'default (allowed values)', 'description'],
  sections,
  ([key, , description]) => [key, description].join('\n'),
  ([key, preset], [, firstPreset]) =>
    preset === firstPreset ? key : `${key} with default ${preset}`,
)}
`;

writePage(root, 'docs/reference/config.md', text, 'npm run build && npm run docs');
