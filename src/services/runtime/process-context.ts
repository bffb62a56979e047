import {
  IncarnationEnv,
  type MachineFiles,
  type NodeEnv,
  type NodeHost,
  type OpenFile,
  type SimulatedFiles,
  type SimulatedTcp,
  type TcpMachine,
} from '../../sim/index.ts';
import type { CallSiteTracker } from './call-site-tracker.ts';
import { findCaller } from './caller.ts';
import { ProjectPaths } from './paths/project-paths.ts';

/** The simulated TCP stack and file systems that all processes of a run share. */
export interface RunResources {
  readonly tcp: SimulatedTcp;
  readonly files: SimulatedFiles;
  /** If omitted, processes see the real paths. */
  readonly paths?: ProjectPaths;
  /** Null unless the run is recorded with a full trace. */
  readonly callSites?: CallSiteTracker | null;
}

/**
 * The simulation and machine that a process currently runs on. Components look them up here on
 * every use, because a pooled process can be moved to another run.
 */
export class ProcessContext {
  machines!: RunResources;
  env!: NodeEnv;
  host!: NodeHost;
  network!: SimulatedTcp;
  tcp!: TcpMachine;
  files!: MachineFiles;
  readonly descriptors: Map<number, OpenFile> = new Map();
  /** Collects the ticks that come due while the main thread waits for a worker. Otherwise null. */
  heldTicks: (() => void)[] | null = null;
  /** Null if call sites are not tracked in this run. */
  callSites!: CallSiteTracker | null;
  /** Called with a host name or address that does not exist in the simulation. */
  onUnknownHost: (host: string) => void = () => undefined;
  /** Called when the process opens or reads its standard input as a file. */
  onStdinRead: () => void = () => undefined;
  readonly #resetCallbacks: (() => void)[] = [];

  constructor(machines: RunResources, env: NodeEnv) {
    this.moveTo(machines, env);
  }

  moveTo(machines: RunResources, env: NodeEnv): void {
    this.machines = machines;
    this.env = env;
    this.host = IncarnationEnv.hostOf(env);
    this.network = machines.tcp;
    this.tcp = machines.tcp.machineOf(env.id);
    this.files = machines.files.machineOf(env.id);
    this.callSites = machines.callSites ?? null;
    for (const reset of this.#resetCallbacks) reset();
  }

  /** Registers a callback that resets a component when the process is reused in another run. */
  onReuse(reset: () => void): void {
    this.#resetCallbacks.push(reset);
  }

  get paths(): ProjectPaths {
    return this.machines.paths ?? ProjectPaths.UNCHANGED;
  }

  findUserLine(): string | null {
    return this.callSites?.now().site ?? findCaller().line;
  }

  /** True once the process has ended. Code that still runs after that has no effect. */
  get hasEnded(): boolean {
    return this.host.env !== this.env;
  }
}
