// After a schema error, the compiler still checks the rest of the file, so that the user sees every
// error at once. It runs on a copy without the invalid values, and the errors that only follow from
// those changes are left out.

import type { z } from 'zod';

import { narrowIssues, PARSE_OPTIONS, type Problems } from '../spec/problems.ts';
import { scenarioSchema, type WrittenScenario } from '../spec/schema.ts';
import { Draft } from '../spec/spelling/draft.ts';
import { getValueAt, type Path } from '../../util/index.ts';

/** Stand-ins for required values and list items, by path. `0` stands for any index. */
const STAND_INS: Readonly<Record<string, unknown>> = {
  name: 'scenario',
  title: '',
  protocol: '',
  duration: '366d',
  topology: { servers: 3, clients: 3 },
  'topology.servers': 3,
  'topology.clients': 3,
  'workload.mix': {},
  'faults.0': { kind: 'kill', for: '1s' },
  'faults.0.kind': 'kill',
  'faults.0.for': '1s',
  'faults.0.until': '366d',
  'script.0': { client: 'c1', do: '' },
  'script.0.client': 'c1',
  'script.0.do': '',
  'require.events.0': { mark: '' },
};
/** Each round replaces values at least one level higher, and no schema path is longer. */
const MAX_ROUNDS = 10;

const NODE_KEYS = ['target', 'from', 'to', 'node', 'groups', 'links', 'client', 'clocks', 'nodes'];
const SIZE_KEYS = [...NODE_KEYS, 'kind', 'liveness', 'states', 'weights', 'profile'];
const PROTOCOL_SECTIONS = [
  'config',
  'bug',
  'assumes',
  'properties',
  'require',
  'liveness',
  'idle',
  'capacity',
];
const PROTOCOL_KEYS = ['mix', 'values', 'do', 'key', 'value', 'mark', 'message', 'type', 'types'];

/**
 * Returns a copy of the document that passes the schema, or null if there is none. From now on,
 * `problems` ignores the errors that follow from the replaced values.
 */
export function repairDocument(
  document: unknown,
  problems: Problems,
  isProtocolKnown: boolean,
): WrittenScenario | null {
  const draft = new Draft(document);
  const replaced: Path[] = [];
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const parsed = scenarioSchema.safeParse(draft.value, PARSE_OPTIONS);
    if (parsed.success) {
      problems.ignore(
        (path, key) =>
          followsFromReplacement(path, key, replaced) ||
          (!isProtocolKnown && dependsOnProtocol(path, getValueAt(document, path))),
      );
      return parsed.data;
    }
    const issues = narrowIssues(parsed.error.issues, draft.value);
    for (const path of issues.flatMap(listInvalidPaths)) replaced.push(replace(draft, path));
  }
  return null;
}

function listInvalidPaths(issue: z.core.$ZodIssue): Path[] {
  const path = issue.path as Path;
  return issue.code === 'unrecognized_keys' ? issue.keys.map((key) => [...path, key]) : [path];
}

/** Replaces or removes the value at `path`, or else the closest value above it. Returns its path. */
function replace(draft: Draft, path: Path): Path {
  const pattern = toStoredPath(path).map((part) => (typeof part === 'number' ? 0 : part));
  const key = pattern.join('.');
  if (Object.hasOwn(STAND_INS, key)) draft.set(path, STAND_INS[key]);
  else if (path.length > 1 && (typeof path.at(-1) === 'number' || !draft.has(path)))
    return replace(draft, path.slice(0, -1));
  else draft.set(path, undefined);
  return toStoredPath(path);
}

/** The compiler reports paths of the stored form. */
function toStoredPath(path: Path): Path {
  return path[0] === 'faults' && path[1] === 'scheduled' ? ['faults', ...path.slice(2)] : path;
}

function followsFromReplacement(path: Path, key: string | undefined, replaced: Path[]): boolean {
  const full = key === undefined ? path : [...path, key];
  return replaced.some((one) => {
    if (startsWith(full, one)) return true;
    const [section, index, field] = one;
    if (section === 'topology')
      return (
        ['workload', 'config', 'nemesis'].includes(path.join()) || includesAny(full, SIZE_KEYS)
      );
    if (section === 'config' || section === 'protocol') return full[0] === 'config';
    if (section === 'script' && (index === undefined || field === 'id'))
      return includesAny(full, ['operation', 'outcomes']);
    if (section === 'faults' && field === 'id') return includesAny(full, ['fault', 'sinceFault']);
    if (typeof index !== 'number') return startsWith(one, full) || isSibling(one, path, key);
    // The rules between the keys of a fault or a step cannot be checked if one of them is invalid.
    const isSameItem = full[0] === section && full[1] === index;
    const isRule = key !== undefined && path.length === 2 && key !== 'at' && key !== 'id';
    return isSameItem && (isRule || full[2] === 'value' || (field === 'kind' && full[2] === 'to'));
  });
}

/** A rule between keys, such as "`slots` needs `service`", is reported on one of the keys. */
function isSibling(replaced: Path, path: Path, key: string | undefined): boolean {
  const isNameList = ['properties', 'mix', 'metrics'].includes(String(path.at(-1)));
  return key !== undefined && !isNameList && path.length > 0 && startsWith(replaced, path);
}

function dependsOnProtocol(path: Path, value: unknown): boolean {
  const mayBeRole = typeof value === 'string' && !/\d/.test(value);
  return (
    PROTOCOL_SECTIONS.includes(String(path[0])) ||
    includesAny(path, PROTOCOL_KEYS) ||
    path.join() === 'workload' ||
    (includesAny(path, NODE_KEYS) && mayBeRole)
  );
}

function startsWith(path: Path, prefix: Path): boolean {
  return prefix.every((part, index) => path[index] === part);
}

function includesAny(path: Path, keys: readonly string[]): boolean {
  return path.some((part) => keys.includes(String(part)));
}
