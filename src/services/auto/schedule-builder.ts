import type {
  CallStage,
  Fault,
  FaultAction,
  Moment,
  RandomStream,
  TargetSelector,
} from '../../sim/index.ts';
import { takeFaultId } from '../../scenario/spec/split-faults.ts';
import type { BaselineNode } from './baseline.ts';
import type { FaultWindow, Occurrence, SystemModel } from './system-model.ts';

/** The inclusive bounds of a random duration. */
export type RangeUs = readonly [minUs: number, maxUs: number];

/** When a fault starts: at a time, or at the first matching call from that time on. */
export interface Start {
  readonly sinceUs: number;
  readonly call?: Pick<Occurrence, 'from' | 'to' | 'pattern'> & { readonly on: CallStage };
  readonly delayUs?: number;
}

/** A trigger has at least this long to fire, even if that shortens its fault. */
const TRIGGER_TIME_US = 1_000_000;
/** Another seed shifts the calls, so a trigger starts to wait before the baseline's call. */
const MAX_LEAD_US = 300_000;
/** A call that takes this long blocks, or has a response in several parts. */
const SLOW_CALL_US = 20_000;

export function select(...nodes: readonly BaselineNode[]): TargetSelector {
  return { kind: 'nodes', names: nodes.map(({ name }) => name) };
}

/** Collects the faults of one seed, and keeps them inside the scenario's window. */
export class ScheduleBuilder {
  readonly faults: Fault[] = [];
  readonly system: SystemModel;
  readonly random: RandomStream;
  readonly window: FaultWindow;
  readonly #takenIds: Set<string | undefined>;

  constructor(
    system: SystemModel,
    window: FaultWindow,
    random: RandomStream,
    takenIds: Iterable<string>,
  ) {
    this.#takenIds = new Set(takenIds);
    this.system = system;
    this.window = window;
    this.random = random;
  }

  chance(percent: number): boolean {
    return this.random.chance(percent * 10_000);
  }

  /** Draws whole milliseconds where the range allows it, because they are easier to read. */
  drawUs([minUs, maxUs]: RangeUs): number {
    const us = this.random.between(minUs, Math.max(minUs, maxUs));
    return Math.max(minUs, us - (us % 1000));
  }

  /** Returns one or more of the items. Leaving kinds out is what makes seeds differ (swarm testing). */
  pickSome<Item>(items: readonly Item[]): Item[] {
    return this.random.shuffle(items).slice(0, this.random.between(1, items.length));
  }

  repeat(min: number, max: number, draw: () => void): void {
    for (let left = this.random.between(min, max); left > 0; left -= 1) draw();
  }

  /** Returns a time at which the system is busy, or now and then any time. */
  atRandomTime(): Start {
    const { busy } = this.system;
    const untilUs = this.chance(15) ? this.window.untilUs : busy.untilUs;
    return { sinceUs: this.drawUs([busy.fromUs, untilUs - 1]) };
  }

  /** Aims at a call like the one that the baseline made, at about the same time. */
  atCall({ from, to, pattern, atUs }: Occurrence, on: CallStage): Start {
    const { fromUs, untilUs } = this.system.busy;
    const leadUs = this.drawUs([0, Math.min(MAX_LEAD_US, Math.floor((untilUs - fromUs) / 8))]);
    const sinceUs = Math.max(this.window.fromUs, atUs - (atUs % 1000) - leadUs);
    return { sinceUs, call: { from, to, pattern, on } };
  }

  /** Aims at the request, at the response, or at a moment in between if the call takes a while. */
  duringCall(call: Occurrence): Start {
    const roomUs = Math.floor((this.window.untilUs - call.atUs) / 2);
    const maxDelayUs = Math.min(call.durationUs, roomUs);
    return maxDelayUs >= SLOW_CALL_US && this.chance(50)
      ? { ...this.atCall(call, 'sent'), delayUs: this.drawUs([0, maxDelayUs]) }
      : this.atCall(call, this.random.pick(['sent', 'answered']));
  }

  /**
   * Adds a fault, shortened so that it ends in time, and returns its id.
   * @param forUs Null for a fault that ends by itself.
   */
  add({ sinceUs, call, delayUs = 0 }: Start, action: FaultAction, forUs: number | null): string {
    const { untilUs, endUs } = this.window;
    if (call === undefined)
      return this.#push({ atUs: sinceUs }, action, forUs && Math.min(forUs, endUs - sinceUs));
    const waitUs = Math.min(TRIGGER_TIME_US, Math.ceil((untilUs - sinceUs) / 2));
    const cappedUs = forUs && Math.min(forUs, endUs - sinceUs - waitUs);
    const beforeUs = Math.max(sinceUs + 1, Math.min(untilUs, endUs - (cappedUs ?? 0)) - delayUs);
    const { from, to, pattern: request, on } = call;
    const route = { from: from.name, to: to.name };
    const when = { kind: 'request', request, ...route, on, nth: 1, sinceUs, beforeUs } as const;
    return this.#push({ when, delayUs }, action, cappedUs);
  }

  /** Adds a fault at one of the first calls on a connection that is opened after another fault. */
  addDuringRecovery(
    sinceFault: string,
    { from, to }: Pick<Occurrence, 'from' | 'to'>,
    action: FaultAction,
    forUs: number | null,
  ): string {
    const { untilUs, endUs, fromUs } = this.window;
    const cappedUs = forUs && Math.min(forUs, Math.floor((endUs - fromUs) / 2));
    const when = {
      kind: 'request',
      request: '*',
      from: from.name,
      to: to.name,
      on: this.random.pick(['sent', 'delivered', 'answered'] as const),
      nth: this.random.pick([1, 1, 1, 2, 2, 3, 4, 5, 6]),
      sinceFault,
      newConnection: true,
      beforeUs: Math.min(untilUs, endUs - (cappedUs ?? 0)),
    } as const;
    return this.#push({ when, delayUs: 0 }, action, cappedUs);
  }

  #push(start: Moment, action: FaultAction, forUs: number | null): string {
    const id = takeFaultId(this.#takenIds, this.faults.length);
    this.faults.push({ id, start, end: forUs === null ? null : { forUs }, action });
    return id;
  }
}
