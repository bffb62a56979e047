import type { ProtocolDefinition, Surroundings, Wait } from '../../protocols/kit/protocol.ts';
import type { LinkProfile } from '../../sim/network/link.ts';
import { longestLatencyUs } from '../../sim/network/longest-latency.ts';
import type { DiskOptions } from '../../sim/storage/disk-array.ts';
import type { RecoveryBound } from '../scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { writeDuration } from '../spec/units.ts';

/** The least that a scenario allows for when it says nothing: what a protocol does not count fits into it. */
const LEAST_US = 5_000_000;
const SECOND_US = 1_000_000;
/** Ways through the network, and syncs, of one answer to a read that waits for nothing else. */
const WAYS = 8;
const SYNCS = 4;

/** Where a scenario's cluster recovers; every client reads every key that the file speaks of. */
export function surroundingsOf(
  { workload, script = [] }: Pick<ScenarioFile, 'workload' | 'script'>,
  servers: number,
  clients: readonly string[],
  networks: readonly LinkProfile[],
  disk: Pick<DiskOptions, 'syncLatency'>,
): Surroundings {
  const scripted = new Set(script.map(({ key }) => key ?? 'x'));
  const drawn = workload === undefined ? 0 : (workload.keys ?? 1);
  return {
    servers,
    clients,
    keys: Math.max(1, drawn + scripted.size),
    messageUs: Math.max(...networks.map(longestJourneyUs)),
    syncUs: longestLatencyUs(disk.syncLatency),
    mayLose: networks.some(mayLose),
  };
}

export function longestJourneyUs({
  latency,
  reorderPpm = 0,
  reorderByUs = 10_000,
}: LinkProfile): number {
  return longestLatencyUs(latency) + (reorderPpm > 0 ? reorderByUs : 0);
}

/** A link that is cut for good loses nothing by chance. */
function mayLose({ lossPpm = 0, burst, bytesPerSecond }: LinkProfile): boolean {
  return (
    (lossPpm > 0 && lossPpm < 1_000_000) || burst !== undefined || bytesPerSecond !== undefined
  );
}

/** The sum of what the protocol has to wait out, in whole seconds. */
export function recoveryBound(
  protocol: ProtocolDefinition,
  config: unknown,
  around: Surroundings,
): RecoveryBound {
  // A configuration that was refused is null, and the file has been told so.
  const told = config === null ? [] : (protocol.recovery?.(config, around) ?? []);
  const waits = told.filter(({ us, times }) => us * times > 0);
  const reads = Math.max(1, around.clients.length) * around.keys;
  const travelUs = reads * (WAYS * around.messageUs + SYNCS * around.syncUs);
  const sumUs = waits.reduce((sum, { us, times }) => sum + us * times, travelUs);
  return {
    boundUs: Math.max(LEAST_US, Math.ceil(sumUs / SECOND_US) * SECOND_US),
    basis: [...waits]
      .sort((a, b) => b.us * b.times - a.us * a.times)
      .map(waitText)
      .join(', '),
  };
}

function waitText({ name, us, times }: Wait): string {
  return `${times === 1 ? '' : `${times} x `}${name} ${writeDuration(us)}`;
}
