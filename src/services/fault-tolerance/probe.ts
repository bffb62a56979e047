import type { NodeActivity } from '../runtime/index.ts';
import type { Call, Exchange } from '../../sim/index.ts';
import type { CheckPhase } from './check-phase.ts';
import { ProbeSocket } from './probe-socket.ts';
import type { RecordedRequest } from './recorded-request.ts';

const TIMEOUT_US = 30_000_000;

/** A request of the run that can be replayed. */
export interface Sample extends RecordedRequest {
  readonly call: Call;
}

export interface Probe {
  readonly sample: Sample;
  readonly target: NodeActivity;
}

export interface ProbeResult {
  /** Null if no response arrived. */
  readonly status: number | null;
  readonly exchange: Exchange;
  /** The start of the body, or the reason why there was no response. */
  readonly detail: string;
  /** The calls that the services made in the meantime. */
  readonly calls: readonly Call[];
}

/** Sends the probes at the same time, each on its own connection, and waits for the responses. */
export function sendProbes(phase: CheckPhase, probes: readonly Probe[]): ProbeResult[] {
  const { simulation, activity } = phase;
  const prober = phase.prober!;
  const firstCall = phase.calls.length;
  const { responseCount, createObserver } = prober;
  const sockets: ProbeSocket[] = [];
  const isDone = (): boolean => sockets.length > 0 && sockets.every((socket) => socket.isDone);
  const stopIfDone = (): void => {
    if (isDone()) simulation.stop();
  };
  // Probes are not requests of the clients, so they are neither recorded nor counted.
  prober.createObserver = null;
  phase.act('replay requests', () => {
    for (const { sample, target } of probes)
      sockets.push(new ProbeSocket(prober, sample, target.machine, stopIfDone));
  });
  phase.wait(TIMEOUT_US, isDone);
  if (!isDone())
    phase.act('give up on replayed requests', () => {
      for (const socket of sockets) socket.close();
    });
  Object.assign(prober, { responseCount, createObserver });
  const calls = phase.calls.slice(firstCall).filter(({ from }) => activity.services.has(from));
  return sockets.map(({ status, exchange, detail }) => ({
    status,
    exchange,
    detail,
    calls,
  }));
}
