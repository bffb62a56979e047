import { formatClusterTarget } from './cluster-targets.ts';
import type { FaultKey, KeyValues, LatencyModel, TargetSelector } from '../../sim/index.ts';
import type { WrittenValues } from '../spec/fault-schema.ts';
import type { LatencyEntry, TargetEntry } from '../spec/schema-values.ts';
import { writeDuration, writePercent } from '../spec/units.ts';
import { writeDate } from '../spec/dates.ts';

interface ValueWriter<Value, Written> {
  /** Converts the value to the scenario notation. `read-values.ts` has the inverse. */
  readonly write: (value: NonNullable<Value>) => Written;
  /** Formats the value for messages. Defaults to the scenario notation. */
  readonly format?: (value: Value) => string;
}

/** The writer and formatter for each parameter type. */
const WRITERS: {
  readonly [Type in keyof KeyValues]: ValueWriter<KeyValues[Type], WrittenValues[Type]>;
} = {
  target: { write: toTargetEntry, format: (target) => [toTargetEntry(target)].flat().join(', ') },
  node: { write: identity },
  groups: {
    write: (groups) => groups.map((group) => [...group]),
    format: (groups) => groups.map((group) => `{${group.join(' ')}}`).join(' | '),
  },
  links: {
    write: (links) => links.map(([a, b]) => [a, b]),
    format: (links) => links.map(([a, b]) => `${a}-${b}`).join(' '),
  },
  duration: { write: writeDuration },
  period: { write: writeDuration },
  delay: { write: writeDuration },
  change: { write: writeDuration },
  'earlier time': { write: writeDuration },
  times: {
    write: (times) => times.map(writeDuration),
    format: (times) => times.map(writeDuration).join(', '),
  },
  chance: { write: writePercent },
  ppm: { write: identity },
  latency: { write: toLatencyEntry, format: () => '' },
  'message type': { write: identity },
  'message types': {
    write: (types) => [...types],
    format: (types) => types?.join(', ') ?? 'all messages',
  },
  count: { write: identity },
  factor: { write: identity },
  text: { write: identity },
  date: { write: writeDate },
  status: { write: identity },
  'retry-after format': { write: identity },
  connections: { write: identity },
  flag: { write: identity },
  'in flight': { write: identity },
};

function identity<Value>(value: Value): Value {
  return value;
}

function getWriter({ type }: FaultKey): ValueWriter<unknown, unknown> {
  // The cast is safe because callers pass the value that belongs to this key.
  return WRITERS[type] as ValueWriter<unknown, unknown>;
}

/** Returns undefined for a default value, which the file can omit. A target is always written. */
export function writeValue(key: FaultKey, value: unknown): unknown {
  const isDefault = value === key.fallback && key.type !== 'target';
  return isDefault || value === undefined ? undefined : getWriter(key).write(value!);
}

export function formatValue(key: FaultKey, value: unknown): string {
  const { format: format, write } = getWriter(key);
  return format === undefined ? String(write(value!)) : format(value);
}

/** Converts a target to the scenario notation. */
function toTargetEntry(target: TargetSelector): TargetEntry {
  switch (target.kind) {
    case 'nodes':
      return target.role ?? (target.names.length === 1 ? target.names[0]! : [...target.names]);
    case 'role':
      return target.role;
    case 'region':
      return `region of ${target.role}`;
    case 'primary':
    case 'replicas':
      return formatClusterTarget(target);
    case 'random':
      return `random ${target.count}`;
    case 'random-clients':
      return `random ${target.count} ${target.count === 1 ? 'client' : 'clients'}`;
    case 'followers':
    case 'minority':
    case 'majority':
    case 'servers':
    case 'clients':
      return target.kind;
  }
}

function toLatencyEntry(model: LatencyModel): LatencyEntry {
  switch (model.kind) {
    case 'constant':
      return writeDuration(model.us);
    case 'uniform':
      return [writeDuration(model.minUs), writeDuration(model.maxUs)];
    case 'exponential':
      return {
        exponential: { min: writeDuration(model.minUs), mean: writeDuration(model.meanUs) },
      };
    case 'lognormal':
      return {
        lognormal: { median: writeDuration(model.medianUs), sigma: model.sigmaPpm / 1_000_000 },
      };
    case 'bimodal':
      return {
        bimodal: {
          // The notation allows only constants and ranges here, so the casts are safe.
          fast: toLatencyEntry(model.fast) as string | [string, string],
          slow: toLatencyEntry(model.slow) as string | [string, string],
          slowShare: writePercent(model.slowPpm),
        },
      };
  }
}
