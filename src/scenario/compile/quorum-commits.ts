import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { getMaxLatencyUs } from '../../sim/network/max-latency.ts';
import type { LinkProfile } from '../../sim/network/link.ts';
import type { DiskOptions } from '../../sim/storage/disk-array.ts';
import type { Problems } from '../spec/problems.ts';
import { MAX_HEALTHY_LOSS_PPM } from '../checks/quorum-monitor.ts';
import { computeMaxDelayUs } from './recovery-bound.ts';
import type { ScenarioFile } from '../spec/schema.ts';

const PATH = ['liveness', 'duringFaults'] as const;

/**
 * Returns the commit bound in µs for `liveness.duringFaults`, or null if that is off. Settings
 * under which no bound exists are rejected here, so that the run never needs an exemption.
 */
export function compileQuorumCommits(
  entry: ScenarioFile['liveness'],
  protocol: ProtocolDefinition,
  config: unknown,
  networks: readonly LinkProfile[],
  disk: DiskOptions,
  problems: Problems,
): number | null {
  if (typeof entry !== 'object' || entry.duringFaults !== true) return null;
  const reject = (reason: string, fix: string): null => {
    problems.add([...PATH], reason, fix);
    return null;
  };
  const { core } = protocol;
  if (core?.commits === undefined)
    return reject(
      `${protocol.name} does not define a commit bound for a quorum`,
      'remove `duringFaults`',
    );
  const unbounded = networks.map(explainUnboundedDelay).find((reason) => reason !== null);
  if (unbounded !== undefined)
    return reject(unbounded, 'remove `duringFaults`, or remove this setting from `network`');
  // The config is null if it was invalid, which has already been reported.
  if (config === null) return null;
  const messageUs = Math.max(...networks.map(computeMaxDelayUs));
  const syncUs = getMaxLatencyUs(disk.syncLatency);
  const exemption = core.excuse?.(config) ?? core.commits.excuse(config, messageUs, syncUs);
  if (exemption !== null)
    return reject(
      `commit time is unbounded during faults: ${exemption}`,
      'remove `duringFaults`, or change this setting in `config`, `network` or `disk`',
    );
  return core.commits.boundUs(config, messageUs, syncUs);
}

/**
 * Returns the reason why delivery on this link has no time bound, or null. A link with 100% loss is
 * not used at all.
 */
function explainUnboundedDelay({ lossPpm = 0, burst, bytesPerSecond }: LinkProfile): string | null {
  if (burst !== undefined) return 'bursts of packet loss can last longer than any bound';
  if (bytesPerSecond !== undefined)
    return 'a link with limited bandwidth can queue messages for longer than any bound';
  if (lossPpm > MAX_HEALTHY_LOSS_PPM && lossPpm < 1_000_000)
    return `a link with ${lossPpm / 10_000}% loss can drop every retry within any bound`;
  return null;
}
