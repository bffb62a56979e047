import type { DiskOptions, LatencyModel, LinkProfile } from '../../sim/index.ts';
import { omitUndefined, type Path } from '../../util/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { LatencyEntry, LinkEntry, ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs, parsePercentPpm } from '../spec/units.ts';

/** Compiles a latency, and reports a range whose ends are swapped. */
export function compileLatency(
  entry: LatencyEntry,
  path: Path = [],
  problems?: Problems,
): LatencyModel {
  const report = (message: string): void => {
    problems?.add(path, message, 'put the smaller value first');
  };
  if (typeof entry === 'string') return { kind: 'constant', us: parseDurationUs(entry) };
  if (Array.isArray(entry)) {
    const [minUs, maxUs] = [parseDurationUs(entry[0]), parseDurationUs(entry[1])];
    if (minUs > maxUs) report(`the range [${entry[0]}, ${entry[1]}] is reversed`);
    return { kind: 'uniform', minUs, maxUs };
  }
  if ('exponential' in entry) {
    const { min = '0us', mean } = entry.exponential;
    const [minUs, meanUs] = [parseDurationUs(min), parseDurationUs(mean)];
    if (meanUs < minUs) report(`the mean ${mean} is below the minimum ${min}`);
    return { kind: 'exponential', minUs, meanUs };
  }
  if ('lognormal' in entry)
    return {
      kind: 'lognormal',
      medianUs: parseDurationUs(entry.lognormal.median),
      sigmaPpm: Math.round(entry.lognormal.sigma * 1_000_000),
    };
  const { fast, slow, slowShare } = entry.bimodal;
  return {
    kind: 'bimodal',
    fast: compileLatency(fast, path, problems),
    slow: compileLatency(slow, path, problems),
    slowPpm: parsePercentPpm(slowShare),
  };
}

/** The link settings of a scenario without a `network` section. */
export const DEFAULT_LINK: LinkProfile = {
  latency: { kind: 'uniform', minUs: 1_000, maxUs: 10_000 },
};

/** The disk settings of a scenario without a `disk` section. */
export const DEFAULT_DISK = {
  syncLatency: { kind: 'uniform', minUs: 500, maxUs: 3_000 },
  unsynced: 'prefix',
  tornPpm: 0,
} as const satisfies DiskOptions;

/** Compiles the `disk` section. */
export function compileDisk(
  { sync, unsynced, torn, tornAt }: NonNullable<ScenarioFile['disk']>,
  problems: Problems,
): DiskOptions {
  return {
    syncLatency:
      sync === undefined
        ? DEFAULT_DISK.syncLatency
        : compileLatency(sync, ['disk', 'sync'], problems),
    unsynced: unsynced ?? DEFAULT_DISK.unsynced,
    tornPpm: torn === undefined ? DEFAULT_DISK.tornPpm : parsePercentPpm(torn),
    ...(tornAt !== undefined && { tornAt }),
  };
}

/** Compiles one link; the settings that it omits come from `base`. */
export function compileLink(
  entry: LinkEntry,
  base: LinkProfile = DEFAULT_LINK,
  path: Path = [],
  problems?: Problems,
): LinkProfile {
  const ppm = (text: string | undefined): number | undefined =>
    text === undefined ? undefined : parsePercentPpm(text);
  const settings = {
    latency:
      entry.latency === undefined
        ? undefined
        : compileLatency(entry.latency, [...path, 'latency'], problems),
    lossPpm: ppm(entry.loss),
    burst:
      entry.burst === undefined
        ? undefined
        : {
            enterPpm: parsePercentPpm(entry.burst.enter),
            exitPpm: parsePercentPpm(entry.burst.exit),
            lossPpm: parsePercentPpm(entry.burst.loss),
          },
    duplicatePpm: ppm(entry.duplicate),
    reorderPpm: ppm(entry.reorder),
    reorderByUs: entry.reorderBy === undefined ? undefined : parseDurationUs(entry.reorderBy),
    fifo: entry.fifo,
    bytesPerSecond: entry.bytesPerSecond,
    queueLimitBytes: entry.queueBytes,
  };
  const link: LinkProfile = { ...base, ...omitUndefined(settings) };
  if (entry.reorderBy !== undefined && link.reorderPpm === undefined)
    problems?.warn(
      [...path, 'reorderBy'],
      'has no effect without `reorder`',
      'add a rate, such as reorder: 10%',
    );
  if (entry.queueBytes !== undefined && link.bytesPerSecond === undefined)
    problems?.warn(
      [...path, 'queueBytes'],
      'has no effect without `bytesPerSecond`',
      'add bytesPerSecond',
    );
  return link;
}
