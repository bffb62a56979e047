// Tells the background work of services from their requests, and from polls that find nothing.

import type { Call } from '../../sim/index.ts';
import type { BaselineNode } from '../auto/baseline.ts';
import { findRoot } from '../planned-runs/call-roles.ts';

/** A call that a request causes later than this comes from a timer. */
const MAX_REQUEST_US = 5_000_000;

/** The end of a recording, in which no client sends anything. */
export interface Tail {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly eventCount: number;
}

/** The queue messages, jobs and timer ticks of a recording. It only chooses schedules. */
export class Background {
  /** The calls of the recording that did work. */
  readonly work: readonly Call[];
  /** One call of each kind that waits or looks for work. */
  readonly polls: readonly Call[];
  readonly idleEventsPerUs: number;
  readonly #nodes: readonly BaselineNode[];
  /** The kinds of call that only requests make. */
  readonly #requestKinds: ReadonlySet<string>;
  readonly #idleResponses: ReadonlySet<string>;

  /** @param calls The data calls of all services, including those of the set-up. */
  constructor(nodes: readonly BaselineNode[], calls: readonly Call[], tail: Tail, startUs: number) {
    this.#nodes = nodes;
    const own = calls.filter((call) => !this.servesClient(call));
    const ownKinds = new Set(own.map((call) => this.#getKind(call)));
    this.#requestKinds = new Set(
      calls.map((call) => this.#getKind(call)).filter((kind) => !ownKinds.has(kind)),
    );
    const listResponses = (fromUs: number, untilUs: number): Set<string> =>
      new Set(
        own
          .filter(({ sent }) => sent.atUs >= fromUs && sent.atUs < untilUs)
          .map((call) => this.#getResponse(call)),
      );
    const middleUs = (tail.fromUs + tail.untilUs) / 2;
    const early = listResponses(tail.fromUs, middleUs);
    this.#idleResponses = new Set(
      [...listResponses(middleUs, Infinity)].filter((response) => early.has(response)),
    );
    this.work = own.filter((call) => call.sent.atUs >= startUs && this.isWork(call));
    const polls = own.filter((call) => call.intake !== null || this.#isIdle(call));
    this.polls = [...new Map(polls.map((call) => [this.#getKind(call), call])).values()];
    this.idleEventsPerUs = tail.eventCount / Math.max(tail.untilUs - tail.fromUs, 1);
  }

  servesClient(call: Call): boolean {
    const root = findRoot(call);
    return (
      this.#nodes[root.from]!.role === 'client' && call.sent.atUs - root.sent.atUs < MAX_REQUEST_US
    );
  }

  /** The request of a call may be known only once it is answered, so its kind must fit too. */
  includes(call: Call): boolean {
    return !this.#requestKinds.has(this.#getKind(call)) && !this.servesClient(call);
  }

  /** Whether it is a background call that has done or found something. */
  isWork(call: Call): boolean {
    return this.includes(call) && !(call.transaction?.calls ?? [call]).every(this.#isIdle);
  }

  /** A poll that finds nothing gets the response that it gets long after the last request. */
  readonly #isIdle = (call: Call): boolean =>
    (call.expectsResponse && call.response === null) ||
    this.#idleResponses.has(this.#getResponse(call));

  #getKind({ from, pattern }: Call): string {
    return `${this.#nodes[from]!.service} ${pattern}`;
  }

  #getResponse(call: Call): string {
    return `${this.#getKind(call)} ${call.response?.text}`;
  }
}
