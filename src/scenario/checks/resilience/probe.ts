import type { NodeActivity } from '../../../services/runtime/node-activity.ts';
import type { Call } from '../../../sim/calls/call.ts';
import type { SocketOwner, TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import type { TcpMachine } from '../../../sim/tcp/tcp-machine.ts';
import type { CheckPhase } from './check-phase.ts';
import type { RecordedRequest } from './request-recorder.ts';

const STATUS_LINE = /^HTTP\/1\.[01] ([2-5]\d\d)/m;
const TIMEOUT_US = 30_000_000;
const MAX_BODY_LENGTH = 200;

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
    for (const probe of probes) sockets.push(new ProbeSocket(prober, probe, stopIfDone));
  });
  phase.wait(TIMEOUT_US, isDone);
  if (!isDone())
    phase.act('give up on replayed requests', () => {
      for (const socket of sockets) socket.close();
    });
  Object.assign(prober, { responseCount, createObserver });
  const calls = phase.calls.slice(firstCall).filter(({ from }) => activity.services.has(from));
  return sockets.map(({ status, detail }) => ({ status, detail, calls }));
}

class ProbeSocket implements SocketOwner {
  isDone = false;
  readonly #end: TcpEnd;
  readonly #onDone: () => void;
  #unsent: Buffer;
  #response = '';
  #failure = 'timeout';

  constructor(from: TcpMachine, { sample, target: { machine } }: Probe, onDone: () => void) {
    const { ports, address } = machine;
    this.#unsent = sample.bytes;
    this.#onDone = onDone;
    const port = ports.includes(sample.port) ? sample.port : (ports[0] ?? sample.port);
    this.#end = from.connect(address, port, this);
  }

  get status(): number | null {
    const status = STATUS_LINE.exec(this.#response)?.[1];
    return status === undefined ? null : Number(status);
  }

  get detail(): string {
    if (this.status === null) return this.#failure;
    const [head = '', body = ''] = this.#response.split('\r\n\r\n');
    const content = /chunked/i.test(head) ? (body.split('\r\n')[1] ?? '') : body;
    const text = /content-encoding/i.test(head) ? '' : content;
    return text
      .replaceAll(/[\s\p{Cc}]+/gu, ' ')
      .trim()
      .slice(0, MAX_BODY_LENGTH);
  }

  connected(failure: string | null): void {
    if (failure !== null) {
      this.failed(failure);
      return;
    }
    this.#end.read(true);
    this.writable();
  }

  writable(): void {
    const written = this.#end.write(this.#unsent);
    if (typeof written === 'number') this.#unsent = this.#unsent.subarray(written);
  }

  received(bytes: Uint8Array): void {
    if (this.#response.length < 4_096) this.#response += Buffer.from(bytes).toString();
    if ((this.status ?? 500) < 500) this.#finish();
  }

  ended(): void {
    this.failed('connection closed');
  }

  failed(failure: string): void {
    this.#failure = failure;
    this.#end.close();
    this.#finish();
  }

  close(): void {
    this.#end.close();
  }

  #finish(): void {
    if (this.isDone) return;
    this.isDone = true;
    this.#onDone();
  }
}
