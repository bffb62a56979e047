// Lets one operation run at a time. A background call whose turn it is not waits at its server, as
// it would behind a slow network. So every schedule is one that the real system can have.

import { CallLog, type Call, type Simulation } from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import type { Background } from './background.ts';
import { findRoot } from '../planned-runs/call-roles.ts';
import { getStepKey, isDataCall } from './call-relations.ts';

/** An operation sends its next call within this time. */
const STEP_US = 5_000;
/** A job may compute or sleep for this long between two calls. */
const JOB_STEP_US = 500_000;
/** A call without a response may be waiting for the work that is held back. */
const MAX_CALL_US = 1_000_000;
const MAX_TURN_US = 2_000_000;
/** The number of jobs that are kept apart after they have piled up in one process. */
const MAX_DEFERRED_JOBS = 2;

/** With `closed`, all background work waits. With `open`, none does. */
export type TurnMode = 'serial' | 'closed' | 'open';

interface Turn {
  /** The message that the operation handles, or else its node. */
  readonly owner: Call | number;
  calls: Call[];
}

interface HeldCall {
  readonly call: Call;
  readonly release: () => void;
}

export class Turns {
  readonly #simulation: Simulation;
  readonly #background: Background;
  #mode: TurnMode = 'serial';
  #turn: Turn | null = null;
  /** The requests of clients and their calls, while they are active. */
  #requests: Call[] = [];
  #held: HeldCall[] = [];
  /** When the held calls began to wait for the current turn. */
  #waitingSinceUs = 0;
  #deferredJobsLeft = 0;
  #isCheckScheduled = false;

  constructor(simulation: Simulation, background: Background) {
    this.#simulation = simulation;
    this.#background = background;
    CallLog.of(simulation).listen((stage, call) => {
      if (stage === 'sent' && isDataCall(call)) this.#onSent(call);
    });
  }

  /** Whether no request and no job is active or waiting. */
  get isQuiet(): boolean {
    const work = this.#turn?.calls.filter((call) => this.#background.isWork(call)) ?? [];
    return this.#held.length === 0 && ![...this.#requests, ...work].some(this.#isActive);
  }

  setMode(mode: TurnMode): void {
    if (this.#mode === 'closed') this.#deferredJobsLeft = MAX_DEFERRED_JOBS;
    this.#mode = mode;
    this.#waitingSinceUs = this.#simulation.nowUs;
  }

  #onSent(call: Call): void {
    this.#requests = this.#requests.filter(this.#isActive);
    if (this.#background.servesClient(call)) this.#requests.push(call);
    else if (this.#background.includes(call)) {
      if (this.#mustWait(call) && this.#hold(call)) return;
      this.#admit(call);
    }
    // A connection keeps its order.
    this.#release((held) => held.connection === call.connection);
  }

  #mustWait(call: Call): boolean {
    if (this.#mode !== 'serial') return this.#mode === 'closed';
    if (this.#turn?.calls.some(this.#isActive) !== true) return this.#requests.some(this.#isActive);
    return this.#turn.owner !== getOwner(call) || this.#beginsNextJob(call);
  }

  /** Two jobs in one process have the same owner, but the second repeats a step of the first. */
  #beginsNextJob(call: Call): boolean {
    const isFirstStep = (call.transaction?.calls[0] ?? call) === call;
    return (
      this.#deferredJobsLeft > 0 &&
      isFirstStep &&
      this.#turn!.calls.some(
        (earlier) =>
          getStepKey(earlier) === getStepKey(call) &&
          this.#isActive(earlier) &&
          (earlier.response === null || this.#background.isWork(earlier)),
      )
    );
  }

  readonly #isActive = (call: Call): boolean => {
    const { sent, received, endedAt, expectsResponse, intake } = call;
    const isOpen = expectsResponse && intake === null && (received ?? endedAt) === null;
    const stepUs = this.#background.isWork(call) ? JOB_STEP_US : STEP_US;
    const sinceUs = Math.max((received ?? sent).atUs, call.read?.atUs ?? this.#waitingSinceUs);
    return this.#simulation.nowUs < sinceUs + (isOpen ? MAX_CALL_US : stepUs);
  };

  #admit(call: Call): void {
    const calls = this.#turn?.calls.filter(this.#isActive) ?? [];
    const owner = calls.length === 0 ? getOwner(call) : this.#turn!.owner;
    this.#turn = { owner, calls: [...calls, call] };
  }

  /** Returns false if that would also hold back an earlier call on the connection. */
  #hold(call: Call): boolean {
    const simulation = this.#simulation;
    const calls = CallLog.of(simulation).listCalls(call.connection);
    const previous = calls.findLast(
      (one) => one.from === call.from && one.indexOnConnection < call.indexOnConnection,
    );
    if (previous?.read === null && this.#held.every((held) => held.call !== previous)) return false;
    const end = ServiceActivity.find(simulation)!.tcp.machineOf(call.to).findServerEnd(call);
    if (end === null) return false;
    if (this.#held.length === 0) this.#waitingSinceUs = simulation.nowUs;
    this.#held.push({ call, release: end.hold() });
    this.#scheduleCheck();
    return true;
  }

  #release(isReleased: (call: Call) => boolean): void {
    for (const held of this.#held.filter(({ call }) => isReleased(call))) {
      this.#held = this.#held.filter((other) => other !== held);
      held.release();
      this.#admit(held.call);
    }
  }

  #scheduleCheck(): void {
    if (this.#isCheckScheduled || this.#held.length === 0) return;
    this.#isCheckScheduled = true;
    this.#simulation.control(this.#simulation.nowUs + STEP_US, 'take turns', () => {
      this.#isCheckScheduled = false;
      this.#passTurn();
      this.#scheduleCheck();
    });
  }

  #passTurn(): void {
    const { nowUs } = this.#simulation;
    const [next] = this.#held;
    if (next === undefined) return;
    if (!this.#mustWait(next.call) || nowUs >= this.#waitingSinceUs + MAX_TURN_US) {
      if (this.#turn?.owner === getOwner(next.call)) this.#deferredJobsLeft -= 1;
      this.#turn = null;
      this.#waitingSinceUs = nowUs;
      this.#release((call) => call.connection === next.call.connection);
    }
    for (const { call } of this.#held)
      if (!this.#mustWait(call)) this.#release(({ connection }) => connection === call.connection);
  }
}

function getOwner(call: Call): Call | number {
  const root = findRoot(call);
  return root.kind === 'push' ? root : root.from;
}
