import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';

import type { ScenarioDocument } from '../../search/documents/document.ts';
import { movedServices, simulationOfFile } from '../../scenario/compile/service-file.ts';
import { prepareChange } from '../../scenario/spec/split-faults.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import { CommandError } from '../io/exit-codes.ts';
import { loadScenario, readText, type ScenarioEntry } from './find-scenarios.ts';
import { writeScenarioFile } from '../runs/scenario-files.ts';
import { RESOLVED, serviceFiles } from '../runs/service-files.ts';

/** A key of a scenario file, with the value that it is given instead: `config.ttl=5s`, `faults.cut.for=2s`. */
interface Change {
  readonly path: readonly string[];
  readonly value: unknown;
  readonly written: string;
}

/** Options of commands that change keys. */
export interface ChangingOptions {
  readonly set?: readonly string[];
  /** Of a sweep: `network.latency=1ms,10ms,100ms`. */
  readonly over?: string;
}

/** What is changed together, as written after `--set`: of a sweep once for each value; none: nothing is changed. */
export function changesOf({ set = [], over }: ChangingOptions): readonly (readonly string[])[] {
  if (over === undefined) return set.length === 0 ? [] : [set];
  const { key, values } = sweptOver(over);
  return values.map((value) => [...set, `${key}=${value}`]);
}

/** @throws CommandError for what is no key with several values. */
export function sweptOver(over: string): { readonly key: string; readonly values: string[] } {
  const [, key, list] = /^([^=]+)=(.+)$/s.exec(over) ?? [];
  const values = list?.split(',').map((value) => value.trim()) ?? [];
  if (key === undefined || values.length < 2)
    throw new CommandError(
      `--over ${over}: expected a key and at least two values, such as network.latency=1ms,10ms,100ms`,
    );
  return { key, values };
}

/**
 * The same scenarios with some of their keys changed (`--set config.ttl=5s`), each written as a file of its own: that is what its
 * reproduction line names.
 */
export function withChanges(
  entries: readonly ScenarioEntry[],
  written: readonly string[] = [],
): readonly ScenarioEntry[] {
  if (written.length === 0) return entries;
  return entries.map(({ file, ...names }) => {
    // What is wrong in the file itself is told first, with its own lines.
    loadScenario(file);
    return { ...names, file: writeChanged(file, written) };
  });
}

/** Whether a scenario file brings its services: then it is code to load. */
export function hasOwnServices(file: string): boolean {
  return serviceFiles(file).includes(file);
}

/** Writes a scenario with other values of its keys, and returns the file. */
export function writeChanged(file: string, written: readonly string[]): string {
  const own = hasOwnServices(file);
  const document = parse(own ? readTextFile(file) : readText(file)) as ScenarioDocument;
  const changes = written.map(changeOf);
  for (const change of changes)
    setIn(document, { ...change, path: prepareChange(document, change.path, change.value) });
  const digest = createHash('sha256').update(written.join('\n')).digest('hex').slice(0, 8);
  const changed = join(RESOLVED, `${document.name}-${digest}.yaml`);
  const runnable = own ? withServices(document, changes, file) : document;
  writeScenarioFile(changed, runnable, { head: [`${file} with ${written.join(', ')}`] });
  return changed;
}

/** Keys of a file with services that make another program of it; the others only say how that is run. */
const PROGRAM_KEYS: readonly string[] = [
  'name',
  'services',
  'clients',
  'model',
  'consistency',
  'promises',
];

/** Where the services are as they were, a scenario for them: what is found with it can be kept without this copy. */
function withServices(
  document: Readonly<Record<string, unknown>>,
  changes: readonly Change[],
  file: string,
): Partial<ScenarioDocument> {
  if (changes.some(({ path }) => PROGRAM_KEYS.includes(path[0]!)))
    return movedServices(document, dirname(file), RESOLVED);
  return simulationOfFile(JSON.stringify(document), file, false).scenario;
}

/** @throws CommandError for what is no `key=value`. */
function changeOf(written: string): Change {
  const [, path, value] = /^([^=]+)=(.*)$/s.exec(written) ?? [];
  if (path === undefined || value === undefined || path.split('.').includes(''))
    throw new CommandError(
      `--set ${written}: expected a key of the scenario file and its value, such as config.ttl=5s or topology.servers=5`,
    );
  try {
    // Places are told as `faults[0].at`.
    const keys = path.trim().replaceAll(/\[(\d+)\]/g, '.$1');
    return { path: keys.split('.'), value: parse(value) as unknown, written };
  } catch {
    throw new CommandError(`--set ${written}: ${value} is no value that YAML can read`);
  }
}

function setIn(document: Record<string, unknown>, { path, value, written }: Change): void {
  let place: object = document;
  for (const [depth, key] of path.entries()) {
    const name = Array.isArray(place) ? placeInList(place, key, written) : key;
    const inner: unknown = Object.hasOwn(place, name) ? place[name as never] : undefined;
    const next = typeof inner === 'object' && inner !== null ? inner : {};
    const isLast = depth === path.length - 1;
    Object.defineProperty(place, name, { value: isLast ? value : next, ...PLAIN });
    place = next;
  }
}

/** Of what is in a list, such as a fault, by its `id`, or by its number from 0 on. */
function placeInList(list: readonly unknown[], key: string, written: string): string {
  const ids = list.map((item) => (item as { readonly id?: unknown } | null)?.id);
  const place = ids.includes(key) ? ids.indexOf(key) : Number(key);
  if (Object.hasOwn(list, place)) return String(place);
  const known = ids.map((id, at) => (typeof id === 'string' ? id : `[${at}]`)).join(', ');
  throw new CommandError(`--set ${written}: there is no ${key} in the list, which has ${known}`);
}

/** Also for names that every object has, such as `constructor`. */
const PLAIN = { enumerable: true, writable: true, configurable: true };
