import { existsSync } from 'node:fs';

import { compileNamePattern } from '../../search/index.ts';
import { CONSISTENCIES } from '../../checker/index.ts';
import { getModelName } from '../../protocols/index.ts';
import { alignLeft, formatTable, measureWidest, suggest } from '../../util/index.ts';
import {
  BUILT_IN_DESCRIPTIONS,
  BUILT_IN_PROPERTIES,
  DECLARABLE_PROPERTIES,
  isStore,
  listMetricDefinitions,
  listServerMetrics,
  PROTOCOLS,
  STORE_METRICS,
  toRunSubject,
  type Scenario,
} from '../../scenario/index.ts';
import { formatMetricUnit, formatProtocol, formatProtocolList } from '../../report/index.ts';
import {
  AUTO_PROFILE,
  NEMESIS_PROFILES,
  SCHEDULED_ONLY_KINDS,
  WEIGHT_NAMES,
} from '../../sim/index.ts';
import { listDefaultScenarios } from '../inputs/default-scenarios.ts';
import { loadProjectSubjects, loadSubjects } from '../inputs/list-subjects.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printLines } from '../io/output.ts';
import { listScenarios } from '../search/list-scenarios.ts';
import {
  describeWeight,
  listSubjectBugs,
  listSubjectFaults,
  listSubjectMetrics,
  listSubjectProperties,
  type Row,
} from '../search/subject-lists.ts';

export interface ListOptions {
  readonly protocols?: boolean;
  readonly bugs?: boolean;
  readonly properties?: boolean;
  readonly metrics?: boolean;
  readonly nemesis?: boolean;
  readonly presets?: boolean;
  readonly json?: boolean;
}

interface List {
  readonly word: string;
  readonly option: keyof ListOptions;
  readonly show: (pattern: string | undefined, json: boolean) => void | Promise<void>;
  /** Lists the part that applies to one subject. */
  readonly select?: (scenario: Scenario) => Row[];
}

const LISTS: readonly List[] = [
  { word: 'protocols', option: 'protocols', show: listProtocols },
  { word: 'bugs', option: 'bugs', show: listBugs, select: listSubjectBugs },
  { word: 'properties', option: 'properties', show: listProperties, select: listSubjectProperties },
  { word: 'metrics', option: 'metrics', show: listMetrics, select: listSubjectMetrics },
  { word: 'faults', option: 'nemesis', show: listNemesis, select: listSubjectFaults },
  { word: 'presets', option: 'presets', show: listPresets },
];

const SCHEDULED_ONLY = `Only in a schedule: ${SCHEDULED_ONLY_KINDS.join(', ')}`;

/** Implements `splitbrain list`. */
export async function list(
  pattern: string | undefined,
  scenario: string | undefined,
  options: ListOptions,
): Promise<void> {
  const json = options.json ?? false;
  const byOption = LISTS.find(({ option }) => options[option] === true);
  const chosen = byOption ?? LISTS.find(({ word }) => word === pattern);
  const filter = chosen?.word === pattern ? undefined : pattern;
  if (scenario !== undefined) {
    if (chosen?.select === undefined || filter !== undefined)
      throw new CommandError(
        'too many arguments: only faults, metrics, properties and bugs take a scenario. Put several search terms in quotes',
      );
    listForSubjects(chosen, loadSubjects([scenario]), json);
  } else if (chosen === undefined) {
    // The scenarios of a module are known only once it is loaded.
    if (pattern === undefined && !json && listDefaultScenarios().some(resolveCodeFile))
      await loadProjectSubjects();
    // A folder with that name selects only its own scenarios.
    listScenarios(pattern === 'scenarios' && !existsSync(pattern) ? undefined : pattern, json);
  } else {
    if (filter === undefined && !json && chosen.select !== undefined) {
      const subjects = (await loadProjectSubjects()).filter(
        (one) => chosen.select!(one).length > 0,
      );
      listForSubjects(chosen, subjects, false);
      if (subjects.length > 0) print(`\nAll ${chosen.word}:`);
    }
    await chosen.show(filter, json);
  }
}

