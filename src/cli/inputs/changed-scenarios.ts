import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';

import { isSuite, type ScenarioDocument } from '../../search/index.ts';
import {
  findStandardWord,
  isFromSimulation,
  listKeysAt,
  prepareChange,
  prepareStoredChange,
  PROTOCOLS,
  readCompletedDocument,
  SYNONYMS,
  takeFaultId,
  toRunSubject,
  MAX_CLIENTS,
} from '../../scenario/index.ts';
import { isMapping, maskSecrets, readTextFile } from '../../util/index.ts';
import { upgradeScenario } from '../../upgrade/index.ts';
import { recordOrigin } from '../../report/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { isBundled, loadScenario, readSource, type ScenarioEntry } from './find-scenarios.ts';
import { parseGrid } from './grid.ts';
import { listProtocolOverrides } from './protocol-option.ts';
import { writeScenarioFile } from '../runs/scenario-files.ts';
import { listServiceFiles } from '../runs/service-files.ts';
import { prepareOutputPath } from '../io/output-path.ts';
import { getServicesFiles } from './module-loader.ts';

export const RUN_TO_END = 'runToEnd=true';
const SERVICE_KEYS: readonly string[] = ['compose', 'services', 'hosts'];

/** An override of one scenario key, such as `config.ttl=5s` or `faults.cut.for=2s`. */
interface Change {
  readonly path: readonly string[];
  readonly value: unknown;
  readonly text: string;
}

/** The command options that override scenario keys. */
export interface OverrideOptions {
  readonly set?: readonly string[];
  /** The `--over` options of `sweep`, such as `network.latency=1ms,10ms,100ms`. */
  readonly over?: readonly string[];
}

/**
 * Returns one list of `key=value` overrides for each variant to run: one per cell of a sweep, one
 * for `--set` alone, and none otherwise.
 */
export function listOverrideSets({
  set = [],
  over,
}: OverrideOptions): readonly (readonly string[])[] {
  if (over === undefined) return set.length === 0 ? [] : [set];
  const { keys, cells } = parseGrid(over);
  return cells.map((values) => [...set, ...keys.map((key, index) => `${key}=${values[index]!}`)]);
}

/**
 * Applies `--set` overrides. Each changed scenario is written to a file, so that the reproduction
 * command can refer to it.
 */
export function withChanges(
  entries: readonly ScenarioEntry[],
  set: readonly string[] = [],
  swarm = false,
): readonly ScenarioEntry[] {
  const originals = new Map<string, string>();
  return entries.map(({ file, ...names }) => {
    const written = [...listProtocolOverrides(file), ...set];
    if (written.length === 0) return { ...names, file };
    // Load the original first, so that its errors are reported with its own line numbers.
    const { name } = loadScenario(file);
    // The copies are named after their scenarios, so one would replace the other.
    if (originals.has(name))
      throw new CommandError(
        `${originals.get(name)!} and ${file} are both named ${name}, so --set cannot tell them apart. Change one \`name\`, or run them separately`,
      );
    originals.set(name, file);
    return { ...names, file: writeChanged(file, written, swarm) };
  });
}

/** Returns true if a scenario file defines services, and so must be loaded like a module. */
export function definesServices(file: string): boolean {
  return listServiceFiles(file).includes(file);
}

