import { z } from 'zod';

import type { Capacity } from '../../sim/capacity/capacity.ts';
import type { LatencyModel } from '../../sim/network/latency.ts';
import { checkKeys, type KeySet } from '../../protocols/kit/config/check-keys.ts';
import { compileDisk, compileLink, DEFAULT_DISK, DEFAULT_LINK } from './network.ts';
import { OWN_WORDS, Problems } from '../spec/problems.ts';
import type { ResolvedSettings, Settings } from '../spec/run-settings.ts';
import { keysAt } from '../spec/schema-keys.ts';
import { nemesisEntry, scenarioSchema } from '../spec/schema.ts';
import { YamlSource, type Path } from '../spec/source-map.ts';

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

const { network, disk, ties } = scenarioSchema.shape;
const written = z.object({ network, disk, ties, faults: nemesisEntry.optional() });
const numeric = z.object({
  network: z
    .strictObject({
      latency: latencyModel,
      burst: z.strictObject({ enterPpm: ppm, exitPpm: ppm, lossPpm: ppm }),
      ...{ lossPpm: ppm, duplicatePpm: ppm, reorderPpm: ppm },
      ...{ reorderByUs: amount, queueLimitBytes: amount, bytesPerSecond: amount },
    })
    .partial(),
  disk: z.strictObject({ syncLatency: latencyModel, tornPpm: ppm }).partial(),
});

/** The key of a scenario file for each key that only the numeric notation has. */
const WRITTEN_KEYS: Readonly<Record<string, string>> = {
  lossPpm: 'loss',
  duplicatePpm: 'duplicate',
  reorderPpm: 'reorder',
  reorderByUs: 'reorderBy',
  queueLimitBytes: 'queueBytes',
  syncLatency: 'sync',
  tornPpm: 'torn',
};
const CAPACITY_KEYS: KeySet<Capacity> = {
  ...{ service: true, messages: true, maxWaitUs: true },
  ...{ slots: true, queue: true, discipline: true },
};

/** The part of `resolveSettings` that needs the schema of scenario files. */
export function compileSettings(
  where: string,
  settings: Settings,
  nodes: readonly string[],
): ResolvedSettings {
  for (const [node, capacity] of Object.entries(settings.capacity ?? {}))
    checkCapacity(`${where}: capacity.${node}`, capacity);
  const given = {
    network: settings.network,
    disk: settings.disk,
    ties: settings.ties,
    faults: settings.faults,
  };
  const problems = new Problems(where, new YamlSource(JSON.stringify(given), where), {
    hasLines: false,
  });
  const [ofNetwork, ofDisk] = [
    splitNotations(given.network, 'network', problems),
    splitNotations(given.disk, 'disk', problems),
  ];
  const asFile = written.safeParse(
    { ...given, network: ofNetwork.written, disk: ofDisk.written },
    OWN_WORDS,
  );
  const inNumbers = numeric.safeParse(
    { network: ofNetwork.numeric, disk: ofDisk.numeric },
    OWN_WORDS,
  );
  problems.addSchemaIssues(
    [...(asFile.error?.issues ?? []), ...(inNumbers.error?.issues ?? [])],
    (path) => [...new Set([...keysAt(path, written), ...keysAt(path, numeric)])],
  );
  problems.throwIfAny();

  const complainAt = (path: Path) => (message: string) => {
    problems.add(path, message, 'write the smaller one first');
  };
  const { network: networkEntry = {}, disk: diskEntry = {} } = asFile.data!;
  const profile = compileLink(
    networkEntry,
    { ...DEFAULT_LINK, ...ofNetwork.numeric },
    complainAt(['network', 'latency']),
  );
  const links = (networkEntry.links ?? []).map((entry, index) => {
    const path = ['network', 'links', index];
    for (const end of ['from', 'to'] as const)
      if (!nodes.includes(entry[end]))
        problems.add(
          [...path, end],
          `no node is called "${entry[end]}"`,
          `known: ${nodes.join(', ')}`,
        );
    return {
      from: entry.from,
      to: entry.to,
      profile: compileLink(entry, profile, complainAt([...path, 'latency'])),
    };
  });
  const options = compileDisk(
    diskEntry,
    { ...DEFAULT_DISK, ...ofDisk.numeric },
    complainAt(['disk', 'sync']),
  );
  problems.throwIfAny();
  return {
    ...(given.network === undefined ? {} : { network: profile, links }),
    ...(given.disk === undefined ? {} : { disk: options }),
  };
}

/** A program may mix the notations, but may not give one setting in both. */
function splitNotations(
  section: unknown,
  name: string,
  problems: Problems,
): { readonly written: unknown; readonly numeric: object } {
  if (!isObject(section)) return { written: section, numeric: {} };
  const entries = Object.entries(section).filter(([, value]) => value !== undefined);
  const isNumeric = ([key, value]: [string, unknown]): boolean =>
    Object.hasOwn(WRITTEN_KEYS, key) ||
    key === 'bytesPerSecond' ||
    (key === 'latency' && isObject(value) && 'kind' in value) ||
    (key === 'burst' && isObject(value) && 'enterPpm' in value);
  for (const [key, writtenKey] of Object.entries(WRITTEN_KEYS))
    if (section[key] !== undefined && section[writtenKey] !== undefined)
      problems.add(
        [name],
        `"${key}" and "${writtenKey}" are the same setting`,
        'remove one of them',
        key,
      );
  return {
    written: Object.fromEntries(entries.filter((entry) => !isNumeric(entry))),
    numeric: Object.fromEntries(entries.filter(isNumeric)),
  };
}

function checkCapacity(where: string, capacity: Capacity): void {
  checkKeys(where, capacity, CAPACITY_KEYS);
  const times: unknown[] = [capacity.service, ...Object.values(capacity.messages ?? {})];
  if (times.some((time) => time != null && !(isObject(time) && 'kind' in time)))
    throw new TypeError(
      `${where}: expected a service time such as { kind: 'constant', us: 2000 }, or null`,
    );
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
