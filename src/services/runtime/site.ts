import type { NodeEnv } from '../../sim/engine/env.ts';
import { IncarnationEnv } from '../../sim/engine/node-env.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import type { MachineFiles } from '../../sim/files/machine-files.ts';
import type { SimulatedTcp } from '../../sim/tcp/simulated-tcp.ts';
import type { TcpMachine } from '../../sim/tcp/tcp-machine.ts';
import type { AskingLines } from './asking-lines.ts';
import { findCaller } from './caller.ts';
import type { Machines } from './machines.ts';

/**
 * Where a process runs: one machine of one simulation. Its parts ask here each time, since a process can start again in another run with
 * what it has loaded.
 */
export class Site {
  env!: NodeEnv;
  host!: NodeHost;
  network!: SimulatedTcp;
  tcp!: TcpMachine;
  files!: MachineFiles;
  /** Null: nobody will be told which line asked for what. */
  lines!: AskingLines | null;
  /** Called with a name or an address that nobody here has. */
  onUnknown: (host: string) => void = () => undefined;
  readonly #parts: (() => void)[] = [];

  constructor(machines: Machines, env: NodeEnv) {
    this.moveTo(machines, env);
  }

  moveTo(machines: Machines, env: NodeEnv): void {
    this.env = env;
    this.host = IncarnationEnv.hostOf(env);
    this.network = machines.tcp;
    this.tcp = machines.tcp.machineOf(env.id);
    this.files = machines.files.machineOf(env.id);
    this.lines = machines.lines ?? null;
    for (const startAnew of this.#parts) startAnew();
  }

  /** What a part of the process does when that starts again elsewhere: it forgets what was. */
  onMove(startAnew: () => void): void {
    this.#parts.push(startAnew);
  }

  findUserLine(): string | null {
    return this.lines?.now() ?? findCaller().line;
  }

  /** The process has ended: what is left of it has no effect. */
  get isLeft(): boolean {
    return this.host.env !== this.env;
  }
}
