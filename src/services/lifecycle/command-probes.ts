// A node runs one process at a time, so the command of a health check runs on a node of its own,
// which shares the service's `localhost` and files.

import type { Machines } from '../runtime/index.ts';
import { IncarnationEnv, type NodeEnv, type NodeHost } from '../../sim/index.ts';
import type { NodeBuilder } from '../../scenario/model/node-source.ts';
import type { Attempt } from './readiness.ts';

export const PROBE_NODE = 'health-check';

interface Probe {
  readonly service: string;
  readonly target: NodeHost;
  readonly onResult: (failure: string | null) => void;
}

const running = new WeakMap<NodeHost, Probe>();

/** @param commands The builder of each service's health check, by service name. */
export function createProbeBuilder(
  commands: ReadonlyMap<string, NodeBuilder>,
  getMachines: (env: NodeEnv) => Machines,
): NodeBuilder {
  return (env, record) => {
    const host = IncarnationEnv.hostOf(env);
    const { service, target } = running.get(host)!;
    const { tcp, files } = getMachines(env);
    files.machineOf(host.id).system = files.machineOf(target.id).system;
    tcp.machineOf(host.id).localhost = tcp.machineOf(target.id);
    return commands.get(service)!(env, record);
  };
}

/** Runs the health check commands of one run, one after the other. */
export class CommandProbes {
  readonly #host: NodeHost;
  #queue: Probe[] = [];

  constructor(host: NodeHost) {
    this.#host = host;
  }

  createAttempt(service: string, target: NodeHost): Attempt {
    return (onResult) => {
      const probe = { service, target, onResult };
      this.#queue.push(probe);
      if (this.#queue.length === 1) this.#startNext();
      return (reason) => {
        this.#finish(probe, reason);
      };
    };
  }

  /** Call this when the command has exited. */
  onExit(code: number, error: Error | undefined): void {
    const reason = `exit code ${code}${error === undefined ? '' : `, ${error.message}`}`;
    this.#finish(running.get(this.#host)!, code === 0 ? null : reason);
  }

  #finish(probe: Probe, failure: string | null): void {
    if (!this.#queue.includes(probe)) return;
    const wasRunning = this.#queue[0] === probe;
    this.#queue = this.#queue.filter((other) => other !== probe);
    probe.onResult(failure);
    if (wasRunning) this.#startNext();
  }

  #startNext(): void {
    const host = this.#host;
    host.simulation.control(host.nowUs, 'next health check', () => {
      const [probe] = this.#queue;
      if (probe !== undefined && running.get(host) === probe) return;
      host.crash('process-kill');
      if (probe === undefined) return;
      running.set(host, probe);
      host.simulation.start(host.id);
    });
  }
}
