import { findDoubt, isSuccess, readJson, readText } from '../wire/index.ts';
import { CallLog, type Call, type Exchange, type TcpMachine } from '../../sim/index.ts';
import type { ActiveRun } from '../../scenario/runner/active-run.ts';
import type { World } from '../../scenario/run/world.ts';
import { describeDoubt } from '../activity/success-rules.ts';
import { CheckPhase } from '../fault-tolerance/check-phase.ts';
import { ProbeSocket } from '../fault-tolerance/probe-socket.ts';
import type { RecordedRequest } from '../fault-tolerance/recorded-request.ts';
import type { Background } from './background.ts';
import { isDataCall } from './call-relations.ts';
import { listResponseValues, type ResponseValues } from './links.ts';
import { describeForm, MessageSocket, readMessage, type Conversation } from './message-socket.ts';
import { Pause } from './pause.ts';
import { getBody } from './request-text.ts';
import { Turns } from './turns.ts';

const RESPONSE_TIMEOUT_US = 30_000_000;
/** A WebSocket message need not get a reply. */
const REPLY_TIMEOUT_US = 1_000_000;
const PREAMBLE_GAP_US = 100_000;
const SWITCHING_PROTOCOLS = 101;
/** Lets the services finish the requests that the stopped clients had sent. */
const DRAIN_US = 500_000;
const SETTLE_STEP_US = 20_000;
const MAX_SETTLE_US = 5_000_000;

/** An HTTP request or a WebSocket message of a client. */
export interface Replayable extends RecordedRequest {
  readonly conversation?: Conversation | undefined;
}

/** A request with the node that receives it. */
export interface Addressed extends Replayable {
  readonly node: number;
}

export interface Response {
  /** Null if no response arrived. */
  readonly status: number | null;
  /** By the service's `succeeded` option, or else by the status. */
  readonly isSuccess: boolean;
  /** It may be a refusal, but no `succeeded` option says so. This may only choose what to try. */
  readonly isDoubtful?: boolean;
  readonly body: unknown;
  readonly values: ResponseValues;
}

/** A request that has been sent. */
export interface Started {
  readonly isDone: () => boolean;
  /** Waits for the response. */
  readonly finish: () => Response;
  /** Returns null if the request never left. */
  readonly findCall: () => Call | null;
}

/** No response counts as one too. A request that was not sent does not. */
export function isServerError(response: Pick<Response, 'status'> | null): boolean {
  return response !== null && (response.status ?? 500) >= 500;
}

/** An error with a status below 400 does not say whether the service refused or failed. */
export function mayBeServerError(response: Pick<Response, 'status' | 'isSuccess'> | null): boolean {
  return isServerError(response) || (response?.isSuccess === false && response.status! < 400);
}

export function address(
  { bytes, port, original, conversation }: Replayable,
  node: number,
): Addressed {
  return { bytes, port, original, conversation, node };
}

/** One simulation of an experiment, after its clients have stopped. Time passes only on request. */
export class Trial {
  readonly world: World;
  readonly background: Background;
  readonly turns: Turns;
  /** Whether doubtful responses count as refusals, to find out if the verdict depends on them. */
  assumesRefusals = false;
  /** Describes the first doubtful response. */
  doubt: string | null = null;

  readonly #phase: CheckPhase;
  readonly #log: CallLog;
  #awaited: () => boolean = () => false;

  /** @throws PhaseAborted from every method, if the run reaches `maxEvents`. */
  constructor({ world }: ActiveRun, maxEvents: number, background: Background) {
    this.world = world;
    this.background = background;
    this.turns = new Turns(world.simulation, background);
    this.#phase = new CheckPhase(world, maxEvents);
    this.#log = CallLog.of(world.simulation);
    this.#log.listen(this.#stopIfDone);
    this.wait(DRAIN_US);
    this.settle();
  }

  /** The time since the end of set-up. */
  get nowUs(): number {
    return this.world.simulation.elapsedUs;
  }

  /** Lists the calls that carry data, and were sent at or after this time. */
  listCalls(sinceUs: number): Call[] {
    const fromUs = this.world.simulation.originUs + sinceUs;
    const { calls } = this.#log;
    return calls
      .slice(calls.findLastIndex(({ sent }) => sent.atUs < fromUs) + 1)
      .filter(isDataCall);
  }

  /** Returns early when `isDone` holds after a call has progressed or a response has arrived. */
  wait(forUs: number, isDone: () => boolean = () => false): void {
    this.#awaited = isDone;
    if (forUs > 0) this.#phase.wait(forUs, isDone);
    this.#awaited = () => false;
  }

  /** Waits until no request and no job is active, but only for a few seconds. */
  settle(): void {
    for (let us = 0; us < MAX_SETTLE_US && !this.turns.isQuiet; us += SETTLE_STEP_US)
      this.wait(SETTLE_STEP_US);
  }

