import hostPerfHooks, { type PerformanceEntry, type RecordableHistogram } from 'node:perf_hooks';

type Time = string | number | undefined;
type Work = (...args: unknown[]) => unknown;

interface MeasureOptions {
  readonly start?: Time;
  readonly end?: Time;
  readonly duration?: number;
  readonly detail?: unknown;
}

interface ObserveOptions {
  readonly entryTypes?: readonly string[];
  readonly type?: string;
  readonly buffered?: boolean;
}

export interface TimelineDeps {
  readonly nowMs: () => number;
  /** Runs a callback in a later event. */
  readonly later: (callback: () => void) => void;
  /** Reports an observed entry type that the simulation never produces. */
  readonly onUnsupportedType: (type: string) => void;
}

const PROTOTYPES = {
  function: hostPerfHooks.PerformanceEntry.prototype as object,
  mark: hostPerfHooks.PerformanceMark.prototype as object,
  measure: hostPerfHooks.PerformanceMeasure.prototype as object,
} as const;

function createEntry(
  entryType: keyof typeof PROTOTYPES,
  fields: { name: string; startTime: number; duration: number; detail: unknown },
): PerformanceEntry {
  const { name, startTime, duration, detail } = fields;
  const values = { name, entryType, startTime, duration, detail };
  return Object.create(PROTOTYPES[entryType], {
    ...Object.getOwnPropertyDescriptors(values),
    toJSON: { value: () => ({ ...values }) },
  }) as PerformanceEntry;
}

/** The queries that `performance` and an observer's entry list share. */
function createQueries(list: () => readonly PerformanceEntry[]): object {
  const find = (name?: string, type?: string): PerformanceEntry[] =>
    list()
      .filter((entry) => entry.name === (name ?? entry.name))
      .filter((entry) => entry.entryType === (type ?? entry.entryType))
      .sort((one, other) => one.startTime - other.startTime);
  return {
    getEntries: () => find(),
    getEntriesByName: find,
    getEntriesByType: (type: string) => find(undefined, type),
  };
}

/** The marks, measures and observers of one process. */
export class PerformanceTimeline {
  /** The functions of `performance` that use the timeline. */
  readonly api: object;
  readonly PerformanceObserver: unknown;
  readonly #deps: TimelineDeps;
  readonly #observers = new Set<(entry: PerformanceEntry) => void>();
  #entries: PerformanceEntry[] = [];

  constructor(deps: TimelineDeps) {
    this.#deps = deps;
    this.PerformanceObserver = defineObserver(deps, this.#observers, () => this.#entries);
    const clear = (type: string) => (name?: string) => {
      this.#entries = this.#entries.filter(
        (entry) => entry.entryType !== type || entry.name !== (name ?? entry.name),
      );
    };
    this.api = {
      ...createQueries(() => this.#entries),
      mark: this.#mark.bind(this),
      measure: this.#measure.bind(this),
      timerify: this.#timerify.bind(this),
      clearMarks: clear('mark'),
      clearMeasures: clear('measure'),
    };
  }

  reset(): void {
    this.#entries = [];
    this.#observers.clear();
  }

  #add(entry: PerformanceEntry): PerformanceEntry {
    if (entry.entryType !== 'function') this.#entries.push(entry);
    for (const observe of this.#observers) observe(entry);
    return entry;
  }

  #mark(name: string, options?: { startTime?: number; detail?: unknown }): PerformanceEntry {
    const startTime = options?.startTime ?? this.#deps.nowMs();
    const detail = options?.detail ?? null;
    return this.#add(createEntry('mark', { name, startTime, duration: 0, detail }));
  }

  #measure(name: string, from?: string | MeasureOptions, endMark?: string): PerformanceEntry {
    const options: MeasureOptions = typeof from === 'string' ? { start: from } : (from ?? {});
    const { duration, detail = null } = options;
    const start = this.#resolve(options.start);
    const end =
      this.#resolve(endMark ?? options.end) ??
      (start !== undefined && duration !== undefined ? start + duration : this.#deps.nowMs());
    const startTime = start ?? (duration === undefined ? 0 : end - duration);
    return this.#add(
      createEntry('measure', { name, startTime, duration: end - startTime, detail }),
    );
  }

  #resolve(time: Time): number | undefined {
    if (typeof time !== 'string') return time;
    const mark = this.#entries.findLast(
      ({ entryType, name }) => entryType === 'mark' && name === time,
    );
    if (mark !== undefined) return mark.startTime;
    // Start-up takes no simulated time.
    if (time in hostPerfHooks.performance.nodeTiming) return 0;
    throw new DOMException(`The "${time}" performance mark has not been set`, 'SyntaxError');
  }

  #timerify(work: Work, options?: { readonly histogram?: RecordableHistogram }): Work {
    const { nowMs } = this.#deps;
    const measure = (run: () => unknown, detail: unknown[]): unknown => {
      const startTime = nowMs();
      const finish = (): void => {
        const duration = nowMs() - startTime;
        options?.histogram?.record(Math.max(1, Math.ceil(duration * 1e6)));
        this.#add(createEntry('function', { name: work.name, startTime, duration, detail }));
      };
      const result = run();
      if (result instanceof Promise) return result.finally(finish);
      finish();
      return result;
    };
    return new Proxy(work, {
      apply: (_, self, args: unknown[]) => measure(() => Reflect.apply(work, self, args), args),
      construct: (_, args: unknown[]) =>
        measure(() => Reflect.construct(work, args), args) as object,
    });
  }
}

function defineObserver(
  deps: TimelineDeps,
  observers: Set<(entry: PerformanceEntry) => void>,
  listEntries: () => readonly PerformanceEntry[],
): unknown {
  return class PerformanceObserver {
    static readonly supportedEntryTypes: readonly string[] = Object.keys(PROTOTYPES);
    readonly #callback: (list: object, observer: object) => void;
    readonly #types = new Set<string>();
    #pending: PerformanceEntry[] = [];

    constructor(callback: (list: object, observer: object) => void) {
      this.#callback = callback;
    }

    readonly #enqueue = (entry: PerformanceEntry): void => {
      if (!this.#types.has(entry.entryType) || this.#pending.push(entry) > 1) return;
      deps.later(() => {
        const entries = this.takeRecords();
        const list = createQueries(() => entries);
        if (entries.length > 0) this.#callback(list, this);
      });
    };

    observe({ entryTypes, type, buffered }: ObserveOptions): void {
      if (entryTypes !== undefined) this.#types.clear();
      for (const one of entryTypes ?? (type === undefined ? [] : [type])) {
        this.#types.add(one);
        if (!(one in PROTOTYPES)) deps.onUnsupportedType(one);
      }
      observers.add(this.#enqueue);
      if (buffered === true)
        for (const entry of listEntries()) if (entry.entryType === type) this.#enqueue(entry);
    }

    disconnect(): void {
      observers.delete(this.#enqueue);
      this.#types.clear();
      this.#pending = [];
    }

    takeRecords(): PerformanceEntry[] {
      return this.#pending.splice(0);
    }
  };
}
