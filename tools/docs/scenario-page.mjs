// Renders docs/reference/scenario-file.md from the JSON Schema of scenario files.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

import { code, renderTable } from './markdown.mjs';

const MAX_EXAMPLE_LENGTH = 26;
/** Matches a line of a description that only names the value's format. */
const FORMAT = /^(?:a (?:duration|percentage|positive or negative duration):|a node, |constant \()/;
const HEAD = ['key', 'description'];

/** Keys whose nested keys are documented elsewhere, with the note that says where. */
const REFERENCES = [
  [/^config$/, '[configuration keys](config.md)'],
  [/^properties$/, '[properties](properties.md)'],
  [/\.when$/, '[triggers](#triggers)'],
  [
    /\.(?:latency|sync|delay|service)$|^capacity\.messages$|^faults\.(?:until|scheduled|weights)$/,
    '',
  ],
  [/^capacity\.nodes$|^nemesis$|^workload\.arrivals\.changes$|^require\.outcomes$/, ''],
];

/** Keys whose nested keys are only named here, with the page that describes them. */
const DESCRIBED_IN = { checks: 'service-checks.md', compose: 'compose.md' };
/** The keys of a trigger that request-triggers.md describes. */
const REQUEST_KEYS = ['request', 'since', 'sinceFault', 'before', 'within', 'newConnection'];

/** Formats a value as single-line YAML. */
function formatValue(value) {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value === 'string' && /^\d+$/.test(value)) return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([key, one]) => `${key}: ${formatValue(one)}`);
  return `{ ${entries.join(', ')} }`;
}

/** Returns the shortest value that the bundled scenarios give each key, by key path. */
function collectExamples(folder) {
  const examples = new Map();
  const visit = (path, value) => {
    const text = formatValue(value);
    const maxLength = (examples.get(path)?.length ?? MAX_EXAMPLE_LENGTH + 1) - 1;
    if (text.length <= maxLength && !text.includes('\n')) examples.set(path, text);
    for (const part of [value].flat())
      if (typeof part === 'object' && part !== null)
        for (const [key, one] of Object.entries(part)) visit(path ? `${path}.${key}` : key, one);
  };
  for (const file of readdirSync(folder, { recursive: true }).map(String).sort())
    if (file.endsWith('.yaml')) visit('', parse(readFileSync(join(folder, file), 'utf8')));
  return examples;
}

const listAlternatives = (schema) => schema.anyOf?.flatMap(listAlternatives) ?? [schema];

/** Lists the keys below a schema, across its alternatives. The first description of a key wins. */
function listKeys(schema) {
  const keys = listAlternatives(schema).flatMap((form) => {
    if (form.type === 'array') return form.items ? listKeys(form.items) : [];
    const named = form.additionalProperties ? listKeys(form.additionalProperties) : [];
    return [
      ...Object.entries(form.properties ?? {}).filter(([, one]) => !one.deprecated),
      ...named.map(([key, one]) => [`<name>.${key}`, one]),
    ];
  });
  return keys.filter(([key], index) => keys.findIndex(([other]) => other === key) === index);
}

