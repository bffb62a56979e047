import { drainMicrotasks, type NodeHost } from '../../../sim/index.ts';
import type { BindingContext } from './binding-context.ts';
import { findTimerOrigin } from './context-hooks.ts';
import { IMMEDIATES, TIMERS, type LoopPhases } from './loop-phases.ts';

/** The result of `getTimerCallbacks` in `internal/timers`. */
interface Callbacks {
  processImmediate(): void;
  /**
   * Runs due timers. Returns the next expiry, which is negative if it is unref'd, or 0 if there is
   * none.
   */
  processTimers(nowMs: number): number;
}

/** The parts of `internal/timers` that this binding uses. */
interface TimersLibrary {
  readonly getTimerCallbacks: (runNextTicks: () => void) => Callbacks;
  readonly insert: (timer: TimerNode, delayMs: number) => void;
  readonly timerListMap: object;
  readonly timerListQueue: { shift(): unknown };
  readonly immediateQueue: { head: unknown; tail: unknown };
}

/** A `Timeout`, or the head of the circular list of those that have one delay. */
interface TimerNode {
  readonly _idleNext: TimerNode;
  readonly _idleStart: number;
  readonly _idleTimeout: number;
  readonly _repeat: number | null;
  readonly _onTimeout: unknown;
}

/** A timeout or an interval that has neither fired for the last time nor been cleared. */
export interface PendingTimer {
  readonly delayMs: number;
  readonly repeats: boolean;
  /** The source text of the callback. */
  readonly code: string;
  /** Returns the user's line that created the timer. It is missing unless lines are recorded. */
  readonly findSite: (() => string | null) | undefined;
}

/** An interval whose first tick can come early, as if the process had started earlier. */
export interface WaitingInterval {
  readonly periodMs: number;
  /** Makes it tick in a millisecond, unless it has ticked or was cleared. */
  advance(): void;
}

/** The interval of every `http.Server`, which belongs to Node.js. */
const HTTP_CHECK = 'bound checkConnections';

/** The indexes into `immediateInfo`. */
const COUNT = 0;
const REF_COUNT = 1;

/**
 * Implements the `timers` binding with two simulator timers, one for timeouts and one for
 * immediates. They therefore follow the node's clock and do not fire while it is paused.
 */
export class TimersBinding {
  readonly timeoutInfo = new Int32Array(1);
  readonly timerInfo = this.timeoutInfo;
  readonly immediateInfo = new Uint32Array(3);
  readonly #context: BindingContext;
  readonly #phases: LoopPhases;
  #library: TimersLibrary | null = null;
  #callbacks: Callbacks | null = null;
  /**
   * The host whose timers are running. It handles exceptions from callbacks, and the remaining
   * timers still run.
   */
  #host: NodeHost | null = null;

  constructor(context: BindingContext, phases: LoopPhases) {
    this.#context = context;
    this.#phases = phases;
    context.onReuse(() => {
      this.#reset();
    });
  }

  /** Connects the binding to the process's `internal/timers` once that has loaded. */
  use(library: TimersLibrary): void {
    this.#library = library;
    this.#callbacks = library.getTimerCallbacks(() => {
      drainMicrotasks(this.#host!);
    });
  }

  /** Cancels all timers and immediates. */
  #reset(): void {
    const { timerListMap, timerListQueue, immediateQueue } = this.#library!;
    for (const delayMs of Object.keys(timerListMap)) Reflect.deleteProperty(timerListMap, delayMs);
    while (timerListQueue.shift() !== undefined);
    immediateQueue.head = immediateQueue.tail = null;
    this.timerInfo.fill(0);
    this.immediateInfo.fill(0);
    // This resets the next expiry that the library has cached.
    this.#callbacks!.processTimers(0);
  }

  /** Whether a referenced timer or immediate keeps the process alive. */
  get hasRef(): boolean {
    return this.timeoutInfo[0]! > 0 || this.immediateInfo[REF_COUNT]! > 0;
  }

  /** Names each timer that keeps the process alive, as `process.getActiveResourcesInfo()` does. */
  listKinds(): string[] {
    return [
      ...Array<string>(this.timeoutInfo[0]!).fill('Timeout'),
      ...Array<string>(this.immediateInfo[REF_COUNT]!).fill('Immediate'),
    ];
  }

  *#listPending(): Generator<{ timer: TimerNode; callback: { readonly name: string } }> {
    for (const list of Object.values(this.#library!.timerListMap) as TimerNode[])
      for (let timer = list._idleNext; timer !== list; timer = timer._idleNext) {
        const callback = findTimerOrigin(timer)?.callback ?? timer._onTimeout;
        if (typeof callback === 'function') yield { timer, callback };
      }
  }

  listTimers(): PendingTimer[] {
    return [...this.#listPending()].map(({ timer, callback }) => ({
      delayMs: Math.round(timer._idleTimeout),
      repeats: timer._repeat !== null,
      code: Function.prototype.toString.call(callback),
      findSite: findTimerOrigin(timer)?.findSite,
    }));
  }

  listWaitingIntervals(): WaitingInterval[] {
    return [...this.#listPending()]
      .filter(({ timer, callback }) => timer._repeat !== null && callback.name !== HTTP_CHECK)
      .map(({ timer }) => {
        const { _idleStart: startMs, _idleTimeout: periodMs } = timer;
        const advance = (): void => {
          if (timer._idleStart === startMs && timer._idleTimeout === periodMs)
            this.#library!.insert(timer, 1);
        };
        return { periodMs, advance };
      });
  }

  readonly setupTimers = (): void => undefined;

  readonly getLibuvNow = (): number => Math.floor(this.#context.env.monotonicUs() / 1_000);

  readonly scheduleTimer = (delayMs: number): void => {
    this.#wakeAt(this.getLibuvNow() + Math.max(1, Math.trunc(delayMs)));
  };

  readonly toggleTimerRef = (): void => undefined;

  readonly toggleImmediateRef = (hasRef: boolean): void => {
    if (hasRef) this.#phases.scheduleImmediates();
  };

  /**
   * Handles a simulator timer. Returns false if the name is not one of this binding's two timers.
   */
  fire(name: string, host: NodeHost): boolean {
    this.#host = host;
    if (name === TIMERS) {
      this.#phases.beginTimers();
      const nextMs =
        this.#runToCompletion(() => this.#callbacks!.processTimers(this.getLibuvNow())) ?? 0;
      if (nextMs !== 0) this.#wakeAt(Math.abs(nextMs));
    } else if (name === IMMEDIATES) {
      this.#phases.runCheck({
        run: () => {
          this.#runToCompletion(() => {
            this.#callbacks!.processImmediate();
          });
        },
        arePending: () => this.immediateInfo[COUNT]! > 0,
      });
    } else return false;
    return true;
  }

  /**
   * Calls `work` again after each exception, because the remaining timers must run if the process
   * survives it.
   */
  #runToCompletion<T>(work: () => T): T | undefined {
    const host = this.#host!;
    const result: { value?: T } = {};
    while (!('value' in result) && !this.#context.hasEnded)
      host.act(() => {
        result.value = work();
      });
    return result.value;
  }

  #wakeAt(atMs: number): void {
    this.#context.env.setTimer(TIMERS, Math.max(0, atMs * 1_000 - this.#context.env.monotonicUs()));
  }
}
