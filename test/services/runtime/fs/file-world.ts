import type { NodeEnv } from '../../../../src/sim/engine/env.ts';
import type { FileSystemOptions } from '../../../../src/sim/files/file-system.ts';
import type { MachineFiles } from '../../../../src/sim/files/machine-files.ts';
import { SimulatedFiles } from '../../../../src/sim/files/simulated-files.ts';
import {
  createFs,
  type FsOptions,
  type NodeFs,
} from '../../../../src/services/node-internals/fs/fs.ts';
import {
  buildWorld,
  starting,
  type BuiltWorld,
  type WorldOptions,
} from '../../../sim/support/build-world.ts';

export interface FileWorldOptions extends Omit<WorldOptions, 'nodes'> {
  /** The body of the process, which runs at each boot. */
  readonly service: (fs: NodeFs, env: NodeEnv) => void;
  readonly files?: Partial<FileSystemOptions>;
  readonly fs?: FsOptions;
}

export interface FileWorld extends BuiltWorld {
  readonly files: MachineFiles;
}

/** Creates a world with one machine whose process uses the simulated `fs`. */
export function fileWorld({ service, files, fs, ...options }: FileWorldOptions): FileWorld {
  const captured: { files?: SimulatedFiles } = {};
  const node = starting((env) => {
    service(
      createFs({ files: captured.files!.machineOf(env.id), env }, { language: { Date }, ...fs }),
      env,
    );
  });
  const world = buildWorld({ ...options, nodes: { n1: node } });
  captured.files = new SimulatedFiles(world.simulation, world.disks, files);
  return { ...world, files: captured.files.machineOf(0) };
}
