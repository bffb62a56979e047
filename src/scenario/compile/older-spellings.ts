// The notation of earlier releases, which simulate() and simTest() still accept: microseconds,
// parts per million, and the engine's own structures. These values bypass the scenario notation,
// which cannot express all of them (a fraction of a microsecond, a nested latency model).
import { z } from 'zod';

import type { Capacity, DiskOptions, Fault, LatencyModel, LinkProfile } from '../../sim/index.ts';
import { isMapping, suggest } from '../../util/index.ts';
import { DEFAULT_DISK, DEFAULT_LINK } from './network.ts';
import type { Scenario } from '../model/scenario.ts';
import type { RunningSimulation } from '../spec/rules.ts';
import { PARSE_OPTIONS, type Problems } from '../spec/problems.ts';
import { listKeysAt } from '../spec/schema-keys.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import type { SimulationSpec } from '../spec/simulation-spec.ts';
import { toFaultEntry } from './write-fault.ts';
import { toCapacityEntry, toDiskEntry, toLinkEntry } from './write-values.ts';

/** @deprecated Use the scenario notation: `{ latency: '5ms', loss: '1%' }`. */
type NumericNetwork = Partial<LinkProfile>;
/** @deprecated Use the scenario notation: `{ sync: '2ms', torn: '1%' }`. */
type NumericDisk = Partial<DiskOptions>;
/** @deprecated Use the scenario notation: `{ nodes: { db: { slots: 4, service: '2ms' } } }`. */
type NumericCapacity = Readonly<Record<string, Capacity>>;
/** @deprecated Use the scenario notation: `{ at: '1s', kind: 'kill', target: 'db', for: '2s' }`. */
type NumericFaults = readonly Fault[];

/* eslint-disable @typescript-eslint/no-deprecated -- this type keeps them accepted */

/** The keys of a {@link SimulationSpec} that also accept a deprecated numeric form. */
export interface OlderSpec {
  /** See {@link SimulationSpec.network}. `lossPpm` and the other numeric keys are deprecated. */
  readonly network?: SimulationSpec['network'] | NumericNetwork;
  /** See {@link SimulationSpec.disk}. `syncLatency` and `tornPpm` are deprecated. */
  readonly disk?: SimulationSpec['disk'] | NumericDisk;
  /** See {@link SimulationSpec.capacity}. The numeric form, keyed by node, is deprecated. */
  readonly capacity?: SimulationSpec['capacity'] | NumericCapacity;
  /** See {@link SimulationSpec.faults}. A list of `{ id, start, end, action }` is deprecated. */
  readonly faults?: SimulationSpec['faults'] | NumericFaults;
}

/* eslint-enable @typescript-eslint/no-deprecated */

/** The settings that a program wrote in the older notation. */
export interface NumericSpec {
  readonly durationUs?: number;
  readonly healUs?: number;
  readonly network?: Partial<LinkProfile>;
  readonly disk?: Partial<DiskOptions>;
  readonly capacity?: Readonly<Record<string, Capacity>>;
  readonly faults?: readonly Fault[];
  /** The ids of the `faults` that must have an effect. The older notation requires that of none. */
  readonly requiredFaults?: readonly string[];
}

const amount = z.custom<number>(
  (value) => typeof value === 'number' && value >= 0,
  'expected a number of 0 or more',
);
const PPM = 'expected parts per million, from 0 to 1000000';
const ppm = z.number(PPM).min(0, PPM).max(1_000_000, PPM);
const latencyModel: z.ZodType<LatencyModel> = z.lazy(() =>
  z.discriminatedUnion(
    'kind',
    [
      z.strictObject({ kind: z.literal('constant'), us: amount }),
      z.strictObject({ kind: z.literal('uniform'), minUs: amount, maxUs: amount }),
      z.strictObject({ kind: z.literal('exponential'), minUs: amount, meanUs: amount }),
      z.strictObject({ kind: z.literal('lognormal'), medianUs: amount, sigmaPpm: amount }),
      z.strictObject({
        kind: z.literal('bimodal'),
        fast: latencyModel,
        slow: latencyModel,
        slowPpm: ppm,
      }),
    ],
    'expected constant, uniform, exponential, lognormal or bimodal',
  ),
);

const serviceTime = z
  .union(
    [latencyModel, z.strictObject({ kind: z.literal('list'), us: z.array(amount) })],
    "expected a service time such as { kind: 'constant', us: 2000 }, or null",
  )
  .nullish();
const numericSchema = z
  .object({
    durationUs: amount,
    healUs: amount,
    network: z
      .object({
        latency: latencyModel,
        burst: z.strictObject({ enterPpm: ppm, exitPpm: ppm, lossPpm: ppm }),
        lossPpm: ppm,
        duplicatePpm: ppm,
        reorderPpm: ppm,
        reorderByUs: amount,
        queueLimitBytes: amount,
        bytesPerSecond: amount,
      })
      .partial(),
    disk: z.object({ syncLatency: latencyModel, tornPpm: ppm }).partial(),
    capacity: z.record(
      z.string(),
      z
        .strictObject({
          service: serviceTime,
          messages: z.record(z.string(), serviceTime),
          discipline: z.enum(['fifo', 'lifo']),
          slots: amount,
          queue: amount,
          maxWaitUs: amount,
        })
        .partial(),
    ),
  })
  .partial();

type Section = Readonly<Record<string, unknown>>;

/** The current key for each older key, by section. */
const CURRENT_KEYS = {
  top: { durationUs: 'duration', healUs: 'idle' },
  network: {
    lossPpm: 'loss',
    duplicatePpm: 'duplicate',
    reorderPpm: 'reorder',
    reorderByUs: 'reorderBy',
    queueLimitBytes: 'queueBytes',
  },
  disk: { syncLatency: 'sync', tornPpm: 'torn' },
} as const;

