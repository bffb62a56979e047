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

/** The kernels of all machines. */
export interface Machines {
  readonly tcp: SimulatedTcp;
  readonly files: SimulatedFiles;
  /** Where processes come from that other runs have left; null: each loads everything anew. */
  readonly kept: KeptProcesses | null;
  /** Null: nobody will be told of this run. */
  readonly lines?: AskingLines | null;
}

const machines = new WeakMap<Simulation, Machines>();
const keepers = new WeakMap<Simulation, KeptProcesses>();

/** To be called before the first process of the simulation boots. */
export function keepProcesses(simulation: Simulation, kept: KeptProcesses): void {
  kept.beginRun();
  keepers.set(simulation, kept);
}

/** Its processes were broken off: none of them can start again. */
export function forgetProcesses(simulation: Simulation): void {
  keepers.get(simulation)?.forget();
}

/** Those of the simulation that this process is in: made when its first process boots, before anything can be under way. */
export function machinesOf(env: NodeEnv): Machines {
  const { simulation } = IncarnationEnv.hostOf(env);
  const known = machines.get(simulation);
  if (known !== undefined) return known;
  const { disks } = simulation;
  if (!(disks instanceof DiskArray)) throw new Error('services need disks: new DiskArray(...)');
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
