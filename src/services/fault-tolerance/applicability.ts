// The faults after which a correct service need not recover.

import { findDescriptor } from '../servers/index.ts';
import { hasTrait, Primaries, type Call } from '../../sim/index.ts';
import type { CheckPhase } from './check-phase.ts';

/** The trait of the faults that can make a server lose data, by its `losesDataOn`. */
const ERASING_TRAITS = { restart: 'restarts', 'power-loss': 'loses-unsynced-data' } as const;

/** Returns the reason why recovery cannot be checked in this run, or null if it can. */
export function explainNoRecovery({ faults }: CheckPhase): string | null {
  if (faults.length === 0) return 'no fault had an effect';
  for (const { kind, targets, state } of faults) {
    const fault = `${kind} on ${targets.join(', ')}`;
    if (hasTrait(kind, 'loses-synced-data')) return `${fault} erased data`;
    // Leases, locks and tokens that were issued in the meantime can stay wrong for any time.
    if (hasTrait(kind, 'changes-clock')) return `${fault} changed a clock`;
    if (state === 'active') return `${fault} did not end`;
  }
  return null;
}

/** Returns why the receiver of the call may have lost data, or null if it cannot have. */
export function explainDataLoss({ faults, simulation }: CheckPhase, call: Call): string | null {
  const server = simulation.nameOf(call.to);
  const primaries = Primaries.of(simulation);
  const service = primaries.findCluster(server)?.name;
  if (primaries.losses.some((loss) => loss.service === service))
    return `${service} lost acknowledged writes, which ${simulation.nameOf(call.from)} may need`;
  const risk = findDescriptor(simulation.hosts[call.to]!)?.losesDataOn;
  if (risk === undefined) return null;
  const fault = faults.find(
    ({ kind, targets }) => targets.includes(server) && hasTrait(kind, ERASING_TRAITS[risk]),
  );
  if (fault === undefined) return null;
  return `${fault.kind} on ${server} may have erased data that ${simulation.nameOf(call.from)} needs`;
}
