// Tests a recovery routine alone. It crashes the process after every write of every short sequence
// of steps, and restarts it on every disk that the crash can leave behind.

import { TORN_RECORD, type Disk, type DiskError } from '../../src/sim/engine/env.ts';
import { ProcessExit } from '../../src/sim/engine/ports.ts';

interface Process {
  /** A step returns false, before it changes anything, if it is not possible now. */
  readonly steps: Readonly<Record<string, () => unknown>>;
  onSynced(token: number, error: DiskError | null): void;
}

export interface Subject<Model> {
  /** The promises of the process. Replace its fields, because it is copied shallowly. */
  readonly model: Model;
  /** Recovers, and throws if the result breaks a promise. */
  start(disk: Disk, model: Model): Process;
}

export interface Bounds {
  /** Steps that prepare the disk, in a process of their own. */
  readonly setup?: readonly string[];
  /** For each process that crashes: the maximum number of any steps, or the steps that it takes. */
  readonly processes: readonly (number | readonly string[])[];
}

type Files = Readonly<Record<string, readonly unknown[]>>;
type Write = readonly [kind: 'append' | 'put' | 'truncate', file: string, value: unknown];

interface State<Model> {
  cached: Files;
  durable: Files;
  pending: readonly Write[];
  readonly model: Model;
  readonly history: string;
}

function apply(files: Files, [kind, file, value]: Write): Files {
  const records = files[file] ?? [];
  if (kind === 'truncate') return { ...files, [file]: records.slice(0, value as number) };
  return { ...files, [file]: kind === 'put' ? [value] : [...records, value] };
}

/** A lost append leaves a torn record, and any other lost write leaves the old contents. */
function lose(files: Files, [kind, file]: Write): Files {
  return kind === 'append' ? apply(files, [kind, file, TORN_RECORD]) : files;
}

/** Gives equal values the same short key. */
class Keys {
  readonly #byText = new Map<string, number>();
  readonly #byIdentity = new WeakMap<object, number>();

  get(value: unknown): number | string {
    if (typeof value !== 'object' || value === null) return String(value);
    let key = this.#byIdentity.get(value);
    if (key !== undefined) return key;
    const text = JSON.stringify(value);
    key = this.#byText.get(text) ?? this.#byText.size;
    this.#byText.set(text, key);
    this.#byIdentity.set(value, key);
    return key;
  }

  getForFiles(files: Files): string {
    let key = '';
    for (const file of Object.keys(files).sort())
      if (files[file]!.length > 0) key += `${file}:${this.get(files[file])};`;
    return key;
  }
}

/** Any subset of the writes survives. The lost appends at the end of a file are torn or absent. */
function listSurvivors(durable: Files, pending: readonly Write[], keys: Keys): Files[] {
  let disks = [durable];
  for (const file of new Set(pending.map((write) => write[1]))) {
    const distinct = (all: Files[]): Files[] => [
      ...new Map(all.map((one) => [keys.getForFiles(one), one])).values(),
    ];
    let versions: Files[] = [{ [file]: durable[file] ?? [] }];
    for (const write of pending.filter((one) => one[1] === file))
      versions = distinct(versions.flatMap((one) => [apply(one, write), lose(one, write)]));
    const trimmed = versions.map((one) =>
      apply(one, [
        'truncate',
        file,
        one[file]!.findLastIndex((record) => record !== TORN_RECORD) + 1,
      ]),
    );
    versions = distinct([...versions, ...trimmed]);
    disks = disks.flatMap((disk) => versions.map((version) => ({ ...disk, ...version })));
  }
  return disks;
}

