// The faults after which a correct service need not recover.

import { findDescriptor } from '../../../services/servers/index.ts';
import { Primaries, type Call } from '../../../sim/index.ts';
import { displayName } from '../../../util/index.ts';
import type { CheckPhase } from './check-phase.ts';

const DISK_FAULTS: readonly string[] = ['disk-loss', 'disk-damage', 'disk-restore'];

/** The faults that can make a server lose data, by its `losesDataOn`. @own The kinds of fault */
const ERASING_FAULTS = {
  restart: /^(?:kill|power-loss|stop|rolling-deploy)/,
  'power-loss': /^power-loss/,
};

/** Returns the reason why recovery cannot be checked in this run, or null if it can. */
export function explainNoRecovery({ faults }: CheckPhase): string | null {
  if (faults.length === 0) return 'no fault had an effect';
  for (const { kind, targets, state } of faults) {
    const fault = `${displayName(kind)} on ${targets.join(', ')}`;
    if (DISK_FAULTS.includes(kind)) return `${fault} erased data`;
    // Leases, locks and tokens that were issued in the meantime can stay wrong for any time.
    if (kind.startsWith('clock-')) return `${fault} changed a clock`;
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
    ({ kind, targets }) => targets.includes(server) && ERASING_FAULTS[risk].test(kind),
  );
  if (fault === undefined) return null;
  return `${displayName(fault.kind)} on ${server} may have erased data that ${simulation.nameOf(call.from)} needs`;
}