export function renderScenarioPage(root, { then: services, else: scenario }) {
  const examples = collectExamples(join(root, 'scenarios'));
  const { experiment, faults, network } = scenario.properties;
  const [race, interruption] = experiment.oneOf;
  const [faultList, , profile] = faults.anyOf;
  const fault = faultList.items.properties;

  /** Returns the rows of `keys` and of the keys below them. Labels omit the `section` prefix. */
  const listRows = (section, keys, prefix = '') =>
    keys.flatMap(([key, schema]) => {
      const path = [section, prefix + key].filter(Boolean).join('.');
      const reference = REFERENCES.find(([pattern]) => pattern.test(path))?.[1];
      const lines = (schema.description ?? '').split('\n').filter((line) => !FORMAT.test(line));
      const description =
        path === 'faults.kind'
          ? 'see [fault kinds](#fault-kinds)'
          : lines
              .join('\n')
              .replace(/(?:; see `splitbrain list --pro\w+`)?$/, (command) =>
                reference ? `; see ${reference}` : command,
              );
      // A plain value would only repeat the format that the description gives.
      const value = path.startsWith('require.events.') ? '' : (examples.get(path) ?? '');
      const example = /^[[{]/.test(value) ? `; example: ${code(value)}` : '';
      const below = listKeys(schema).filter(
        ([inner]) => path !== 'network.links' || !(inner in network.properties),
      );
      if (Object.hasOwn(DESCRIBED_IN, path)) {
        const names = below.map(([inner]) => code(inner)).join(', ');
        return [[code(key), `${description}; [keys](${DESCRIBED_IN[path]}): ${names}`]];
      }
      // Only `shrink` writes these keys.
      if (path === 'origin.source')
        return [[code(path), `${description}: ${below.map(([inner]) => code(inner)).join(', ')}`]];
      return [
        ...(description === '' ? [] : [[code(prefix + key), description + example]]),
        ...(reference === undefined ? listRows(section, below, `${prefix}${key}.`) : []),
      ];
    });
  const renderKeys = (section, schema) => renderTable(HEAD, listRows(section, listKeys(schema)));
  const sections = ['network', 'disk', 'capacity', 'liveness', 'workload', 'script', 'require'];
  const topLevel = listKeys(scenario).flatMap(([key, schema]) =>
    [...sections, 'experiment', 'faults'].includes(key)
      ? [[`[${code(key)}](#${key})`, schema.description]]
      : listRows('', [[key, schema]]),
  );
  const scenarioKeys = new Map(listKeys(scenario));
  const serviceKeys = listKeys(services).filter(([key]) => !scenarioKeys.has(key));
  const [program, ...servers] = listAlternatives(services.properties.services.additionalProperties);
  const serverRows = servers.flatMap(({ properties = {} }) =>
    Object.entries(properties).map(([name, { properties: options }]) => [
      code(name),
      Object.keys(options)
        .map((key) => code(key) + (options[key].enum ? ` (${options[key].enum.join(', ')})` : ''))
        .join(', '),
    ]),
  );
  const triggerKeys = listKeys(fault.when).filter(([key]) => !REQUEST_KEYS.includes(key));
  const listNames = (schema) =>
    listRows('experiment', listKeys(schema))
      .map(([key]) => key)
      .join(', ');
  const renderRows = (rows) => renderTable(HEAD, rows);

  return `# Scenario file reference

Every key of a scenario file. [Test a protocol](../guides/scenarios.md) explains how to write one.
Editors complete the keys from \`scenarios/scenario.schema.json\`.

## Top-level keys

Only ${scenario.required.map(code).join(', ')} is required.

${renderTable(HEAD, topLevel)}

## Value formats

| format | examples |
| --- | --- |
| duration | \`500us\`, \`150ms\`, \`2s\`, \`1m\`, \`2h\`, \`1d\` |
| percentage | \`5%\`, \`0.1%\` |
| latency | \`5ms\`, \`[1ms, 10ms]\` (uniform), \`{ exponential: { min: 1ms, mean: 5ms } }\`, \`{ lognormal: { median: 5ms, sigma: 0.5 } }\`, \`{ bimodal: { fast: 1ms, slow: 50ms, slowShare: 1% } }\` |
| target | a node, a list of nodes, \`leader\`, \`follower\`, \`candidate\`, \`followers\`, \`servers\`, \`clients\`, \`minority\`, \`majority\`, \`all\`, \`random N\`, \`random N clients\`, a [role](#roles), or a [region](#regions) |

## Roles

A role selects nodes in \`target\`, \`from\`, \`to\` and \`groups\`, unless a node has that name. The order of the servers decides
their roles. A singular such as \`participant\` selects the first one. \`majority\` and \`minority\` count only the servers that vote.

| protocols | roles |
| --- | --- |
| \`redlock\`, \`zookeeper\`, \`etcd\` | \`holder\`: the client that holds a lock, or else the next one to acquire it. \`resource\`: the last server, which is added as \`store\` if you list only an odd number of lock servers. \`primary\` with Redis replication |
| \`commit\`, \`three-phase\`, \`paxos-commit\`, \`tcc\`, \`saga\` | \`coordinator\`, then \`participants\` |
| \`percolator\` | \`oracle\`, then \`participants\`. \`coordinator\`: the client that last prewrote or committed |
| \`messaging\` | \`producers\`, \`broker\`, \`consumers\` |
| \`notification\` | \`source\`, \`notifiers\`, \`receivers\` |
| \`tiers\` | the name of a tier, \`cache\`, \`database\` |

Where no server leads, \`leader\` selects the coordinator, oracle, broker or notifier. If all servers are alike, the random
faults that a profile aims at the leader hit any one of them.

In \`groups\`, \`rest\` is every other server, and every other client if a group has one. \`[[leader, minority], rest]\` puts the
leader into a minority.

## Regions

\`network.regions\` must place every server. If one link joins two regions, every pair needs one. A message inside a region has the settings of \`network\`,
unless a link such as \`between: [us, us]\` changes them. The link of a single node takes the settings that it omits from the link of its region.

In a fault, a region stands for its servers and clients. \`region of leader\` is the region that has the leader when the fault starts, and any other role or node can follow \`region of\`.
That form does not work in \`groups\`: use \`isolate\`, which cuts the whole region off.

## Synonyms

Common synonyms are read as the standard word, such as \`crash\` for \`kill\` or \`2pc\` for \`commit\`. Letter case, \`-\` and \`_\` do not matter,
and a single value may stand for a list. \`protocol: cache\` without
\`config.tiers\` runs a service, a cache and a database, and \`config\` then has the keys of the cache.
\`protocol: xa\` also sets \`config: { system: mariadb }\`.

${sections.map((key) => `## ${key}\n\n${renderKeys(key, scenario.properties[key])}`).join('\n\n')}

## experiment

\`shrink\` and \`corpus add\` write this section for a failed [experiment](service-checks.md#experiments). The editor schema describes its keys:
${listNames(race)} with \`requests-linearizable\`, and
${listNames(interruption)} with \`requests-atomic\`.

## faults

\`faults\` is a list of scheduled faults, each with these keys. A parameter's description starts with the kinds that take it.

${renderKeys('faults', faultList)}

For random faults, \`faults\` is the name of a profile, or a mapping with these keys:

${renderRows(listRows('faults', listKeys(profile)))}

[Weights](random-faults.md#weights) says what each name draws.

## Fault kinds

${renderTable(
  ['kind', 'effect'],
  fault.kind.description.split('\n').map((line) => {
    const [, kind, effect] = /^([^:]+): (.*)$/.exec(line);
    return [code(kind), effect];
  }),
)}

## Triggers

\`when\` has one of the keys \`mark\`, \`message\`, \`request\`, \`event\`, \`fault\` and \`operation\`, and optional filters.

${renderRows(listRows('trigger', triggerKeys, 'when.'))}

[Request triggers](request-triggers.md) describes ${REQUEST_KEYS.map(code).join(', ')}.

## Files with services

A file with \`services\` has no \`protocol\`, \`protocolFile\`, \`bug\`, \`topology\`, \`config\`, \`capacity\`, \`workload\` or \`script\`,
and only \`name\` and \`services\` are required. [Services, clients and mocks](services.md) describes their behaviour.

${renderRows(
  listRows(
    '',
    serviceKeys.map(([key, schema]) =>
      key === 'services' ? [key, { ...schema, additionalProperties: program }] : [key, schema],
    ),
  ),
)}

A [simulated server](presets.md) is written \`cache: redis\`, or with options: \`cache: { redis: { persistence: always } }\`.
\`http\` also takes routes: \`'GET /users/:id': { status, headers, body }\`.

${renderTable(['server', 'options'], serverRows)}
`;
}
