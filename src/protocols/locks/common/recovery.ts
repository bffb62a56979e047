import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { WorkerConfig } from './worker.ts';

/** What holders are at when the faults end: one section each, in the worst case on the same key. */
export function sectionWaits(config: WorkerConfig, around: Surroundings): readonly Wait[] {
  const { holdUs, holdsUs, gapUs, holdReads, resourceTimeoutUs } = config;
  const sections = 1 + (holdReads === true ? around.keys : 0);
  const own = around.clients.filter((client) => holdsUs[client] !== undefined);
  return [
    ...own.map((client) => wait(`holds.${client}`, holdsUs[client]!, sections)),
    wait('hold', holdUs[1], (around.clients.length - own.length) * sections),
    wait('gap', gapUs, around.clients.length),
    // Whose question or write was lost learns it by this; it holds its lock meanwhile.
    wait('resourceTimeout', resourceTimeoutUs, 2),
  ];
}
