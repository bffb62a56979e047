import { z } from 'zod';

import type { FaultKey, KeyValues } from '../../sim/index.ts';
import { suggest, type Path } from '../../util/index.ts';
import { acceptsName } from '../../protocols/index.ts';
import { compileLatency } from './network.ts';
import { compileGroups, isGroupKeyword } from './groups.ts';
import { compileTarget, toNodeName, type Names } from './target.ts';
import type { WrittenValues } from '../spec/fault-schema.ts';
import type { Problems } from '../spec/problems.ts';
import * as values from '../spec/schema-values.ts';
import * as stored from '../spec/stored-values.ts';
import { DURATION_PATTERN, parseDurationUs, parsePercentPpm } from '../spec/units.ts';
import { MAX_DATE_MS, MIN_DATE_MS } from '../spec/dates.ts';

/** The context for reading one fault parameter from a scenario file. */
export interface ValueContext {
  /** The path of the value in the file. */
  readonly path: Path;
  readonly names: Names;
  readonly problems: Problems;
  /** The latest time at which the fault can start. */
  readonly beginsUs: number;
}

/** A node name inside a value, and its path within that value. */
export interface NamedNode {
  readonly name: string;
  readonly path: Path;
}

interface Reader<Value, Written> {
  /** The schema of the value in `schedule.json`. */
  readonly stored: z.ZodType;
  /** Converts the value from the scenario notation, and reports it if it is invalid. */
  readonly read: (written: Written, context: ValueContext) => Value;
  readonly nodes?: (value: Value) => readonly NamedNode[];
}

/** The reader for each parameter type. `write-values.ts` has the inverse. */
const READERS: {
  readonly [Type in keyof KeyValues]: Reader<KeyValues[Type], WrittenValues[Type]>;
} = {
  target: {
    stored: stored.target,
    read: (written, { path, names, problems }) =>
      compileTarget(written, names, problems, path.slice(0, -1), path.at(-1)!),
    nodes: (target) =>
      target.kind === 'nodes'
        ? target.names.map((name, index) => ({ name, path: ['names', index] }))
        : [],
  },
  node: {
    stored: z.string(),
    read: readNode,
    nodes: (name) => [{ name, path: [] }],
  },
  groups: {
    stored: z.array(stored.names),
    read: (groups, { path, names, problems }) => compileGroups(groups, names, problems, path),
    nodes: (groups) => listNestedNames(groups).filter(({ name }) => !isGroupKeyword(name)),
  },
  links: {
    stored: z.array(z.tuple([z.string(), z.string()])),
    read: readLinks,
    nodes: listNestedNames,
  },
  duration: { stored: stored.us, read: parseDurationUs },
  period: { stored: stored.us.positive(), read: readPeriod },
  delay: { stored: stored.us.positive(), read: readPeriod },
  change: { stored: z.int(), read: parseDurationUs },
  'earlier time': { stored: stored.us, read: readEarlierTime },
  times: {
    stored: z.array(stored.us),
    read: (times) => times.map(parseDurationUs),
  },
  chance: { stored: stored.ppm, read: parsePercentPpm },
  ppm: { stored: z.int(), read: (ppm) => ppm },
  latency: {
    stored: stored.latency.nullable(),
    read: (latency, { path, problems }) => compileLatency(latency, path, problems),
  },
  'message type': {
    stored: z.string(),
    read: (type, context) => readMessageType(type, context.path, context),
  },
  'message types': {
    stored: stored.names.nullable(),
    read: (types, context) =>
      types.map((type, index) => readMessageType(type, [...context.path, index], context)),
  },
  count: { stored: stored.nth, read: (count) => count },
  factor: { stored: z.int().min(2), read: (factor) => factor },
  text: { stored: z.string(), read: (text) => text },
  date: { stored: z.int().min(MIN_DATE_MS).max(MAX_DATE_MS), read: (text) => Date.parse(text) },
  status: { stored: values.status, read: (status) => status },
  'retry-after format': { stored: values.retryAfterFormat, read: (format) => format },
  connections: { stored: values.connections, read: (which) => which },
  flag: { stored: values.flag, read: (flag) => flag },
  'in flight': { stored: values.inFlight, read: (fate) => fate },
};

function getReader({ type }: FaultKey): Reader<unknown, unknown> {
  // The cast is safe because callers pass the value that belongs to this key.
  return READERS[type] as Reader<unknown, unknown>;
}

export function getStoredSchema(key: FaultKey): z.ZodType {
  const schema = getReader(key).stored;
  return key.isOmittable === true ? schema.optional() : schema;
}

export function readValue(key: FaultKey, written: unknown, context: ValueContext): unknown {
  return getReader(key).read(written, context);
}

export function listNodes(key: FaultKey, value: unknown): readonly NamedNode[] {
  return value === undefined ? [] : (getReader(key).nodes?.(value) ?? []);
}

function listNestedNames(lists: readonly (readonly string[])[]): readonly NamedNode[] {
  return lists.flatMap((list, index) =>
    list.map((name, position) => ({ name, path: [index, position] })),
  );
}

/** Reads the sender or receiver of a single message, which must be exactly one node. */
function readNode(
  written: string | readonly string[],
  { path, names, problems }: ValueContext,
): string {
  const known = [...names.servers, ...names.clients];
  const name = typeof written === 'string' ? toNodeName(written, names) : '';
  if (known.includes(name)) return name;
  problems.add(
    path,
    `expected the name of one node, got "${String(written)}"`,
    `write one of ${known.join(', ')}`,
  );
  return '';
}

function readPeriod(written: unknown, { path, problems }: ValueContext): number {
  const us = typeof written === 'string' ? parseDurationUs(written) : 0;
  if (us === 0) problems.add(path, 'expected one duration above 0', 'write a value such as 500ms');
  return us;
}

function readLinks(
  links: [string, string][],
  { path, names, problems }: ValueContext,
): [string, string][] {
  for (const [index, pair] of links.entries()) {
    compileTarget(pair, names, problems, path, index);
    if (pair[0] === pair[1])
      problems.add(
        [...path, index],
        `a link from "${pair[0]}" to itself`,
        'use two different nodes',
      );
  }
  return links.map(([a, b]) => [toNodeName(a, names), toNodeName(b, names)]);
}

/** Reads the time of a disk backup, which must be before the fault that restores it. */
function readEarlierTime(
  written: string | readonly string[],
  { path, problems, beginsUs }: ValueContext,
): number {
  const reject = (message: string, fix: string): void => {
    problems.add(path.slice(0, -1), message, fix, String(path.at(-1)));
  };
  if (typeof written !== 'string' || !DURATION_PATTERN.test(written)) {
    reject(
      `expected the time of the backup to restore, got "${String(written)}"`,
      'write a time, such as to: 2s',
    );
    return 0;
  }
  const timeUs = parseDurationUs(written);
  if (timeUs >= beginsUs)
    reject(
      `the backup at ${written} does not exist yet when this fault starts`,
      'use an earlier backup, or start the fault later',
    );
  return timeUs;
}

function readMessageType(type: string, path: Path, { names, problems }: ValueContext): string {
  if (!acceptsName(names.messageTypes, type))
    problems.add(path, `unknown message type "${type}"`, suggest(type, names.messageTypes));
  return type;
}