/** Returns the states in which a crash can interrupt the last step, and the steps that may follow. */
function runProcess<Model>(
  subject: Subject<Model>,
  from: State<Model>,
  path: readonly string[],
  mayCrash = true,
): { crashes: State<Model>[]; next: string[] } {
  const history = `${from.history} ${['start', ...path].join(', ')}`;
  const state = { ...from, model: { ...from.model }, history };
  const syncs: { token: number; writes: readonly Write[] }[] = [];
  let crashes: State<Model>[] = [];
  const capture = (note: string): void => {
    if (mayCrash) crashes.push({ ...state, model: { ...state.model }, history: history + note });
  };
  const write = (...change: Write): void => {
    capture(` (before ${change[0]} ${change[1]})`);
    state.cached = apply(state.cached, change);
    state.pending = [...state.pending, change];
  };
  const disk: Disk = {
    read: (file) => state.cached[file] ?? [],
    append: write.bind(null, 'append'),
    put: write.bind(null, 'put'),
    truncate: write.bind(null, 'truncate'),
    remove: (file) => {
      write('truncate', file, 0);
    },
    sync: (token) => void syncs.push({ token, writes: state.pending }),
  };
  let next: string[] = [];
  let process: Process | undefined;
  const endSync = (error: DiskError | null): boolean => {
    const sync = syncs.shift();
    if (sync === undefined) return false;
    const covered = state.pending.filter((one) => sync.writes.includes(one));
    state.durable = covered.reduce(error === null ? apply : lose, state.durable);
    state.pending = state.pending.slice(covered.length);
    process!.onSynced(sync.token, error);
    return true;
  };
  try {
    process = subject.start(disk, state.model);
    const steps: Process['steps'] = {
      ...process.steps,
      'fsync ends': () => endSync(null),
      'fsync fails': () => endSync('io-error'),
      'all fsyncs end': () => {
        let count = 0;
        while (endSync(null)) count += 1;
        return count > 0;
      },
    };
    for (const name of path) {
      crashes = [];
      if (steps[name]!() === false) return { crashes, next };
    }
    next = Object.keys(steps);
  } catch (error) {
    // No synced data is damaged here, so a process must never refuse to start.
    if (!(error instanceof ProcessExit) || process === undefined)
      throw new Error(
        `${(error as Error).message} after:${history}\ndisk: ${JSON.stringify(from.cached)}`,
        { cause: error },
      );
  }
  capture('');
  return { crashes, next };
}

/** Returns the number of distinct recoveries. Throws with the history of the first wrong one. */
export function enumerateCrashes<Model>(
  subject: Subject<Model>,
  { setup, processes }: Bounds,
): number {
  const keys = new Keys();
  const empty = { cached: {}, durable: {}, pending: [], model: subject.model, history: '' };
  let level: State<Model>[] = [
    setup === undefined ? empty : runProcess(subject, empty, setup).crashes.at(-1)!,
  ];
  let recoveries = 0;
  for (const [index, steps] of processes.entries()) {
    const following: State<Model>[] = [];
    const seen = new Set<string>();
    const restart = (state: State<Model>, crash: string): boolean => {
      const { cached, durable, pending, model } = state;
      const key = `${keys.getForFiles(cached)}|${cached === durable ? '' : keys.getForFiles(durable)}|${pending.map((one) => keys.get(one)).join()}|${keys.get(model)}`;
      if (seen.has(key)) return false;
      seen.add(key);
      const restarted = { ...state, history: `${state.history}, ${crash};` };
      // Some routines deliver their result only after an fsync.
      runProcess(subject, restarted, ['fsync ends'], false);
      if (index < processes.length - 1) following.push(restarted);
      return true;
    };
    const visit = (from: State<Model>, path: readonly string[]): void => {
      const { crashes, next } = runProcess(subject, from, path);
      for (const state of crashes)
        if (restart(state, 'kill'))
          for (const files of listSurvivors(state.durable, state.pending, keys))
            restart({ ...state, cached: files, durable: files, pending: [] }, 'power loss');
      for (const name of next)
        if (typeof steps === 'number' ? path.length < steps : name === steps[path.length])
          visit(from, [...path, name]);
    };
    for (const state of level) visit(state, []);
    recoveries += seen.size;
    level = following;
  }
  return recoveries;
}