/**
 * Separates the older spellings from the rest of a spec, and validates them. A program may mix
 * the notations, but may not write one setting in both.
 */
export function splitOlderSpellings(
  options: Section,
  olderKeys: readonly string[],
  problems: Problems,
): { readonly current: Section; readonly numeric: NumericSpec } {
  const { current, numeric } = splitSection(options, 'top', problems, olderKeys);
  for (const name of ['network', 'disk'] as const) {
    const section = options[name];
    if (!olderKeys.includes(name) || !isMapping(section)) continue;
    const parts = splitSection(section, name, problems);
    current[name] = parts.current;
    if (Object.keys(parts.numeric).length > 0) numeric[name] = parts.numeric;
  }
  if (olderKeys.includes('seed') && typeof options['seed'] === 'number')
    current['seed'] = String(options['seed']);
  const issues = numericSchema.safeParse(numeric, PARSE_OPTIONS).error?.issues ?? [];
  problems.addSchemaIssues(issues, (path) => listKeysAt(path, numericSchema));
  return { current, numeric };
}

function splitSection(
  section: Section,
  name: keyof typeof CURRENT_KEYS,
  problems: Problems,
  onlyKeys?: readonly string[],
): Record<'current' | 'numeric', Record<string, unknown>> {
  const renamed = CURRENT_KEYS[name];
  const isAllowed = (key: string): boolean => onlyKeys?.includes(key) ?? true;
  for (const [older, current] of Object.entries(renamed))
    if (isAllowed(older) && older in section && current in section)
      problems.add(
        name === 'top' ? [] : [name],
        `"${older}" and "${current}" are the same setting`,
        `remove "${older}"`,
        older,
      );
  const isOlder = ([key, value]: [string, unknown]): boolean =>
    isAllowed(key) && (Object.hasOwn(renamed, key) || hasNumericForm(`${name}.${key}`, value));
  const entries = Object.entries(section);
  return {
    current: Object.fromEntries(entries.filter((entry) => !isOlder(entry))),
    numeric: Object.fromEntries(entries.filter(isOlder)),
  };
}

/** Recognizes the older value of a key that both notations have. */
function hasNumericForm(key: string, value: unknown): boolean {
  const has = (inner: string) => (part: unknown) => isMapping(part) && inner in part;
  const isNumericTime = (time: unknown): boolean => time === null || has('kind')(time);
  const isNumericStation = (station: unknown): boolean =>
    isMapping(station) &&
    [station['service'], ...Object.values((station['messages'] ?? {}) as Section)].some(
      isNumericTime,
    );
  switch (key) {
    case 'network.latency':
      return has('kind')(value);
    case 'network.burst':
      return has('enterPpm')(value);
    case 'network.bytesPerSecond':
      return typeof value === 'number' && value > 0 && !Number.isSafeInteger(value);
    case 'top.capacity':
      return isMapping(value) && Object.values(value).some(isNumericStation);
    case 'top.faults':
      return Array.isArray(value) && value.length > 0 && value.every(has('action'));
    default:
      return false;
  }
}

/**
 * Adds the numeric settings that nothing else depends on to a compiled scenario.
 * @throws ScenarioError for a capacity of an unknown node.
 */
export function applyNumericSpec(
  scenario: Scenario,
  { healUs = 0, capacity, faults = [], requiredFaults = [] }: NumericSpec,
  problems: Problems,
): Scenario {
  const nodes = [...scenario.servers, ...scenario.clients];
  for (const name of Object.keys(capacity ?? {}))
    if (!nodes.includes(name))
      problems.add(['capacity'], `unknown node "${name}"`, suggest(name, nodes), name);
  problems.throwIfAny();
  return {
    ...scenario,
    ...(healUs === 0 ? {} : { livenessUs: scenario.livenessUs ?? 0, idleUs: healUs }),
    ...(capacity === undefined ? {} : { capacity }),
    faults: [...scenario.faults, ...faults],
    mayMiss: new Set([
      ...scenario.mayMiss,
      ...faults.map(({ id }) => id).filter((id) => !requiredFaults.includes(id)),
    ]),
  };
}

/** Writes the numeric settings of a test into its document, so that it can be shrunk and stored. */
export function writeNumericSpec(
  document: ScenarioFile,
  { network, disk, capacity, faults = [], requiredFaults = [] }: NumericSpec,
): ScenarioFile {
  const entries = faults.map((fault) => ({
    ...toFaultEntry(fault),
    ...(!requiredFaults.includes(fault.id) && { mayMiss: true }),
  }));
  return {
    ...document,
    ...(network && {
      network: { ...toLinkEntry({ ...DEFAULT_LINK, ...network }), ...document.network },
    }),
    ...(disk && { disk: { ...toDiskEntry({ ...DEFAULT_DISK, ...disk }), ...document.disk } }),
    ...(capacity && { capacity: toCapacityEntry(capacity) }),
    ...(entries.length > 0 && { faults: [...(document.faults ?? []), ...entries] }),
  };
}

/**
 * The `always` rules of simulate() used to receive the map of running programs. Returns that map
 * with the members of the simulation added, so that both kinds of rule work.
 */
export function addMapView(
  sim: RunningSimulation,
): RunningSimulation & RunningSimulation['running'] {
  const { running } = sim;
  if (!('running' in running))
    Object.defineProperties(running, {
      running: { value: running },
      nodes: { value: sim.nodes.bind(sim) },
      nowUs: { get: () => sim.nowUs },
    });
  return running as RunningSimulation & typeof running;
}
