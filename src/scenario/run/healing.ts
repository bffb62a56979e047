import { fact, phrase, type Fact } from '../../util/index.ts';
import {
  getFaultDefinition,
  hasTrait,
  RandomStream,
  type FaultAction,
  type FaultEngine,
  type FaultReport,
  type NodeId,
  type Simulation,
  type VoterStatus,
} from '../../sim/index.ts';
import { LEFT_STATES, type LeftState, type Scenario } from '../model/scenario.ts';

/**
 * The servers that are healed at the end of the fault phase, and the permanent state of the others.
 */
export interface QuorumCore {
  /** The names of the healed servers. */
  readonly core: readonly string[];
  /**
   * An additional permanent fault for some servers outside the core. The others keep their current
   * faults.
   */
  readonly left: Readonly<Partial<Record<string, LeftState>>>;
}

/**
 * Returns the scenario's core, or picks one from the seed as the VOPR does (TigerBeetle,
 * "Simulation testing for liveness", 2023). It uses a separate random stream, so a scenario that
 * lists the same core has the same trace hash. Returns null if all servers are healed.
 * @param leader A server to leave out if the others suffice, so that they must replace it.
 * @param getStatus A server that may have been removed counts for the size of a majority, but is
 * never a part of it. If the certain voters do not suffice, all servers are healed.
 */
export function selectQuorumCore(
  scenario: Scenario,
  seed: string,
  leader?: NodeId,
  getStatus: (node: NodeId) => VoterStatus = () => 'voter',
): QuorumCore | null {
  const { heal, servers, subject, config } = scenario;
  if (heal.kind === 'all') return null;
  const ids = servers.map((_, index) => index);
  const members = ids.filter((id) => getStatus(id) !== 'removed');
  const isVoter = (id: NodeId): boolean => getStatus(id) === 'voter';
  const suffices = (healed: readonly NodeId[]): boolean =>
    subject.quorumCore!.suffices(config, members, healed.filter(isVoter));
  const healable = ids.filter((id) => heal.kind !== 'core' || heal.core.includes(servers[id]!));
  if (subject.admin !== undefined && !suffices(healable)) return null;
  if (heal.kind === 'core') return { core: heal.core, left: heal.left };
  const stream = new RandomStream(seed, 'scenario/liveness/core');
  const order = stream
    .shuffle(ids.filter(isVoter))
    .sort((a, b) => Number(a === leader) - Number(b === leader));
  let size = 1;
  while (size < order.length && !suffices(order.slice(0, size))) size += 1;
  // Sometimes heal more servers than needed, but never all if fewer suffice.
  if (size < order.length - 1) size = stream.between(size, order.length - 1);
  const core = new Set(order.slice(0, size));
  const left: Partial<Record<string, LeftState>> = {};
  // If a partly connected server could depose every leader, isolate it. Otherwise the core could
  // not be required to make progress.
  const fallback = subject.quorumCore!.disturbed?.(config) === true ? 'cut' : null;
  for (const id of ids) {
    const state = stream.pick([...LEFT_STATES, null]) ?? fallback;
    if (!core.has(id) && state !== null) left[servers[id]!] = state;
  }
  return { core: ids.filter((id) => core.has(id)).map((id) => servers[id]!), left };
}

/**
 * A server with a stalled disk still answers heartbeats. If a leader needs that disk to commit,
 * because the leader reaches only a part of the core, no server commits and none is elected. A real
 * ZooKeeper stays like that too: Leader.lead() counts itself as synced, whatever its disk does.
 * Isolating such a server leaves the core able, and so required, to make progress.
 */
export function isolateStalledServers(
  { core, left }: QuorumCore,
  faults: readonly FaultReport[],
  servers: readonly string[],
): QuorumCore {
  const active = faults.filter(({ state }) => state === 'active');
  if (!active.some(({ kind }) => ['links', 'messages'].includes(getFaultDefinition(kind).on)))
    return { core, left };
  const stalled = active.flatMap(({ kind, targets }) =>
    hasTrait(kind, 'blocks-fsync') ? targets : [],
  );
  const states = servers.flatMap((name) => {
    const state = left[name] ?? (stalled.includes(name) && !core.includes(name) ? 'cut' : null);
    return state === null ? [] : [[name, state] as const];
  });
  return { core, left: Object.fromEntries(states) };
}

/**
 * Ends the faults of the core and of all clients, and starts a permanent fault for each server in
 * `left`.
 */
export function healCore(
  { core, left }: QuorumCore,
  faults: FaultEngine,
  simulation: Simulation,
  { clients }: Scenario,
): void {
  const healed = simulation.hosts.filter(
    ({ name }) => core.includes(name) || clients.includes(name),
  );
  const permanent = Object.entries(left).map(([name, state]) => ({
    id: `left-${name}`,
    start: { atUs: simulation.elapsedUs },
    end: null,
    action: createAction(state!, name),
  }));
  faults.healAmong(new Set(healed.map(({ id }) => id)), permanent);
}

function createAction(state: LeftState, name: string): FaultAction {
  const target = { kind: 'nodes', names: [name] } as const;
  switch (state) {
    case 'cut':
      return { kind: 'isolate', target };
    case 'down':
      return { kind: 'kill', target };
    case 'paused':
      return { kind: 'pause', target };
  }
}

const STATE_LABELS: Readonly<Record<LeftState, string>> = {
  cut: 'isolated',
  down: 'down',
  paused: 'paused',
};

/** Formats a core: `n1, n3 and n4 (not healed: n2 isolated, n5 unchanged)`. */
export function formatQuorumCore({ core, left }: QuorumCore, servers: readonly string[]): Fact {
  const outside = servers
    .filter((name) => !core.includes(name))
    .map(
      (name) =>
        fact`${name} ${phrase(left[name] === undefined ? 'unchanged' : STATE_LABELS[left[name]])}`,
    );
  const healed = core.length === 1 ? fact`${core}` : fact`${core.slice(0, -1)} and ${core.at(-1)!}`;
  return outside.length === 0 ? healed : fact`${healed} (not healed: ${outside})`;
}
