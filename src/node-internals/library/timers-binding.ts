import type { NodeHost } from '../../sim/engine/node-host.ts';
import { settle } from '../../sim/engine/settle.ts';
import type { BindingSite } from './binding-site.ts';
import { IMMEDIATES, TIMERS, type LoopPhases } from './loop-phases.ts';

/** What `getTimerCallbacks` of Node's own timers gives. */
interface Callbacks {
  processImmediate(): void;
  /** The time of the next timer, negative where nothing refers to it; 0: there is none. */
  processTimers(nowMs: number): number;
}

/** Node's `internal/timers`. */
interface TimersLibrary {
  readonly getTimerCallbacks: (runNextTicks: () => void) => Callbacks;
  readonly timerListMap: object;
  readonly timerListQueue: { shift(): unknown };
  readonly immediateQueue: { head: unknown; tail: unknown };
}

/** Places in `immediateInfo`. */
const COUNT = 0;
const WANTED = 1;

/**
 * What Node's own timers stand on: one timer for all that have a time, and one for those that are to come at once. Both are the node's,
 * so that they follow its clock and wait while it is paused.
 */
export class TimersBinding {
  readonly timeoutInfo = new Int32Array(1);
  readonly timerInfo = this.timeoutInfo;
  readonly immediateInfo = new Uint32Array(3);
  readonly #site: BindingSite;
  readonly #phases: LoopPhases;
  #library: TimersLibrary | null = null;
  #callbacks: Callbacks | null = null;
  /** While timers run, whose process it is: what a callback throws is that one's affair, and the others still run. */
  #host: NodeHost | null = null;

  constructor(site: BindingSite, phases: LoopPhases) {
    this.#site = site;
    this.#phases = phases;
    site.onMove(() => {
      this.#forget();
    });
  }

  /** Node's `internal/timers` has been loaded on this ground. */
  use(library: TimersLibrary): void {
    this.#library = library;
    this.#callbacks = library.getTimerCallbacks(() => {
      settle(this.#host!);
    });
  }

  /** No timer is under way any more. */
  #forget(): void {
    const { timerListMap, timerListQueue, immediateQueue } = this.#library!;
    for (const delayMs of Object.keys(timerListMap)) Reflect.deleteProperty(timerListMap, delayMs);
    while (timerListQueue.shift() !== undefined);
    immediateQueue.head = immediateQueue.tail = null;
    this.timerInfo.fill(0);
    this.immediateInfo.fill(0);
    // It forgets for when it was to be called.
    this.#callbacks!.processTimers(0);
  }

  /** Whether the process goes on for one of them. */
  get isWanted(): boolean {
    return this.timeoutInfo[0]! > 0 || this.immediateInfo[WANTED]! > 0;
  }

  readonly setupTimers = (): void => undefined;

  readonly getLibuvNow = (): number => Math.floor(this.#site.env.monotonicUs() / 1_000);

  readonly scheduleTimer = (delayMs: number): void => {
    this.#wakeAt(this.getLibuvNow() + Math.max(1, Math.trunc(delayMs)));
  };

  readonly toggleTimerRef = (): void => undefined;

  readonly toggleImmediateRef = (isWanted: boolean): void => {
    if (isWanted) this.#phases.scheduleImmediates();
  };

  /** The node's timer of this name has come; false: it is none of these. */
  fire(name: string, host: NodeHost): boolean {
    this.#host = host;
    if (name === TIMERS) {
      this.#phases.beginTimers();
      const nextMs = this.#untilDone(() => this.#callbacks!.processTimers(this.getLibuvNow())) ?? 0;
      if (nextMs !== 0) this.#wakeAt(Math.abs(nextMs));
    } else if (name === IMMEDIATES) {
      this.#phases.runCheck({
        run: () => {
          this.#untilDone(() => {
            this.#callbacks!.processImmediate();
          });
        },
        arePending: () => this.immediateInfo[COUNT]! > 0,
      });
    } else return false;
    return true;
  }

  /** An exception ends the call in the middle; if the process goes on, so do its timers. */
  #untilDone<T>(work: () => T): T | undefined {
    const host = this.#host!;
    const result: { value?: T } = {};
    while (!('value' in result) && !this.#site.isLeft)
      host.act(() => {
        result.value = work();
      });
    return result.value;
  }

  #wakeAt(atMs: number): void {
    this.#site.env.setTimer(TIMERS, Math.max(0, atMs * 1_000 - this.#site.env.monotonicUs()));
  }
}
