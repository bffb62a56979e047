import type { LockTimeline } from '../../protocols/index.ts';
import type { ClientRole, FaultWorld, NodeId } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import {
  CLIENT_ROLE_MARKS,
  listProtocolRoles,
  type ProtocolRoles,
} from '../compile/protocol-roles.ts';
import type { Supervision } from '../model/supervision.ts';
import type { Scenario } from '../model/scenario.ts';
import type { NodeRoles } from '../model/roles.ts';
import { omitSetupNodes, listLinkedNodes } from '../model/subject.ts';

/** The parts of `World` that decide which nodes a fault selects. */
interface TargetContext extends Pick<FaultWorld, 'simulation' | 'network' | 'disks'> {
  readonly scenario: Scenario;
  readonly healUs: number;
  readonly roles: NodeRoles;
  readonly supervisor: Supervision | null;
  /** The client that emitted the latest mark. */
  readonly markingClient: NodeId | undefined;
  readonly operations: ReadonlyMap<string, { readonly ok: number }>;
  lockTimeline(): LockTimeline | null;
}

const rolesByScenario = new WeakMap<Scenario, ProtocolRoles>();

/** Groups the nodes of a run into the targets of faults: servers, quorums, clients and roles. */
export function createFaultWorld(world: TargetContext): FaultWorld {
  const { simulation, network, disks, scenario, roles, supervisor } = world;
  const { subject, config, clients } = scenario;
  const toIds = (names: readonly string[]): NodeId[] =>
    simulation.hosts.filter(({ name }) => names.includes(name)).map(({ id }) => id);
  const servers = omitSetupNodes(subject, scenario.servers);
  const { quorum, moving } = getOrCreate(rolesByScenario, scenario, () =>
    listProtocolRoles(subject, config, scenario.servers),
  );
  return {
    simulation,
    network,
    disks,
    servers: toIds(servers),
    quorum: toIds(omitSetupNodes(subject, quorum)),
    clients: toIds(clients),
    linked: toIds(listLinkedNodes(subject, servers, clients)),
    replicaGroups: subject.replicaGroups?.map(toIds) ?? [],
    clientRole: createClientRole(world, moving),
    getHealUs: () => world.healUs,
    roleOf: (node) => roles.roleOf(node),
    rankOf: (node) => roles.rankOf(node),
    countSuccesses: () => world.operations.values().reduce((sum, { ok }) => sum + ok, 0),
    hasNoRoles: () => roles.areUnknown,
    createReadyCheck: (node) => supervisor?.createReadyCheck(node),
  };
}

/**
 * The holder is the client that most recently acquired a lock and still believes that it holds it.
 * In Percolator, the client that most recently prewrote or committed is the coordinator.
 */
function createClientRole(world: TargetContext, roles: readonly string[]): ClientRole | undefined {
  const name = roles.find((role) => role in CLIENT_ROLE_MARKS);
  if (name === undefined || world.scenario.clients.includes(name)) return undefined;
  const find = (): NodeId | undefined =>
    name === 'holder'
      ? world.lockTimeline()?.holds.findLast(({ beliefEndUs }) => beliefEndUs === null)?.client
      : world.markingClient;
  return { name, mark: CLIENT_ROLE_MARKS[name]!, find };
}
