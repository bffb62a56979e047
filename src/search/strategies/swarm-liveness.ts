import {
  compileLatency,
  computeRecoveryBound,
  countKeys,
  createRecoveryContext,
  estimateRoundTripUs,
  expandNames,
  listLinkProfiles,
  parseDurationUs,
  writeDuration,
  type RunSubject,
} from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { losesData } from './swarm-faults.ts';

/**
 * Keeps the liveness settings that apply to any configuration. The `duringFaults` bound depends on
 * the original one.
 */
export function getPortableLiveness({
  liveness,
}: Pick<ScenarioDocument, 'liveness'>): Pick<ScenarioDocument, 'liveness'> {
  if (liveness === undefined) return {};
  return { liveness: typeof liveness === 'object' ? omit(liveness, 'duringFaults') : liveness };
}

/** Chooses the servers that must recover: all, a quorum, or none if one may stop for good. */
export function drawLiveness(
  document: ScenarioDocument,
  protocol: RunSubject | undefined,
  wantsCore: boolean,
): Pick<ScenarioDocument, 'liveness'> {
  const { config = {}, topology } = document;
  if (!losesData(document))
    return !wantsCore ? getPortableLiveness(document) : healQuorumCore(document, config, protocol);
  const servers = expandNames(topology.servers, 'n');
  const parsed = protocol?.parseConfig(config, servers.length) as never;
  const needsEveryDisk = protocol?.campaign?.expendableDisks?.(parsed, servers).length === 0;
  return needsEveryDisk ? { liveness: 'none' } : getPortableLiveness(document);
}

/**
 * Heals only a quorum core. This is skipped if the configuration would exempt
 * the protocol from that check.
 */
function healQuorumCore(
  { liveness, topology }: ScenarioDocument,
  config: Readonly<Record<string, unknown>>,
  protocol: RunSubject | undefined,
): Pick<ScenarioDocument, 'liveness'> {
  const unchanged = getPortableLiveness({ liveness });
  if (protocol?.quorumCore === undefined || liveness === 'none') return unchanged;
  if (typeof liveness === 'object' && (liveness.heal ?? liveness.duringFaults) !== undefined)
    return unchanged;
  const servers = expandNames(topology.servers, 'n').length;
  const exemption = protocol.quorumCore.excuse?.(protocol.parseConfig(config, servers)) ?? null;
  if (exemption !== null) return unchanged;
  return {
    liveness: {
      ...(typeof liveness === 'string' ? { within: liveness } : liveness),
      heal: 'quorum-core',
    },
  };
}

/**
 * Adjusts the liveness bound, which was written for the original links, to the generated ones. If
 * responses usually take longer than the clients' timeout, liveness is not checked.
 */
export function adjustLivenessBound(
  document: ScenarioDocument,
  protocol: RunSubject | undefined,
): Pick<ScenarioDocument, 'liveness'> {
  const { liveness, topology, config = {} } = document;
  const { answersWithinUs } = protocol?.campaign ?? {};
  const stated = typeof liveness === 'object' ? liveness.within : liveness;
  if (protocol === undefined || stated === 'none') return {};
  const servers = expandNames(topology.servers, 'n').length;
  const parsed = protocol.parseConfig(config, servers) as never;
  if (
    answersWithinUs !== undefined &&
    answersWithinUs(parsed, servers) < estimateResponseUs(document)
  )
    return { liveness: 'none' };
  const neededUs = recoveryUs(document, protocol, parsed, servers);
  if (neededUs === null) return {};
  const within = writeDuration(
    Math.max(neededUs, stated === undefined ? 0 : parseDurationUs(stated)),
  );
  // The generated load and settings may leave a larger backlog than the stated bound allows for.
  if (protocol.countBacklog !== undefined || protocol.listPending !== undefined)
    return { liveness: { extend: true, ...(typeof liveness === 'object' && liveness), within } };
  return { liveness: typeof liveness === 'object' ? { ...liveness, within } : within };
}

/** Returns null if the protocol declares no recovery time. */
function recoveryUs(
  document: ScenarioDocument,
  protocol: RunSubject,
  config: never,
  servers: number,
): number | null {
  const { topology, workload, network = {}, disk } = document;
  const clients = expandNames(topology.clients ?? 0, 'c');
  if (protocol.recovery === undefined) {
    const stallUs = protocol.campaign?.stallUs?.(config);
    // In the worst case, every client stalls once per key, one after another.
    return stallUs === undefined ? null : stallUs * (clients.length + 1) * countKeys(workload);
  }
  const syncLatency = compileLatency(disk?.sync ?? '3ms');
  const links = listLinkProfiles(network);
  const context = createRecoveryContext(document, servers, clients, links, { syncLatency });
  return computeRecoveryBound(protocol, config, context).boundUs;
}

export function estimateResponseUs({ network = {}, disk }: ScenarioDocument): number {
  const syncLatency = compileLatency(disk?.sync ?? '3ms');
  return Math.max(
    ...listLinkProfiles(network).map((link) => estimateRoundTripUs(link, syncLatency)),
  );
}