function listForSubjects(
  { word, select }: List,
  scenarios: readonly Scenario[],
  json: boolean,
): void {
  if (json) {
    const subjects = scenarios.map((one) => ({
      name: one.name,
      [word]: Object.fromEntries(select!(one)),
    }));
    print(JSON.stringify({ subjects }, null, 2));
    return;
  }
  for (const [index, scenario] of scenarios.entries()) {
    const rows = select!(scenario);
    print(
      `${index === 0 ? '' : '\n'}The ${word} that apply to ${scenario.name}:${rows.length === 0 ? ' none' : ''}`,
    );
    printRows(rows);
    if (word === 'faults' && scenario.subject.planner !== undefined) print(SCHEDULED_ONLY);
  }
}

function printRows(rows: readonly Row[], width = measureWidest(rows.map(([name]) => name))): void {
  for (const [name, description] of rows) print(`  ${alignLeft(name, width)}  ${description}`);
}

/** Items, each with the names that select it. */
type Listed<T> = readonly (readonly [thing: T, names: readonly string[]])[];

/**
 * Returns a filter for the pattern, which can be applied to several lists. `known` holds the names
 * in all of them.
 * @throws CommandError (exit code 4) if the pattern matches none of those names.
 */
function createFilter(
  pattern: string | undefined,
  what: string,
  known: readonly string[],
): <T>(listed: Listed<T>) => T[] {
  const matches = pattern === undefined ? () => true : compileNamePattern(pattern);
  if (pattern !== undefined && !known.some(matches))
    throw new CommandError(
      `no ${what} matches "${pattern}": ${suggest(pattern, [...new Set(known)])}`,
      EXIT.nothingSelected,
    );
  return (listed) => listed.flatMap(([item, names]) => (names.some(matches) ? [item] : []));
}

function listProtocols(pattern: string | undefined, json: boolean): void {
  const filter = createFilter(pattern, 'protocol', Object.keys(PROTOCOLS));
  const protocols = filter(Object.values(PROTOCOLS).map((one) => [toRunSubject(one), [one.name]]));
  if (json) {
    print(
      JSON.stringify(
        {
          protocols: protocols.map((protocol) => {
            const { name, operations, messageTypes, marks, configKeys, options = {} } = protocol;
            return {
              name,
              model: getModelName(protocol),
              operations,
              messageTypes,
              marks,
              configKeys,
              config: Object.entries(options).map(
                ([key, { type, preset, sentence, example, needs }]) => ({
                  key,
                  type,
                  default: preset,
                  meaning: sentence,
                  example,
                  needs,
                }),
              ),
              figures: listMetricDefinitions(protocol),
            };
          }),
        },
        null,
        2,
      ),
    );
    return;
  }
  printLines(
    pattern === undefined ? formatProtocolList(protocols) : protocols.flatMap(formatProtocol),
  );
}

function listBugs(pattern: string | undefined, json: boolean): void {
  const all = Object.values(PROTOCOLS).flatMap(({ name, bugs: own }) =>
    own.map((bug) => ({ protocol: name, ...bug })),
  );
  const names = [...all.map(({ protocol }) => protocol), ...all.map(({ id }) => id)];
  const filter = createFilter(pattern, 'planted bug or protocol with planted bugs', names);
  const bugs = filter(all.map((bug) => [bug, [bug.protocol, bug.id]]));
  if (json) {
    print(JSON.stringify({ bugs }, null, 2));
    return;
  }
  const rows = bugs.map(({ id, protocol, mutation, rarity, caughtBy }) => [
    protocol,
    id,
    rarity,
    `${mutation} [${caughtBy.join(', ')}]`,
  ]);
  printLines(formatTable(rows, { minWidths: [0, 0, 6] }));
}

async function listPresets(pattern: string | undefined, json: boolean): Promise<void> {
  const { listPresetGroups } = await import('../search/presets.ts');
  const all = listPresetGroups().flatMap(({ title, presets }) =>
    presets.map((preset) => ({ kind: title, ...preset })),
  );
  const filter = createFilter(
    pattern,
    'preset',
    all.map(({ name }) => name),
  );
  const presets = filter(all.map((preset) => [preset, [preset.name]]));
  if (json) {
    print(JSON.stringify({ presets }, null, 2));
    return;
  }
  let group = '';
  for (const { kind, name, description, lacks } of presets) {
    if (kind !== group) print(`${group === '' ? '' : '\n'}${kind}`);
    group = kind;
    print(`  ${name}: ${description}`);
    print(`    not simulated: ${lacks}`);
  }
}

