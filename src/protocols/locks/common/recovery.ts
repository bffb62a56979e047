import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { WorkerConfig } from './worker.ts';

/**
 * Returns the delays of the critical sections that may be in progress when the faults end: one for
 * each client, in the worst case all on the same key.
 */
export function sectionWaits(config: WorkerConfig, context: RecoveryContext): readonly Wait[] {
  const { holdUs, holdsUs, gapUs, holdReads, resourceTimeoutUs } = config;
  const sections = 1 + (holdReads === true ? context.keys : 0);
  const overridden = context.clients.filter((client) => holdsUs[client] !== undefined);
  return [
    ...overridden.map((client) => wait(`holds.${client}`, holdsUs[client]!, sections)),
    wait('hold', holdUs[1], (context.clients.length - overridden.length) * sections),
    wait('gap', gapUs, context.clients.length),
    // A client whose read or write was lost holds its lock until this timeout.
    wait('resourceTimeout', resourceTimeoutUs, 2),
  ];
}