  /** Prepares to stop an operation at one of its calls. See {@link Pause}. */
  pause(isOwn: (call: Call) => boolean, isChosen: (call: Call) => boolean): Pause {
    return new Pause(this.world.simulation, isOwn, isChosen, this.#stopIfDone);
  }

  /** Runs `action` in an event of its own, and returns its result. */
  act<Result>(label: string, action: () => Result): Result {
    const results: Result[] = [];
    this.#phase.act(label, () => {
      results.push(action());
      this.#stopIfDone();
    });
    this.wait(1, () => results.length > 0);
    return results[0]!;
  }

  /**
   * Opens the connection that a WebSocket message needs. The result sends the request, or other
   * bytes in its place.
   */
  prepare(request: Addressed): (bytes?: Buffer) => Started {
    const { conversation } = request;
    if (conversation === undefined)
      return (bytes = request.bytes) => this.#startRequest({ ...request, bytes });
    const socket = this.act(
      'open a WebSocket',
      () => new MessageSocket(...this.#getEnds(request), request),
    );
    const send = (payload: string | Buffer): void => {
      this.act('send a message', () => {
        socket.send(payload);
      });
    };
    this.wait(PREAMBLE_GAP_US);
    for (const payload of conversation.preamble) {
      send(payload);
      this.wait(PREAMBLE_GAP_US);
    }
    return (bytes = request.bytes) => {
      const { length } = this.#log.listCalls(socket.connection);
      send(conversation.isText ? getBody(bytes).toString() : getBody(bytes));
      return this.#followMessage(socket, length, conversation);
    };
  }

  send(request: Addressed): Response {
    return this.prepare(request)().finish();
  }

  #getEnds({ node }: Addressed): [from: TcpMachine, to: TcpMachine] {
    return [this.#phase.prober!, this.#phase.activity.tcp.machineOf(node)];
  }

  #startRequest(request: Addressed): Started {
    const socket = this.act('send a request', () => {
      const [from, to] = this.#getEnds(request);
      return new ProbeSocket(from, request, to, this.#stopIfDone);
    });
    const deadlineUs = this.nowUs + RESPONSE_TIMEOUT_US;
    const isDone = (): boolean => socket.isDone;
    return {
      isDone,
      findCall: () => this.#log.listCalls(socket.connection)[0] ?? null,
      finish: () => {
        this.wait(deadlineUs - this.nowUs, isDone);
        const { exchange } = socket;
        const { status, response } = exchange;
        const body =
          response && (readJson(response) ?? (response.isComplete ? readText(response) : ''));
        const values = listResponseValues(exchange);
        return { status, ...this.#classify(exchange, request), body, values };
      },
    };
  }

  #classify(
    exchange: Exchange,
    { original, node }: Addressed,
  ): Pick<Response, 'isSuccess' | 'isDoubtful'> {
    // The form of a read changes with the data.
    const usual = exchange.method === 'GET' ? undefined : original;
    const doubt = findDoubt(exchange, usual);
    if (doubt === null) return { isSuccess: isSuccess(exchange) };
    // The status tells the two outcomes apart, as when a form is shown again and does not redirect.
    if (usual !== undefined && isSuccess(usual) && usual.status !== exchange.status)
      return { isSuccess: false };
    this.doubt ??= describeDoubt(this.#phase.activity.getResponder(node), doubt);
    return { isSuccess: !this.assumesRefusals, isDoubtful: true };
  }

  /** @param position The number of earlier calls on the connection. */
  #followMessage(socket: MessageSocket, position: number, { replyForm }: Conversation): Started {
    const listCalls = (): Call[] => this.#log.listCalls(socket.connection).slice(position);
    const findReply = (): Call['payload'] =>
      listCalls().find(
        ({ kind, payload }) =>
          kind === 'push' && payload !== null && describeForm(payload) === replyForm,
      )?.payload ?? null;
    const isDone = (): boolean => findReply() !== null;
    let response: Response | undefined;
    const finish = (): Response => {
      this.wait(REPLY_TIMEOUT_US, isDone);
      const reply = findReply();
      const isOpen = socket.isOpen && listCalls().some(({ protocol }) => protocol === 'websocket');
      return {
        status: isOpen ? SWITCHING_PROTOCOLS : null,
        isSuccess: isOpen && (replyForm === null || reply !== null),
        body: reply === null ? null : readMessage(reply),
        values: new Map(),
      };
    };
    return {
      isDone,
      findCall: () => listCalls().find(isDataCall) ?? null,
      finish: () => (response ??= finish()),
    };
  }

  readonly #stopIfDone = (): void => {
    if (this.#awaited()) this.world.simulation.stop();
  };
}
