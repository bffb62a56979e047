import type { NodeEnv } from '../../sim/engine/env.ts';
import { IncarnationEnv } from '../../sim/engine/node-env.ts';
import type { Realm } from '../../sim/guard/run-guard.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { SimulatedFiles } from '../../sim/files/simulated-files.ts';
import { DiskArray } from '../../sim/storage/disk-array.ts';
import { SimulatedTcp } from '../../sim/tcp/simulated-tcp.ts';
import { hostProject } from '../../node-internals/fs/host-project.ts';
import { AskingLines } from './asking-lines.ts';
import { PortableStacks } from './portable-stacks.ts';
import { SharedRealm } from './shared-realm.ts';
import type { KeptProcesses } from './kept-processes.ts';

/** The simulated TCP stack and file systems that all processes of a run share. */
export interface Machines {
  readonly tcp: SimulatedTcp;
  readonly files: SimulatedFiles;
  /** The pool of reusable processes. If null, every process loads its modules from scratch. */
  readonly kept: KeptProcesses | null;
  /** Null unless the run is recorded with a full trace. */
  readonly lines?: AskingLines | null;
}

const machines = new WeakMap<Simulation, Machines>();
const keepers = new WeakMap<Simulation, KeptProcesses>();

/** Attaches a process pool. Call it before the first process of the simulation boots. */
export function keepProcesses(simulation: Simulation, kept: KeptProcesses): void {
  kept.beginRun();
  keepers.set(simulation, kept);
}

/** Discards the pool after an aborted run, whose processes cannot be reused. */
export function forgetProcesses(simulation: Simulation): void {
  keepers.get(simulation)?.forget();
}

/**
 * Returns the `Machines` of the node's simulation. They are created when the first process boots,
 * before any I/O is in flight.
 */
export function machinesOf(env: NodeEnv): Machines {
  const { simulation } = IncarnationEnv.hostOf(env);
  const known = machines.get(simulation);
  if (known !== undefined) return known;
  const { disks } = simulation;
  if (!(disks instanceof DiskArray))
    throw new Error('services require a simulation with `disks: new DiskArray(...)`');
  const made = {
    tcp: new SimulatedTcp(simulation),
    files: new SimulatedFiles(simulation, disks, { project: hostProject([process.cwd()]) }),
    kept: keepers.get(simulation) ?? null,
    lines: simulation.trace.level === 'full' ? new AskingLines() : null,
  };
  machines.set(simulation, made);
  const realm = made.kept?.realm ?? new SharedRealm();
  simulation.realm = realmWith(
    new PortableStacks(),
    realm,
    ...(made.lines === null ? [] : [made.lines]),
  );
  simulation.guard.adopt(simulation.realm);
  return made;
}

function realmWith(...parts: readonly Realm[]): Realm {
  return {
    enter: () => {
      for (const part of parts) part.enter();
    },
    leave: () => {
      for (const part of parts.toReversed()) part.leave();
    },
    switchTo: (globals) => {
      for (const part of parts) part.switchTo?.(globals);
    },
  };
}
