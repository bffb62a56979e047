// Writes the pages that list all there is: docs/reference/scenario-file.md, docs/reference/properties.md, docs/reference/presets.md and
// docs/reference/cli.md, from what the product goes by itself. `--check` changes nothing and fails when a page is not up to date.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

import { importSource } from '../build/bundle.mjs';
import { writePage } from './pages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const {
  BUILT_IN_MEANINGS,
  createProgram,
  MONGODB_COMMANDS,
  PRESET_GROUPS,
  PROTOCOLS,
  REDIS_COMMANDS,
  scenarioJsonSchema,
} = await importSource(root, join(root, 'tools', 'docs', 'reference-parts.ts'));

const cell = (text) => text.replaceAll('|', '\\|').replaceAll('\n', '<br>');
const table = (head, rows) =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(cell).join(' | ')} |`)
    .join('\n');

// What scenarios that come with the package write: the shortest value of each key is its example.

/** A value as YAML has it on one line. */
function flow(value) {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([key, one]) => `${key}: ${flow(one)}`);
  return `{ ${entries.join(', ')} }`;
}

const LONGEST_EXAMPLE = 60;
const examples = new Map();
function collect(path, value) {
  const text = flow(value);
  const known = examples.get(path);
  if (text.length <= LONGEST_EXAMPLE && (known === undefined || text.length < known.length))
    examples.set(path, text);
  const parts = Array.isArray(value) ? value : [value];
  for (const part of parts)
    if (typeof part === 'object' && part !== null)
      for (const [key, one] of Object.entries(part))
        collect(path === '' ? key : `${path}.${key}`, one);
}
for (const file of readdirSync(join(root, 'scenarios'), { recursive: true }).map(String).sort())
  if (file.endsWith('.yaml'))
    collect('', parse(readFileSync(join(root, 'scenarios', file), 'utf8')));

// Scenario files.

const optionsOf = (schema) => schema.anyOf ?? schema.oneOf ?? [schema];
/** The keys below a schema, of all forms that it may have. */
function keysOf(schema) {
  return optionsOf(schema).flatMap((option) => {
    const { properties = {}, additionalProperties } =
      option.type === 'array' ? (option.items ?? {}) : option;
    // Of what is told by name, such as clocks by node, each has the same keys.
    const named = additionalProperties ? keysOf(additionalProperties) : [];
    return [...Object.entries(properties), ...named.map(([key, one]) => [`<name>.${key}`, one])];
  });
}

function rowsOf(path, schema, depth) {
  const example = examples.get(path);
  const own = [
    `\`${path}\``,
    path === 'faults.kind' ? 'see below' : (schema.description ?? ''),
    example === undefined ? '' : `\`${example}\``,
  ];
  // Of a value that may be written in several ways, the ways are told with it.
  const below = depth === 0 || /latency|sync|service$/.test(path) ? [] : keysOf(schema);
  const seen = new Set();
  return [
    // What is written as it reads needs no line.
    ...(own[1] === '' && own[2] === '' ? [] : [own]),
    ...below
      .filter(([key]) => !seen.has(key) && seen.add(key))
      .flatMap(([key, one]) => rowsOf(`${path}.${key}`, one, depth - 1)),
  ];
}

const { then: services, else: protocols } = scenarioJsonSchema();
const head = ['key', 'meaning', 'example'];
const topLevel = Object.entries(protocols.properties);
const ownOfServices = Object.entries(services.properties).filter(
  ([key]) => !(key in protocols.properties),
);
const scenarioFile = `# The scenario file

All keys of a scenario, with what they are by default and how scenarios that come with the package use them. [Scenarios](../guides/scenarios.md)
tells how one is written; editors complete the keys by \`scenarios/scenario.schema.json\`. What \`config:\` may say is on the page of
[configuration keys](config.md).

${table(
  head,
  topLevel.flatMap(([key, schema]) =>
    rowsOf(key, schema, ['config', 'properties'].includes(key) ? 0 : key === 'faults' ? 1 : 2),
  ),
)}

## Kinds of fault

${table(
  ['kind', 'what it does'],
  protocols.properties.faults.anyOf[0].items.properties.kind.description
    .split('\n')
    .map((line) => [`\`${line.slice(0, line.indexOf(':'))}\``, line.slice(line.indexOf(':') + 2)]),
)}

## Files with services

A file that names \`services\` has these in place of \`protocol\`, \`topology\` and \`workload\`; [Your services](../guides/services.md) has examples.

${table(
  head,
  ownOfServices.flatMap(([key, schema]) => rowsOf(key, schema, 1)),
)}
`;

// Properties.

const properties = `# Properties

What runs are judged by. A scenario declares under \`properties:\` which of them its run breaks, or must have looked at; without a word
every one must hold. \`npx splitbrain list --properties\` prints the same. What the consistency levels promise, \`linearizable\` to
\`read-your-writes\`, is on the page of [histories](histories.md#consistency-levels).

## Of every run

${table(
  ['property', 'what holds'],
  Object.entries(BUILT_IN_MEANINGS).map(([name, says]) => [`\`${name}\``, says]),
)}

${Object.values(PROTOCOLS)
  .filter(({ invariants }) => invariants.length > 0)
  .map(
    ({ name, invariants }) =>
      `## ${name}\n\n${table(
        ['property', 'what holds', 'source'],
        invariants.map((one) => [`\`${one.name}\``, one.statement, one.source]),
      )}`,
  )
  .join('\n\n')}
`;

// Presets and simulated servers.

const presets = `# Presets and simulated servers

Products that a scenario can name, and what of each is **not** simulated. \`npx splitbrain list --presets\` prints the same. A simulated server refuses what
it does not have with an error that names it.

${PRESET_GROUPS.map(({ title, where, presets: rows }) => {
  const hasSources = rows.some(({ source }) => source !== undefined);
  return `## ${title}

Written as ${where}.

${table(
  ['name', 'what it is', ...(hasSources ? ['source'] : []), 'not simulated'],
  rows.map(({ name, says, source = '', lacks }) => [
    `\`${name}\``,
    // In Markdown it would be a tag.
    says.replaceAll('<its name>', 'NAME'),
    ...(hasSources ? [source] : []),
    lacks,
  ]),
)}`;
}).join('\n\n')}

## Commands of \`redis\`

${REDIS_COMMANDS.map((name) => `\`${name}\``).join(' ')}

## Commands of \`mongodb\`

${MONGODB_COMMANDS.map((name) => `\`${name}\``).join(' ')}
`;

// Commands.

const program = createProgram(() => undefined);
function commandsOf(command, before) {
  const name = `${before} ${command.name()}`.trim();
  const groups = command.commands.filter((one) => one.name() !== 'help');
  let help = '';
  command.configureOutput({ writeOut: (text) => (help += text), getOutHelpWidth: () => 100 });
  command.outputHelp();
  return [{ name, help }, ...groups.flatMap((one) => commandsOf(one, name))];
}
const commands = `# Commands

What \`npx splitbrain <command> --help\` prints. Shapes of JSON, files and exit codes are on the page of [outputs](output.md).

${commandsOf(program, '')
  .map(({ name, help }) => `## ${name}\n\n\`\`\`text\n${help.trim()}\n\`\`\``)
  .join('\n\n')}
`;

for (const [name, text] of Object.entries({
  'scenario-file.md': scenarioFile,
  'presets.md': presets,
  'properties.md': properties,
  'cli.md': commands,
}))
  writePage(root, `docs/reference/${name}`, text, 'npm run build && npm run docs');