/** Writes a copy of a scenario with the overrides applied, and returns the copy's path. */
export function writeChanged(file: string, set: readonly string[], swarm = false): string {
  const hasServicesKey = definesServices(file);
  const written = hasServicesKey ? set.map(hideSecrets) : set;
  const document = (
    hasServicesKey
      ? upgradeScenario(parse(readTextFile(file)))
      : readCompletedDocument(readSource(file), file, PROTOCOLS)
  ) as ScenarioDocument;
  const isStored =
    !hasServicesKey &&
    typeof readSource(file) !== 'string' &&
    isFromSimulation(toRunSubject(PROTOCOLS[document.protocol]!));
  const changes = written
    .map(parseChange)
    .map((change) => resolveClientCount(change, hasServicesKey ? null : document))
    .map((change) =>
      isStored
        ? { ...change, value: prepareStoredChange(document, change.path.join('.'), change.value) }
        : change,
    );
  const ofAdapter = changes.find(({ path }) => path[0] === 'adapter');
  if (isStored && ofAdapter !== undefined)
    throw new CommandError(
      `--set ${ofAdapter.text}: \`adapter\` defines the code under test, so change it in ${file}. For the size of the cluster, use --set topology.servers=5`,
    );
  const ofServices = changes.find(({ path }) => SERVICE_KEYS.includes(path[0]!));
  if (!hasServicesKey && ofServices !== undefined)
    throw new CommandError(
      `--set ${ofServices.text}: \`${ofServices.path[0]!}\` can be overridden only in a YAML file that defines services, so change it in ${isStored ? file : 'the file that defines them'}`,
    );
  if (!hasServicesKey) fitLevelSuite(document, changes, file);
  const keys = changes.map((change) =>
    applyChange(document, { ...change, path: prepareChange(document, change.path, change.value) }),
  );
  const pins = (swarm || isSuite(document)) && { pinned: [...(document.pinned ?? []), ...keys] };
  const digest = createHash('sha256').update(written.join('\n')).digest('hex').slice(0, 8);
  const changed = prepareOutputPath('resolved', `${document.name}-${digest}.yaml`);
  const runnable = hasServicesKey
    ? withServices(document, changes, file)
    : { ...document, ...pins };
  writeScenarioFile(changed, runnable, {
    head: [maskSecrets(`${file} with ${written.join(', ')}`)],
  });
  recordOrigin(changed, { file, overrides: written });
  return changed;
}

/** Overrides are stored and printed, and must still work when they are read again. */
function hideSecrets(override: string): string {
  const { path, value } = parseChange(override);
  if (!SERVICE_KEYS.includes(path[0]!)) return override;
  const hidden = getServicesFiles().hideOverride(path, value);
  if (isDeepStrictEqual(hidden, value)) return override;
  return `${override.split('=', 1)[0]!}=${typeof hidden === 'string' ? hidden : JSON.stringify(hidden)}`;
}

/** Prepares the suite of a level for a user's store. */
function fitLevelSuite(document: ScenarioDocument, changes: readonly Change[], file: string): void {
  const read = (key: 'protocol' | 'suiteLevel'): unknown =>
    changes.findLast(({ path }) => path.join('.') === key)?.value ?? document[key];
  const name = String(read('protocol'));
  if (read('suiteLevel') === undefined || !Object.hasOwn(PROTOCOLS, name)) return;
  const { basedOn } = toRunSubject(PROTOCOLS[name]!);
  if (!isBundled(file) || (basedOn ?? name) === document.protocol) return;
  // These settings only select the built-in store.
  delete document.config;
  if (PROTOCOLS[name]!.operations.includes('delete')) return;
  delete document.workload?.mix['delete'];
  delete document.workload?.deletedKeys;
}

/**
 * Directs `clients=N` to the key that holds the number of clients.
 * @param document Null for a services file.
 */
function resolveClientCount(change: Change, document: ScenarioDocument | null): Change {
  const { path, value, text } = change;
  if (path.join('.') !== 'clients') return change;
  if (document === null)
    return isMapping(value) ? change : { ...change, path: ['clients', 'count'] };
  const inTopology = { ...change, path: ['topology', 'clients'] };
  const { selfDriven, definition, listClients } = toRunSubject(PROTOCOLS[document.protocol]!);
  if (!selfDriven || definition !== undefined) return inTopology;
  if (listClients === undefined)
    throw new CommandError(
      `--set ${text}: ${document.name} runs no \`client\` function with a count. Change \`clients\` or \`nodes\` in its file`,
    );
  if (typeof value !== 'number' || !Number.isInteger(value) || value < 1 || value > MAX_CLIENTS)
    throw new CommandError(`--set ${text}: expected a number of clients from 1 to ${MAX_CLIENTS}`);
  return { ...inTopology, value: listClients(value) };
}