function listProperties(pattern: string | undefined, json: boolean): void {
  const all = Object.values(PROTOCOLS).flatMap(({ name, invariants: own }) =>
    own.map((invariant) => ({ protocol: name, ...invariant })),
  );
  const filter = createFilter(pattern, 'protocol or property', [
    ...DECLARABLE_PROPERTIES,
    ...all.flatMap(({ protocol, name }) => [protocol, name]),
  ]);
  const builtIn = filter(BUILT_IN_PROPERTIES.map((name) => [name, [name]]));
  const levels = filter(CONSISTENCIES.map((name) => [name, [name]]));
  const invariants = filter(all.map((one) => [one, [one.protocol, one.name]]));
  if (json) {
    const meanings = Object.fromEntries(builtIn.map((name) => [name, BUILT_IN_DESCRIPTIONS[name]]));
    print(JSON.stringify({ builtIn, meanings, levels, invariants }, null, 2));
    return;
  }
  for (const name of builtIn) print(`every run  ${name}: ${BUILT_IN_DESCRIPTIONS[name]}`);
  if (levels.length > 0) print(`consistency levels: ${levels.join(', ')}`);
  for (const { protocol, name, statement, source } of invariants)
    print(`${protocol}  ${name}: ${statement} (${source})`);
}

/**
 * All protocols whose clients read and write registers share the metrics listed under this name.
 */
const STORES = 'store';

function listMetrics(pattern: string | undefined, json: boolean): void {
  const protocols = Object.values(PROTOCOLS);
  const stores = protocols.filter(isStore).map(({ name }) => name);
  const all = [
    ...STORE_METRICS.map((metric) => ({ protocol: STORES, ...metric })),
    ...listServerMetrics(['SERVER']).map((metric) => ({ protocol: 'capacity', ...metric })),
    ...protocols.flatMap(({ name, figureTable = [] }) =>
      figureTable.map((metric) => ({ protocol: name, ...metric })),
    ),
  ];
  const listNames = ({ protocol, name }: (typeof all)[number]): readonly string[] => [
    protocol,
    name,
    ...(protocol === STORES ? stores : []),
  ];
  const metrics = createFilter(
    pattern,
    'protocol or metric',
    all.flatMap(listNames),
  )(all.map((metric) => [metric, listNames(metric)]));
  if (json) {
    print(JSON.stringify({ figures: metrics, stores }, null, 2));
    return;
  }
  if (metrics.some(({ protocol }) => protocol === STORES))
    print(
      `${STORES}: ${stores.join(', ')}, and any other protocol whose clients read and write registers`,
    );
  const rows = metrics.map(({ protocol, name, unit, sentence }) => [
    protocol,
    name,
    formatMetricUnit(unit),
    sentence,
  ]);
  printLines(formatTable(rows, { minWidths: [0, 0, 8] }));
}

const AUTO_DESCRIPTION =
  'for services: outages, deploys, connection faults and slowness, aimed at their requests';

function listNemesis(pattern: string | undefined, json: boolean): void {
  const [profileNames, allTypes] = [Object.keys(NEMESIS_PROFILES), WEIGHT_NAMES];
  const known = [AUTO_PROFILE, ...profileNames, ...allTypes];
  const filter = createFilter(pattern, 'fault profile or fault type', known);
  const profiles = filter(Object.entries(NEMESIS_PROFILES).map((one) => [one, [one[0]]]));
  const auto = filter([[[AUTO_PROFILE, AUTO_DESCRIPTION] as const, [AUTO_PROFILE]]]);
  const types = filter<Row>(WEIGHT_NAMES.map((name) => [[name, describeWeight(name)], [name]]));
  if (json) {
    const data = { profiles: Object.fromEntries(profiles), words: Object.fromEntries(types) };
    print(JSON.stringify({ ...data, ...Object.fromEntries(auto) }, null, 2));
    return;
  }
  const width = measureWidest(allTypes);
  if (profiles.length + auto.length > 0)
    print(
      'Fault profiles, for `faults: default` or `faults: { profile: default, gap: [50ms, 200ms] }`',
    );
  for (const [name, meaning] of auto) print(`  ${alignLeft(name, width)}  ${meaning}`);
  for (const [name, { weights }] of profiles) {
    const weighted = Object.entries(weights).map(([type, weight]) => `${type} ${weight}`);
    print(`  ${alignLeft(name, width)}  ${weighted.join(', ')}`);
  }
  if (types.length > 0) print('Fault types, for `faults: { weights: { kill: 2, partition: 1 } }`');
  printRows(types, width);
  if (pattern === undefined) print(SCHEDULED_ONLY);
}
