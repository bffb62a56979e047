// Connects the operator of an adapter's cluster to a run.

import { OK, type History } from '../../history/index.ts';
import { Operator, type NodeId, type Simulation, type VoterStatus } from '../../sim/index.ts';
import type { NodeRoles } from '../model/roles.ts';
import type { Scenario } from '../model/scenario.ts';

/** Returns undefined if the subject offers no operation. */
export function createOperator(
  { subject, servers, config }: Scenario,
  simulation: Simulation,
  roles: NodeRoles,
): Operator | undefined {
  const { admin } = subject;
  if (admin === undefined) return undefined;
  return new Operator(simulation, roles, {
    offers: admin.offers,
    servers: [...servers.keys()].filter((node) => !admin.services.includes(servers[node]!)),
    timeoutUs: admin.getTimeoutUs(config),
  });
}

/**
 * Returns the membership on which a quorum can rely. Servers may follow the old one until they learn
 * that a change is committed. A majority has learned it once a later write has succeeded.
 */
export function findSettledVoters(
  { voters }: Operator,
  { subject }: Scenario,
  { columns, length }: History,
): (node: NodeId) => VoterStatus {
  const { writes } = subject.admin!;
  let lastWriteUs = 0;
  for (let index = 0; index < length; index += 1)
    if (columns.status[index] === OK && writes.includes(columns.functions[columns.f[index]!]!))
      lastWriteUs = Math.max(lastWriteUs, columns.invokeTimeUs[index]!);
  return (node) => voters.getStatus(node, lastWriteUs);
}
