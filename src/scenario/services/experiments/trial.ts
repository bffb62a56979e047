import { readJson, readText } from '../../../services/wire/index.ts';
import { CallLog, type Call, type Exchange } from '../../../sim/index.ts';
import type { ActiveRun } from '../../runner/active-run.ts';
import type { World } from '../../run/world.ts';
import { CheckPhase } from '../resilience/check-phase.ts';
import { ProbeSocket } from '../resilience/probe-socket.ts';
import type { RecordedRequest } from '../resilience/recorded-request.ts';
import { isDataCall } from './recording.ts';
import { hasOtherFlags, hasOtherForm } from '../activity/response-form.ts';

const RESPONSE_TIMEOUT_US = 30_000_000;
/** Lets the services finish the requests that the stopped clients had sent. */
const DRAIN_US = 500_000;

/** A request with the node that receives it. */
export interface Addressed extends RecordedRequest {
  readonly node: number;
}

export interface Response {
  /** Null if no response arrived. */
  readonly status: number | null;
  /** It has a status below 400, and the form of the response in the recording. */
  readonly isSuccess: boolean;
  readonly body: unknown;
}

/** One simulation of an experiment, after its clients have stopped. Time passes only on request. */
export class Trial {
  readonly world: World;

  readonly #phase: CheckPhase;
  readonly #sent: ProbeSocket[] = [];
  #awaited: () => boolean = () => false;

  /** @throws PhaseAborted from every method, if the run reaches `maxEvents`. */
  constructor({ world }: ActiveRun, maxEvents: number) {
    this.world = world;

    this.#phase = new CheckPhase(world, maxEvents);
    CallLog.of(world.simulation).listen(() => {
      this.#stopIfDone();
    });
    this.wait(DRAIN_US);
  }

  /** The time since the end of set-up. */
  get nowUs(): number {
    return this.world.simulation.elapsedUs;
  }

  /** Lists the calls that carry data, and were sent at or after this time. */
  listCalls(sinceUs: number): Call[] {
    const fromUs = this.world.simulation.originUs + sinceUs;
    return this.#phase.calls.filter((call) => call.sent.atUs >= fromUs && isDataCall(call));
  }

  /** Returns early when `isDone` holds after a call has progressed or a response has arrived. */
  wait(forUs: number, isDone: () => boolean = () => false): void {
    this.#awaited = isDone;
    if (forUs > 0) this.#phase.wait(forUs, isDone);
    this.#awaited = () => false;
  }

  /** Sends a request now, on a connection of its own. Call the result to wait for the response. */
  start(request: Addressed): {
    readonly connection: () => number;
    readonly finish: () => Response;
  } {
    const phase = this.#phase;
    const index = this.#sent.length;
    const getSocket = (): ProbeSocket | undefined => this.#sent[index];
    phase.act('send a request', () => {
      const target = phase.activity.tcp.machineOf(request.node);
      this.#sent.push(
        new ProbeSocket(phase.prober!, request, target, () => {
          this.#stopIfDone();
        }),
      );
      this.#stopIfDone();
    });
    this.wait(1, () => getSocket() !== undefined);
    const deadlineUs = this.nowUs + RESPONSE_TIMEOUT_US;
    return {
      connection: () => getSocket()!.connection,
      finish: () => {
        const socket = getSocket()!;
        this.wait(deadlineUs - this.nowUs, () => socket.isDone);
        const { exchange } = socket;
        const { status, response } = exchange;
        const body =
          response && (readJson(response) ?? (response.isComplete ? readText(response) : ''));
        return { status, isSuccess: isSuccess(exchange, request.original), body };
      },
    };
  }

  send(request: Addressed): Response {
    return this.start(request).finish();
  }

  #stopIfDone(): void {
    if (this.#awaited()) this.world.simulation.stop();
  }
}

function isSuccess(exchange: Exchange, original: Exchange | undefined): boolean {
  if ((exchange.status ?? Infinity) >= 400) return false;
  if (original === undefined || (original.status ?? Infinity) >= 400) return true;
  return !hasOtherForm(exchange, original) && !hasOtherFlags(exchange, original);
}