/**
 * Keys that change which program a services file defines. The other keys only affect how it runs.
 */
export const PROGRAM_KEYS: readonly string[] = [
  'name',
  ...SERVICE_KEYS,
  'clients',
  'model',
  'consistency',
];

/**
 * If the services are unchanged, the result refers to the original file for them. A saved failure
 * then does not depend on the generated copy.
 */
function withServices(
  document: Readonly<Record<string, unknown>>,
  changes: readonly Change[],
  file: string,
): Partial<ScenarioDocument> {
  if (changes.some(({ path }) => PROGRAM_KEYS.includes(path[0]!)))
    return getServicesFiles().copyServices(document, file, prepareOutputPath('resolved'));
  return getServicesFiles().compileServicesFile(document, file).scenario;
}

/** @throws CommandError unless the text is `key=value`. */
export function parseChange(written: string): Change {
  const [, path, value] = /^([^=]+)=(.*)$/s.exec(written) ?? [];
  if (path === undefined || value === undefined || path.split('.').includes(''))
    throw new CommandError(
      `--set ${written}: expected key=value, such as config.ttl=5s or topology.servers=5`,
    );
  try {
    // Error messages write paths as `faults[0].at`, so accept that form too.
    const keys = path.trim().replaceAll(/\[(\d+)\]/g, '.$1');
    return { path: keys.split('.'), value: parse(value) as unknown, text: written };
  } catch {
    throw new CommandError(`--set ${written}: ${value} is not a valid YAML value`);
  }
}

/** Returns the key that it changed, as the document spells it. */
function applyChange(
  document: Record<string, unknown>,
  { path, value, text: written }: Change,
): string {
  const names: string[] = [];
  let container: object = document;
  for (const [depth, key] of path.entries()) {
    const name = Array.isArray(container)
      ? findListIndex(container, key, written, path[0] === 'script' ? 'op' : 'f')
      : findKey(container, key, path.slice(0, depth));
    const inner: unknown = Object.hasOwn(container, name) ? container[name as never] : undefined;
    const next = typeof inner === 'object' && inner !== null ? inner : {};
    const isLast = depth === path.length - 1;
    Object.defineProperty(container, name, { value: isLast ? value : next, ...DATA_PROPERTY });
    container = next;
    names.push(name);
  }
  return names.join('.');
}

/** Returns the standard key, because the document has already been respelled. */
function findKey(mapping: object, key: string, parent: readonly string[]): string {
  if (parent[0] === 'config')
    return findStandardWord(key, Object.keys(mapping), SYNONYMS.config) ?? key;
  const isFault = parent[0] === 'faults' && 'kind' in mapping;
  return findStandardWord(key, listKeysAt(isFault ? ['faults', 0] : parent), SYNONYMS.keys) ?? key;
}

/** Finds a list item, such as a fault, by its `id`, its default id or its zero-based index. */
function findListIndex(
  list: readonly unknown[],
  key: string,
  written: string,
  prefix: 'f' | 'op',
): string {
  const own = list.map((item) => (item as { readonly id?: string } | null)?.id);
  const taken = new Set(own);
  const ids = list.map((item, index) => {
    const isFaultOrStep = isMapping(item) && ('kind' in item || 'do' in item);
    if (own[index] !== undefined || !isFaultOrStep) return own[index];
    return prefix === 'f' ? takeFaultId(taken, index) : `op${index + 1}`;
  });
  const container = ids.includes(key) ? ids.indexOf(key) : Number(key);
  if (Object.hasOwn(list, container)) return String(container);
  const known = ids.map((id, index) => (typeof id === 'string' ? id : `[${index}]`)).join(', ');
  throw new CommandError(`--set ${written}: the list has no item ${key}. Its items are ${known}`);
}

/** `defineProperty` with this descriptor also works for inherited names, such as `constructor`. */
const DATA_PROPERTY = { enumerable: true, writable: true, configurable: true };
