import { namePattern } from '../../search/documents/scenario-names.ts';
import { CONSISTENCY_LEVELS } from '../../checker/consistency/lattice/consistency.ts';
import { modelNameOf } from '../../protocols/kit/protocol.ts';
import { suggest } from '../../util/nearest.ts';
import { STORE_FIGURES } from '../../scenario/metrics/store-figure-table.ts';
import { figureUnit, protocolText } from '../../report/text/protocol-text.ts';
import {
  BUILT_IN_MEANINGS,
  BUILT_IN_PROPERTIES,
  DECLARABLE_PROPERTIES,
} from '../../scenario/checks/property-names.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import { figureTableOf, isStore } from '../../scenario/metrics/run-figures.ts';
import { DRAWN_KINDS, NEMESIS_PROFILES } from '../../sim/faults/nemesis-profile.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printLines } from '../io/output.ts';
import { PRESET_GROUPS } from '../search/presets.ts';
import { listScenarios } from '../search/list-scenarios.ts';
import { alignLeft, formatTable, measureWidest } from '../../util/text/table.ts';
import { displayName } from '../../util/aliases.ts';

export interface ListOptions {
  readonly protocols?: boolean;
  readonly bugs?: boolean;
  readonly properties?: boolean;
  readonly metrics?: boolean;
  readonly nemesis?: boolean;
  readonly presets?: boolean;
  readonly json?: boolean;
}

/** Implements `splitbrain list`. */
export function list(pattern: string | undefined, options: ListOptions): void {
  const json = options.json ?? false;
  if (options.protocols === true) listProtocols(pattern, json);
  else if (options.bugs === true) listBugs(pattern, json);
  else if (options.properties === true) listProperties(pattern, json);
  else if (options.metrics === true) listFigures(pattern, json);
  else if (options.nemesis === true) listNemesis(pattern, json);
  else if (options.presets === true) listPresets(pattern, json);
  else listScenarios(pattern, json);
}

/** Items, each with the names that select it. */
type Listed<T> = readonly (readonly [thing: T, names: readonly string[]])[];

/**
 * Returns a filter for the pattern, which can be applied to several lists. `known` holds the names
 * in all of them.
 * @throws CommandError (exit code 4) if the pattern matches none of those names.
 */
function chooser(
  pattern: string | undefined,
  what: string,
  known: readonly string[],
): <T>(listed: Listed<T>) => T[] {
  const isMatch = pattern === undefined ? () => true : namePattern(pattern);
  const isMeant = (name: string): boolean => isMatch(name) || isMatch(displayName(name));
  if (pattern !== undefined && !known.some(isMeant))
    throw new CommandError(
      `no ${what} matches "${pattern}": ${suggest(pattern, [...new Set(known.map(displayName))])}`,
      EXIT.nothingSelected,
    );
  return (listed) => listed.flatMap(([thing, names]) => (names.some(isMeant) ? [thing] : []));
}

function listProtocols(pattern: string | undefined, json: boolean): void {
  const chosen = chooser(pattern, 'protocol', Object.keys(PROTOCOLS));
  const protocols = chosen(Object.values(PROTOCOLS).map((one) => [one, [one.name]]));
  if (json) {
    print(
      JSON.stringify(
        {
          protocols: protocols.map((protocol) => {
            const {
              name,
              operations,
              messageTypes,
              marks,
              configKeys,
              configTable = {},
            } = protocol;
            return {
              name,
              model: modelNameOf(protocol),
              operations,
              messageTypes,
              marks,
              configKeys,
              config: Object.entries(configTable).map(
                ([key, { type, preset, sentence, example, needs }]) => ({
                  key,
                  type,
                  default: preset,
                  meaning: sentence,
                  example,
                  needs,
                }),
              ),
              figures: figureTableOf(protocol),
            };
          }),
        },
        null,
        2,
      ),
    );
    return;
  }
  for (const protocol of protocols) printLines(protocolText(protocol));
}

function listBugs(pattern: string | undefined, json: boolean): void {
  const all = Object.values(PROTOCOLS).flatMap(({ name, bugs: own }) =>
    own.map((bug) => ({ protocol: name, ...bug })),
  );
  const names = [...all.map(({ protocol }) => protocol), ...all.map(({ id }) => id)];
  const chosen = chooser(pattern, 'planted bug or protocol with planted bugs', names);
  const bugs = chosen(all.map((bug) => [bug, [bug.protocol, bug.id]]));
  if (json) {
    print(JSON.stringify({ bugs }, null, 2));
    return;
  }
  const rows = bugs.map(({ id, protocol, mutation, rarity, caughtBy }) => [
    protocol,
    id,
    rarity,
    `${mutation} [${caughtBy.map(displayName).join(', ')}]`,
  ]);
  printLines(formatTable(rows, { minWidths: [0, 0, 6] }));
}

