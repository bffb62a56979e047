import type { NodeId } from '../engine/env.ts';
import { FILE } from '../engine/event-kind.ts';
import { KernelNotifier } from '../engine/kernel-notification.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { DiskArray } from '../storage/disk-array.ts';
import type { FileSystemOptions } from './file-system.ts';
import { MachineFiles, type FileDependencies } from './machine-files.ts';
import { NO_PROJECT } from './project-files.ts';
import { SharedVolumes } from './shared-volumes.ts';

const DEFAULTS: FileSystemOptions = {
  capacityBytes: 100 * 1024 * 1024 * 1024,
  autoDaAlloc: false,
  project: NO_PROJECT,
};

/**
 * Gives every node a file system on its disk. Create this after all nodes are added and before the
 * first event.
 */
export class SimulatedFiles {
  readonly volumes: SharedVolumes;
  readonly #machines: readonly MachineFiles[];

  constructor(simulation: Simulation, disks: DiskArray, options: Partial<FileSystemOptions> = {}) {
    const notifier = new KernelNotifier(simulation, FILE, 'file I/O');
    const world: FileDependencies = { simulation, disks, notifier: notifier };
    this.volumes = new SharedVolumes({ ...DEFAULTS, ...options });
    this.#machines = simulation.hosts.map(
      (host) => new MachineFiles(world, host, { ...DEFAULTS, ...options }),
    );
  }

  machineOf(node: NodeId): MachineFiles {
    return this.#machines[node]!;
  }
}
