// The HTML report bundles the code that runs scenarios, so that code reaches the supervisor only
// through this file, which imports nothing from Node.js.

import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { DiskArray } from '../../sim/storage/disk-array.ts';
import type { Supervisor, SupervisorOptions } from './supervisor.ts';

/** The part of a protocol definition that a simulation with lifecycle options adds. */
export interface Supervision {
  readonly setupNodes: readonly string[];
  /** Call this after the nodes have been added, and before the first event. */
  supervise(
    simulation: Simulation,
    disks: DiskArray,
    options: Omit<SupervisorOptions, 'prepared'>,
  ): Supervisor;
}

/** Returns null for a protocol, and for a simulation without lifecycle options. */
export function getSupervision(protocol: ProtocolDefinition): Supervision | null {
  return (protocol as { readonly supervision?: Supervision }).supervision ?? null;
}

/** Leaves out the nodes that run only during set-up. */
export function omitSetupNodes(protocol: ProtocolDefinition, nodes: readonly string[]): string[] {
  const setupNodes = getSupervision(protocol)?.setupNodes ?? [];
  return nodes.filter((node) => !setupNodes.includes(node));
}