function listPresets(pattern: string | undefined, json: boolean): void {
  const all = PRESET_GROUPS.flatMap(({ title, presets }) =>
    presets.map((preset) => ({ kind: title, ...preset })),
  );
  const chosen = chooser(
    pattern,
    'preset',
    all.map(({ name }) => name),
  );
  const presets = chosen(all.map((preset) => [preset, [preset.name]]));
  if (json) {
    print(JSON.stringify({ presets }, null, 2));
    return;
  }
  let group = '';
  for (const { kind, name, says, lacks } of presets) {
    if (kind !== group) print(`${group === '' ? '' : '\n'}${kind}`);
    group = kind;
    print(`  ${name}: ${says}`);
    print(`    not simulated: ${lacks}`);
  }
}

function listProperties(pattern: string | undefined, json: boolean): void {
  const all = Object.values(PROTOCOLS).flatMap(({ name, invariants: own }) =>
    own.map((invariant) => ({ protocol: name, ...invariant })),
  );
  const chosen = chooser(pattern, 'protocol or property', [
    ...DECLARABLE_PROPERTIES,
    ...all.flatMap(({ protocol, name }) => [protocol, name]),
  ]);
  const builtIn = chosen(BUILT_IN_PROPERTIES.map((name) => [name, [name]]));
  const levels = chosen(CONSISTENCY_LEVELS.map((name) => [name, [name]]));
  const invariants = chosen(all.map((one) => [one, [one.protocol, one.name]]));
  if (json) {
    const meanings = Object.fromEntries(builtIn.map((name) => [name, BUILT_IN_MEANINGS[name]]));
    print(JSON.stringify({ builtIn, meanings, levels, invariants }, null, 2));
    return;
  }
  for (const name of builtIn) print(`every run  ${displayName(name)}: ${BUILT_IN_MEANINGS[name]}`);
  if (levels.length > 0) print(`consistency levels: ${levels.join(', ')}`);
  for (const { protocol, name, statement, source } of invariants)
    print(`${protocol}  ${displayName(name)}: ${statement} (${source})`);
}

/**
 * All protocols whose clients read and write registers share the metrics listed under this name.
 */
const STORES = 'store';

function listFigures(pattern: string | undefined, json: boolean): void {
  const protocols = Object.values(PROTOCOLS);
  const stores = protocols.filter(isStore).map(({ name }) => name);
  const all = [
    ...STORE_FIGURES.map((figure) => ({ protocol: STORES, ...figure })),
    ...protocols.flatMap(({ name, figureTable = [] }) =>
      figureTable.map((figure) => ({ protocol: name, ...figure })),
    ),
  ];
  const namesOf = ({ protocol, name }: (typeof all)[number]): readonly string[] => [
    protocol,
    name,
    ...(protocol === STORES ? stores : []),
  ];
  const figures = chooser(
    pattern,
    'protocol or metric',
    all.flatMap(namesOf),
  )(all.map((figure) => [figure, namesOf(figure)]));
  if (json) {
    print(JSON.stringify({ figures, stores }, null, 2));
    return;
  }
  if (figures.some(({ protocol }) => protocol === STORES))
    print(
      `${STORES}: ${stores.join(', ')}, and any other protocol whose clients read and write registers`,
    );
  const rows = figures.map(({ protocol, name, unit, sentence }) => [
    protocol,
    displayName(name),
    figureUnit(unit),
    sentence,
  ]);
  printLines(formatTable(rows, { minWidths: [0, 0, 8] }));
}

function listNemesis(pattern: string | undefined, json: boolean): void {
  const [profileNames, allWords] = [Object.keys(NEMESIS_PROFILES), [...DRAWN_KINDS.keys()]];
  const known = [...profileNames, ...allWords];
  const chosen = chooser(pattern, 'fault profile or fault type', known);
  const profiles = chosen(Object.entries(NEMESIS_PROFILES).map((one) => [one, [one[0]]]));
  const words = chosen([...DRAWN_KINDS].map(([word, { says }]) => [[word, says] as const, [word]]));
  if (json) {
    const data = { profiles: Object.fromEntries(profiles), words: Object.fromEntries(words) };
    print(JSON.stringify(data, null, 2));
    return;
  }
  const width = measureWidest(allWords.map(displayName));
  if (profiles.length > 0)
    print(
      'Fault profiles, for `faults: default` or `faults: { profile: default, gap: [50ms, 200ms] }`',
    );
  for (const [name, { weights }] of profiles) {
    const drawn = Object.entries(weights).map(([word, weight]) => `${displayName(word)} ${weight}`);
    print(`  ${alignLeft(name, width)}  ${drawn.join(', ')}`);
  }
  if (words.length > 0)
    print('Fault types, for `faults: { weights: { kill-one: 2, drop-clients: 1 } }`');
  for (const [word, meaning] of words)
    print(`  ${alignLeft(displayName(word), width)}  ${meaning}`);
}
