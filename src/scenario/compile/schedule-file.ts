import { z } from 'zod';

import {
  DISK_CHANGES,
  FAULT_DEFINITIONS,
  getFaultDefinition,
  type Fault,
  type TargetSelector,
} from '../../sim/index.ts';
import { isMapping, suggest, YamlSource } from '../../util/index.ts';
import { checkClusterTarget } from './cluster-targets.ts';
import { checkFaultRequirements } from './fault-requirements.ts';
import { omitSetupNodes } from '../model/subject.ts';
import { listNodes, getStoredSchema, type NamedNode } from './read-values.ts';
import { PARSE_OPTIONS, Problems } from '../spec/problems.ts';
import type { Scenario } from '../model/scenario.ts';
import { nth, us } from '../spec/stored-values.ts';

const trigger = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('mark'),
    mark: z.string(),
    node: z.string().nullable(),
    where: z.record(z.string(), z.unknown()),
    nth,
  }),
  z.strictObject({
    kind: z.literal('message'),
    type: z.string(),
    from: z.string().nullable(),
    to: z.string().nullable(),
    on: z.enum(['sent', 'delivered']),
    nth,
  }),
  z.strictObject({
    kind: z.literal('disk'),
    change: z.enum(DISK_CHANGES),
    file: z.string().nullable(),
    node: z.string().nullable(),
    nth,
  }),
  z.strictObject({
    kind: z.literal('request'),
    request: z.string(),
    from: z.string().nullable(),
    to: z.string().nullable(),
    on: z.enum(['sent', 'delivered', 'answered']),
    nth,
    sinceUs: us.optional(),
    sinceFault: z.string().optional(),
    beforeUs: us.optional(),
    withinUs: us.optional(),
    newConnection: z.boolean().optional(),
  }),
  z.strictObject({ kind: z.literal('event'), event: z.int().positive() }),
  z.strictObject({ kind: z.literal('fault'), id: z.string(), edge: z.enum(['start', 'end']) }),
  z.strictObject({
    kind: z.literal('operation'),
    id: z.string(),
    edge: z.enum(['invoke', 'complete']),
  }),
]);

const moment = z.union(
  [z.strictObject({ atUs: us }), z.strictObject({ when: trigger, delayUs: us })],
  'expected a start condition: {"atUs": ...} or {"when": {...}, "delayUs": ...}',
);

/** One schema for each fault kind. */
const [first, ...others] = FAULT_DEFINITIONS.map(([kind, { keys }]) =>
  z.strictObject({
    kind: z.literal(kind),
    ...Object.fromEntries(Object.values(keys).map((key) => [key.field, getStoredSchema(key)])),
  }),
);
const action = z.discriminatedUnion('kind', [first!, ...others]);

const schedule = z.array(
  z.strictObject({
    id: z.string().min(1),
    start: moment,
    end: z
      .union(
        [z.strictObject({ forUs: us }), z.strictObject({ until: moment })],
        'expected an end: {"forUs": ...}, {"until": {...}} or null',
      )
      .nullable(),
    action,
  }),
  'expected a list of faults',
);

/**
 * Parses and validates a `schedule.json`, which users may edit, for example to remove a fault.
 * @throws ScenarioError with every problem and its position.
 */
export function parseSchedule(text: string, file: string, scenario: Scenario): readonly Fault[] {
  const source = new YamlSource(text, file);
  const problems = new Problems(file, source);
  const parsed = schedule.safeParse(source.value, PARSE_OPTIONS);
  if (!parsed.success) problems.addSchemaIssues(parsed.error.issues, () => []);
  problems.throwIfAny();
  const faults = parsed.data as readonly Fault[];
  const known = [...scenario.servers, ...scenario.clients];
  const { subject } = scenario;
  const names = { ...subject, servers: omitSetupNodes(subject, scenario.servers) };
  const seen = new Set<string>();
  for (const [index, fault] of faults.entries()) {
    if (seen.has(fault.id))
      problems.add([index, 'id'], `the id "${fault.id}" is used twice`, 'rename one');
    seen.add(fault.id);
    checkFaultRequirements(fault, names, problems, [index, 'action']);
    for (const [key, value] of Object.entries(fault.action))
      if (isMapping(value) && 'service' in value)
        checkClusterTarget(value as TargetSelector, names.clusters, problems, [
          index,
          'action',
          key,
        ]);
    for (const { name, path } of listNamedNodes(fault))
      if (!known.includes(name))
        problems.add([index, 'action', ...path], `unknown node "${name}"`, suggest(name, known));
  }
  problems.throwIfAny();
  return faults;
}

/** Lists the node names in a fault's action, each with its path. */
function listNamedNodes({ action }: Fault): NamedNode[] {
  const fields = action as unknown as Readonly<Record<string, unknown>>;
  return Object.values(getFaultDefinition(action.kind).keys).flatMap((key) =>
    listNodes(key, fields[key.field]).map(({ name, path }) => ({
      name,
      path: [key.field, ...path],
    })),
  );
}
