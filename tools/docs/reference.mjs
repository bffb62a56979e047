// Writes scenario-file.md, properties.md, presets.md and cli.md in docs/reference, and the exit codes
// in output.md, from the product's own tables.
// With `--check`, it changes nothing and fails if a page is out of date.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { importSource } from '../build/bundle.mjs';
import { fillBlocks } from './blocks.mjs';
import { code, MAIN_PROTOCOLS, renderProtocolSections, renderTable } from './markdown.mjs';
import { writePage } from './pages.mjs';
import { renderScenarioPage } from './scenario-page.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const source = await importSource(root, join(root, 'tools', 'docs', 'reference-parts.ts'));

/** An option that this many commands share is described once. */
const MIN_SHARED_COMMANDS = 2;

/** The usual description of `<run>`, which the top of the page explains instead. */
const RUN_ARGUMENT = 'last, last-failed, a run folder, or a scenario';

function renderPropertiesPage() {
  const toRow = (name, ...cells) => [code(name), ...cells];
  const sections = Object.values(source.PROTOCOLS).map(({ name, invariants }) => ({
    name,
    isBrief: !MAIN_PROTOCOLS.includes(name),
    rows: invariants.map((one) => toRow(one.name, one.statement)),
  }));
  return `# Properties

A _property_ is a statement that must be true of a run. \`splitbrain list --properties NAME\` prints the statement and the source of one property,
or of all that a protocol has, also where this page only names them.

A run is checked against the built-in properties and those of its protocol. All must hold, unless the scenario
expects a violation: \`properties: { linearizable: violated }\`. If a run never exercises a property that its scenario lists, the
run is _inconclusive_: it neither passes nor fails. [Histories](histories.md) defines the consistency levels.

## Built-in properties

${renderTable(
  ['property', 'statement'],
  Object.entries(source.BUILT_IN_STATEMENTS).map((entry) => toRow(...entry)),
)}

## Services

[Built-in checks of services](service-checks.md) lists the properties of services, and how each is turned on.

${renderProtocolSections(
  ['property', 'statement'],
  sections.filter(({ rows }) => rows.length > 0),
  ([name, statement]) => `${name} ${statement}`,
)}
`;
}

function renderPresetGroup({ title, where, presets }) {
  const rows = presets.map(({ name, description, lacks }) => [
    code(name),
    // Markdown would treat the placeholder as an HTML tag.
    description.replaceAll(/<(?:its )?name>/g, 'NAME'),
    lacks,
  ]);
  const abbreviated = rows.map((row, index) =>
    row.map((cell, column) =>
      column > 1 && cell === rows[index - 1]?.[column] ? 'as above' : cell,
    ),
  );
  const head = ['name', 'description', 'not simulated'];
  return `## ${title}\n\nUsage: ${where}.\n\n${renderTable(head, abbreviated)}`;
}

/** The library page describes the servers, so this table has only their limits. */
function renderServers({ title, where, presets }) {
  const rows = presets.map(({ name, lacks }) => [`[${code(name)}](library.md#${name})`, lacks]);
  return `## ${title}\n\nUsage: ${where}.\n\n${renderTable(['name', 'not simulated'], rows)}`;
}

async function renderPresetsPage() {
  const [servers, ...groups] = source.listPresetGroups();
  return `# Presets and simulated servers

The products that a scenario can name, and the features of each that are **not** simulated. A simulated server rejects an
unsupported feature with an error that names it. \`splitbrain list presets --json\` also has the source of each preset's settings.

${renderServers(servers)}

${groups.map(renderPresetGroup).join('\n\n')}

## Supported Redis commands

${source.REDIS_COMMANDS.join(', ')}

## Supported MongoDB commands

${source.MONGODB_COMMANDS.join(', ')}
`;
}

/** Lists a command and its subcommands, each with the parts of its `--help`. */
function listCommands(command, parentName = '') {
  const name = `${parentName} ${command.name()}`.trim();
  const help = command.createHelp();
  // Markdown would treat a placeholder such as <file> as an HTML tag.
  const toRow = (term, text) => [code(term), text.replaceAll('<', '&lt;').replaceAll(/\s+/g, ' ')];
  const options = help
    .visibleOptions(command)
    .filter(({ long }) => long !== '--help')
    .map((option) => toRow(help.optionTerm(option), help.optionDescription(option)));
  const parameters = help
    .visibleArguments(command)
    .map((argument) => toRow(help.argumentTerm(argument), help.argumentDescription(argument)));
  return [
    { name, usage: command.usage(), description: command.description(), parameters, options },
    ...command.commands.flatMap((one) => listCommands(one, name)),
  ];
}

function renderCommandsPage() {
  const commands = listCommands(source.createProgram(() => undefined));
  const allOptions = commands.flatMap(({ options }) => options);
  const countUses = (row) => allOptions.filter((other) => other.join() === row.join()).length;
  // A flag may mean different things in different commands. Only its most common meaning is shared.
  const shared = new Map();
  for (const row of allOptions)
    if (countUses(row) >= Math.max(MIN_SHARED_COMMANDS, countUses(shared.get(row[0]) ?? []) + 1))
      shared.set(row[0], row);
  const isShared = (row) => shared.get(row[0])?.[1] === row[1];
  const sections = commands.map(({ name, usage, description, parameters, options }) => {
    const rows = [
      ...parameters.filter(([, text]) => text !== RUN_ARGUMENT),
      ...options.filter((row) => !isShared(row)),
    ];
    const flags = options.filter(isShared).map(([term]) => code(/--[\w-]+/.exec(term)[0]));
    return [
      `## ${name}`,
      // The heading has the name, and every command takes options.
      (usage === '[options]' ? '' : `${code(`${name} ${usage.replace('[options] ', '')}`)}: `) +
        description.replaceAll(/\s+/g, ' ').replace(/\.?$/, '.'),
      ...(rows.length === 0 ? [] : [renderTable(['argument', 'description'], rows)]),
      ...(flags.length === 0 ? [] : [`[Shared options](#shared-options): ${flags.join(', ')}.`]),
    ].join('\n\n');
  });
  return `# Command-line reference

This page lists every command and option. \`npx splitbrain <command> --help\` also shows examples. [Output](output.md) describes the JSON,
the files and the exit codes.

A _scenario_ describes a system and its faults. A _run_ is one simulation of it, and a _seed_ decides the run's random choices.
Unless a command says otherwise, \`<run>\` is \`last\`, \`last-failed\`, the folder of a saved run, or a scenario. The [glossary](glossary.md) explains the other terms.

${sections.join('\n\n')}

## Shared options

${renderTable(['option', 'description'], [...shared.values()])}
`;
}

const pages = {
  'scenario-file.md': renderScenarioPage(root, source.createSchema()),
  'presets.md': await renderPresetsPage(),
  'properties.md': renderPropertiesPage(),
  'cli.md': renderCommandsPage(),
};
const UPDATE_COMMAND = 'npm run build && npm run docs';
for (const [name, text] of Object.entries(pages))
  writePage(root, `docs/reference/${name}`, text, UPDATE_COMMAND);
fillBlocks(root, 'docs/reference/output.md', UPDATE_COMMAND, () =>
  renderTable(
    ['code', 'meaning'],
    source.EXIT_MEANINGS.map(([exit, meaning]) => [String(exit), meaning]),
  ),
);
