import { nearestWord } from '../../../util/nearest.ts';
import { ConfigError } from '../definition/config.ts';

/** What a row may go by: what the rows above it came to, under the names of their fields, and how many servers there are. */
export interface Above {
  readonly config: Readonly<Record<string, unknown>>;
  readonly servers: number;
}

/** One key of a `config:` section: the parser, the schema for editors, `list --protocols` and the reference go by it. */
export interface ConfigRow<Value = unknown, Unit extends string = string> {
  /** What one may write, in words: `duration`. */
  readonly type: string;
  /** What it is when a file leaves it out: as a file would write it, or in words. */
  readonly preset: string;
  /** What it is about, one sentence. */
  readonly sentence: string;
  /** A value as one might write it, where the preset is none. */
  readonly example?: string;
  /** What it has no effect without, and is refused without: `extend: auto`, or a key that must not be 0. */
  readonly needs?: string;
  /** JSON Schema of the value. */
  readonly schema: Readonly<Record<string, unknown>>;
  /** Ends the name of its field in the parsed configuration: `Us` when that is a time, else nothing. */
  readonly unit: Unit;
  /** `undefined`: the file leaves it out. @throws ConfigError */
  read(key: string, value: unknown, above: Above): Value;
}

export type ConfigTable = Readonly<Record<string, ConfigRow>>;

/** The parsed configuration: `ttl: duration(...)` becomes `ttlUs: number`. */
export type ConfigOf<Table extends ConfigTable> = {
  readonly [Key in keyof Table & string as `${Key}${Table[Key]['unit']}`]: ReturnType<
    Table[Key]['read']
  >;
};

/** Reads a `config:` section; what remains to be checked are rules between keys. @throws ConfigError */
export function readConfig<Table extends ConfigTable>(
  protocol: string,
  table: Table,
  input: Readonly<Record<string, unknown>>,
  servers: number,
): ConfigOf<Table> {
  refuseUnknown(protocol, table, input);
  return readRows(table, input, servers);
}

/** Refuses keys that are in no row, and keys without a value. @throws ConfigError */
function refuseUnknown(
  protocol: string,
  table: ConfigTable,
  input: Readonly<Record<string, unknown>>,
): void {
  for (const key of Object.keys(input))
    if (!Object.hasOwn(table, key))
      throw new ConfigError(key, `${protocol} has no config key "${key}"`, fixFor(key, table));
  for (const [key, value] of Object.entries(input))
    if (value === null)
      throw new ConfigError(key, `${key} has no value`, 'write one, or leave the key out');
}

/** As {@link readConfig}, of a section that may have other keys besides. @throws ConfigError */
export function readRows<Table extends ConfigTable>(
  table: Table,
  input: Readonly<Record<string, unknown>>,
  servers: number,
): ConfigOf<Table> {
  const config: Record<string, unknown> = {};
  for (const [key, row] of Object.entries(table))
    config[`${key}${row.unit}`] = row.read(key, input[key], { config, servers });
  for (const [key, { needs }] of Object.entries(table))
    if (needs !== undefined && input[key] !== undefined && !isGiven(needs, table, config))
      throw new ConfigError(
        key,
        `${key} has no effect without ${needs}`,
        `write ${needs}, or leave ${key} out`,
      );
  return config as ConfigOf<Table>;
}

function isGiven(
  needs: string,
  table: ConfigTable,
  config: Readonly<Record<string, unknown>>,
): boolean {
  const [key, word] = needs.split(': ') as [string, string?];
  const value = config[`${key}${table[key]!.unit}`];
  return word === undefined ? value !== 0 && value !== null : String(value) === word;
}

/** What there is to say of a row beside its type and its preset. */
export function meaningOf({ sentence, needs, example }: ConfigRow): string {
  const more = [
    ...(needs === undefined ? [] : [`Only with ${needs}.`]),
    ...(example === undefined ? [] : [`Example: ${example}`]),
  ];
  return [sentence, ...more].join(' ');
}

/** The same by key, as `ProtocolDefinition.configKeys` has it. */
export function meaningsOf(table: ConfigTable): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(table).map(([key, row]) => [key, meaningOf(row)]));
}

/** The table without some keys: for a protocol that shares the others. */
export function withoutKeys(table: ConfigTable, keys: readonly string[]): ConfigTable {
  return Object.fromEntries(Object.entries(table).filter(([key]) => !keys.includes(key)));
}

function fixFor(key: string, table: ConfigTable): string {
  const nearest = nearestWord(key, Object.keys(table));
  if (nearest !== null) return `did you mean "${nearest}"?`;
  return `known keys: ${Object.keys(table).join(', ')}`;
}
