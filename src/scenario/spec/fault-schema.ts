import type { z } from 'zod';

import {
  FAULT_DEFINITIONS,
  type FAULT_KINDS,
  type FaultKind,
  type KeyValues,
} from '../../sim/index.ts';
import * as values from './schema-values.ts';

/**
 * The schema for each type of fault parameter. Parameters of the same name share a schema across
 * fault kinds.
 */
const WRITTEN = {
  target: values.target,
  node: values.target,
  'earlier time': values.target,
  groups: values.groups,
  links: values.links,
  duration: values.duration,
  period: values.duration,
  delay: values.latency,
  change: values.signedDuration,
  times: values.times,
  chance: values.percent,
  ppm: values.ppm,
  latency: values.latency,
  'message type': values.anyText,
  'message types': values.textList,
  count: values.count,
  factor: values.factor,
  text: values.anyText,
  date: values.date,
  status: values.status,
  'retry-after format': values.retryAfterFormat,
  connections: values.connections,
  flag: values.flag,
  'in flight': values.inFlight,
} satisfies Readonly<Record<keyof KeyValues, z.ZodType>>;

/** The type of each fault parameter as a scenario file writes it. */
export type WrittenValues = { readonly [Type in keyof KeyValues]: z.infer<(typeof WRITTEN)[Type]> };

type Kinds = typeof FAULT_KINDS;
type KeyName = { [Kind in FaultKind]: keyof Kinds[Kind]['keys'] }[FaultKind];
/** The value type of the parameter with this name, across the fault kinds that have it. */
type TypeOf<Name> = {
  [Kind in FaultKind]: Name extends keyof Kinds[Kind]['keys']
    ? Extract<Kinds[Kind]['keys'][Name], { readonly type: unknown }>['type']
    : never;
}[FaultKind];
type KeyShape = { [Name in KeyName]: z.ZodOptional<(typeof WRITTEN)[TypeOf<Name>]> };

/** Returns the parameters of all fault kinds. Each description lists its meaning for each kind. */
export function createFaultKeyShape(): KeyShape {
  const shape: Record<string, z.ZodType> = {};
  for (const [, { keys }] of FAULT_DEFINITIONS)
    for (const [name, { type }] of Object.entries(keys))
      shape[name] ??= WRITTEN[type].describe(describeKey(name, WRITTEN[type])).optional();
  return shape as KeyShape;
}

function describeKey(name: string, written: z.ZodType): string {
  const kindsByDescription = new Map<string, FaultKind[]>();
  for (const [kind, { keys }] of FAULT_DEFINITIONS) {
    const description = keys[name]?.description;
    if (description !== undefined)
      kindsByDescription.set(description, [...(kindsByDescription.get(description) ?? []), kind]);
  }
  const meanings = [...kindsByDescription].map(
    ([description, kinds]) => `${kinds.join(', ')}: ${description}`,
  );
  return [...meanings, written.description ?? ''].join('\n').trim();
}
