import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promiseHooks } from 'node:v8';

import type { CallSites, TimerScope } from '../node-internals/index.ts';
import {
  type Call,
  type CallOrigin,
  isCreatingProbe,
  type LineFinder,
  type Simulation,
  type TcpEnd,
} from '../../sim/index.ts';
import { isInternalFile, packagePath } from '../../util/index.ts';
import { locateFrame, locateFunction } from './modules/source-maps/script-map.ts';

/**
 * The limit is high because many Node.js and package frames can lie between a socket call and the
 * user's code.
 */
const STACK_FRAMES = 60;
/** Every promise costs a stack, and a package creates its first one close to the user's call. */
const STEP_STACK_FRAMES = 24;
/** A file at any depth counts, such as a middleware below many others. */
const FILES_STACK_FRAMES = 200;
/** An unread stack keeps its functions and receivers alive, so a chain of them is kept short. */
const MAX_UNREAD_STEPS = 200;
/** The number of consecutive restarts after which a package's timer counts as a polling loop. */
const MIN_POLL_REPEATS = 20;
/** Enough to reach the handler from a query helper that a repository calls. */
const MAX_LINES = 3;
const EVENT_LOOP = '#loop';
const PACKAGE = packagePath('./');

/** The creation of a promise, tick or timer. Its stack is read only if a call descends from it. */
interface Step {
  /** Holds the frames once they have been read. */
  stack: Error | readonly NodeJS.CallSite[] | null;
  /** The number of frames in which to look for `lines`. */
  readonly maxFrames: number;
  /** The step in whose callback this one was created. Null once `lines` is known. */
  previous: Step | null;
  /** The last step that the same callback created before this one. */
  sibling: Step | null;
  /** The user's lines on the nearest stack that has any, the innermost first. */
  lines: readonly string[];
  /** The user's files in the stacks of this step and all previous ones, once they are known. */
  files?: ReadonlySet<string>;
  unreadSteps: number;
  readonly parent: Call | null;
  readonly event: number;
  /** For a timer: the source of its callback, and how often in a row it has restarted itself. */
  timer?: { readonly code: string; readonly repeats: number; readonly isPolling: boolean };
}

const NO_LINES: readonly string[] = [];
const NO_FILES: ReadonlySet<string> = new Set();
const READ_STEP = { stack: null, previous: null, sibling: null, unreadSteps: 0 } as const;

/**
 * Attributes a process's I/O to the user's source line, and to the request that it is serving. The
 * line is the innermost user frame on the current stack, or else on the stacks that created the
 * current tick, timer or promise and its ancestors.
 */
export class CallSiteTracker implements CallSites, LineFinder {
  readonly #simulation: Simulation;
  readonly #steps = new WeakMap<object, Step>();
  /** The display path of each script, or null if it is not the user's. */
  readonly #texts = new Map<string, string | null>();
  /** Set while a process handles bytes from a socket. */
  #reading: { readonly step: Step; readonly settled: Step[] } | null = null;
  #last: { readonly step: Step; readonly context: Step | null } | null = null;
  /** The promises that a handler has returned, with the lines that have settled them. */
  readonly #returned = new WeakMap<object, readonly string[]>();
  #isCreatingScope = false;
  #stopSettledHook: (() => void) | null = null;
  readonly #hook = createHook({
    init: (_id, _type, _trigger, resource) => {
      if (this.#isCreatingScope || isCreatingProbe()) return;
      this.#steps.set(resource, this.#createStep());
    },
  });

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  enter(): void {
    this.#hook.enable();
    this.#stopSettledHook ??= promiseHooks.onSettled((promise) => {
      const step = this.#reading === null ? undefined : this.#steps.get(promise);
      if (step !== undefined) this.#reading!.settled.push(step);
      if (this.#returned.has(promise)) this.#returned.set(promise, this.readStack());
    }) as () => void;
  }

  leave(): void {
    this.#hook.disable();
    this.#stopSettledHook?.();
    this.#stopSettledHook = null;
  }

  now(): CallOrigin {
    const step = this.#createStep(STACK_FRAMES);
    const [site = null, ...callers] = this.#findLines(step);
    return {
      site,
      callers,
      parent: step.parent,
      ...(step.files !== undefined && { files: step.files }),
    };
  }

  findLines(): readonly string[] {
    return this.#findLines(this.#createStep(STACK_FRAMES));
  }

  readStack(): readonly string[] {
    return this.#listUserLines(captureFrames().filter((frame) => !frame.isAsync()));
  }

  bind(work: () => void): () => void {
    const step = this.#createStep(STACK_FRAMES);
    return () => {
      this.#reading = { step, settled: [] };
      try {
        work();
      } finally {
        this.#reading = null;
      }
    };
  }

  /** No stack shows a return without a wait, so the first line of the handler stands for it. */
  watchReturn(handler: unknown, returned: unknown): () => readonly string[] {
    const promise = Object(returned) as object;
    this.#returned.set(promise, NO_LINES);
    return () => {
      const lines = this.#returned.get(promise)!;
      if (lines.length > 0 || typeof handler !== 'function') return lines;
      const place = locateFunction(Function.prototype.toString.call(handler));
      const file = place && this.#formatFile(place.file);
      return file === null ? NO_LINES : [`${file}:${place!.line + 1}`];
    };
  }

  createTimerScope(callback: unknown): TimerScope {
    const step = this.#createTimerStep(Function.prototype.toString.call(callback));
    this.#isCreatingScope = true;
    const resource = new AsyncResource('AsyncResource');
    this.#isCreatingScope = false;
    this.#steps.set(resource, step);
    return { resource, findSite: () => this.#findLines(step)[0] ?? null };
  }

  /**
   * What a process does with bytes from a socket has nothing to do with the line that opened the
   * socket, so it starts a new chain of steps.
   */
  read({ route }: TcpEnd, work: () => void): void {
    const { callLog, trace } = this.#simulation;
    const { parent = null, answered = [] } = callLog?.findLastRead(route) ?? {};
    const event = trace.events;
    const step = { ...READ_STEP, maxFrames: 0, lines: NO_LINES, parent, event };
    const settled: Step[] = [];
    this.#reading = { step, settled };
    try {
      work();
    } finally {
      this.#reading = null;
      this.#attributeByResponse(
        answered,
        settled.filter((promise) => promise.event < event),
      );
    }
  }

  /**
   * A pool or an offline queue writes a request on behalf of a caller who asked earlier. The
   * response reveals that caller, because the driver settles the promise that it gave them. A pool
   * may first settle the promise of the next caller who waits for the connection.
   */
  #attributeByResponse(calls: readonly Call[], settled: readonly Step[]): void {
    const promises = calls.length === 1 ? settled.slice(-1) : settled;
    if (promises.length !== calls.length) return;
    for (const [index, call] of calls.entries()) {
      const promise = promises[index]!;
      const isSameCaller =
        promise.event >= call.sent.event ||
        (call.parent !== null && call.parent === promise.parent);
      if (this.#hasFiles) call.files = addAll(this.#findFiles(promise), call.files ?? []);
      if (call.kind !== 'request' || (isSameCaller && call.site !== null)) continue;
      const [site, ...callers] = this.#findLines(promise);
      if (site !== undefined) Object.assign(call, { site, callers, parent: promise.parent });
    }
  }

  /**
   * A package may poll every millisecond. The stacks of such a loop have no user frame, so its timers
   * share one step until an iteration starts other asynchronous work.
   */
  #createTimerStep(code: string): Step {
    const running = this.#reading?.step ?? this.#steps.get(executionAsyncResource());
    const last = this.#last;
    const hasSibling =
      last?.context === running && last?.step.event === this.#simulation.trace.events;
    const earlier = !hasSibling && running?.timer?.code === code ? running.timer : null;
    if (earlier?.isPolling === true) return running!;
    const step = this.#createStep();
    const repeats = earlier === null ? 0 : earlier.repeats + 1;
    const isPolling =
      repeats === MIN_POLL_REPEATS &&
      this.#listUserLines(readFrames(captureStack(STACK_FRAMES))).length === 0;
    step.timer = { code, repeats, isPolling };
    return step;
  }

  #createStep(maxFrames: number = STEP_STACK_FRAMES): Step {
    const { events: event } = this.#simulation.trace;
    const previous = this.#reading?.step ?? this.#steps.get(executionAsyncResource()) ?? null;
    const last = this.#last;
    const sibling = last?.context === previous && last.step.event === event ? last.step : null;
    const earlier = sibling ?? previous;
    if (earlier !== null && earlier.unreadSteps >= MAX_UNREAD_STEPS) this.#findLines(earlier);
    const step = {
      stack: captureStack(this.#hasFiles ? FILES_STACK_FRAMES : maxFrames),
      maxFrames,
      previous,
      sibling,
      lines: NO_LINES,
      unreadSteps: Math.max(previous?.unreadSteps ?? 0, sibling?.unreadSteps ?? 0) + 1,
      parent: previous?.parent ?? null,
      event,
    };
    this.#last = { step, context: previous };
    return step;
  }

  #findLines(last: Step): readonly string[] {
    const visited: Step[] = [];
    let lines = NO_LINES;
    for (let step: Step | null = last; step !== null && lines.length === 0;) {
      visited.push(step);
      if (this.#hasFiles) this.#findFiles(step);
      const frames: readonly NodeJS.CallSite[] = readStep(step).slice(0, step.maxFrames);
      lines = step.lines.length > 0 ? step.lines : this.#listUserLines(frames);
      // If the stack was cut off, the user's frame may be on an earlier and shorter one.
      step = (frames.length >= STEP_STACK_FRAMES ? step.sibling : null) ?? step.previous;
    }
    for (const step of visited) Object.assign(step, READ_STEP, { lines });
    return lines;
  }

  get #hasFiles(): boolean {
    return this.#simulation.callLog?.hasFiles === true;
  }

  #findFiles(step: Step): ReadonlySet<string> {
    if (step.files !== undefined) return step.files;
    const own = readStep(step).flatMap((frame) => {
      const script = toPath(frame.getFileName() ?? 'node:');
      if (script.startsWith('node:') || this.#formatFile(script) === null) return [];
      // A repository may contain the source, the built file, or both.
      return [script, findPlace(frame)?.file ?? script];
    });
    step.files = addAll(step.previous === null ? NO_FILES : this.#findFiles(step.previous), own);
    return step.files;
  }

  #listUserLines(frames: readonly NodeJS.CallSite[]): string[] {
    const lines: string[] = [];
    for (const frame of frames) {
      // The frames below the event loop belong to the caller of the run, such as a test.
      if (frame.getFunctionName() === EVENT_LOOP && frame.getTypeName() === 'Simulation') break;
      const script = frame.getFileName() ?? 'node:';
      if (script.startsWith('node:') || this.#formatFile(toPath(script)) === null) continue;
      const place = findPlace(frame);
      const file = place === null ? null : this.#formatFile(place.file);
      if (file !== null && lines.push(`${file}:${place!.line}`) === MAX_LINES) break;
    }
    return lines;
  }

  #formatFile(path: string): string | null {
    if (!this.#texts.has(path)) this.#texts.set(path, formatUserFile(path));
    return this.#texts.get(path)!;
  }
}

function readStep(step: Step): readonly NodeJS.CallSite[] {
  const { stack } = step;
  if (stack === null) return [];
  return 'length' in stack ? stack : (step.stack = readFrames(stack));
}

/** Most steps add no file, so they share the set of the previous one. */
function addAll(files: ReadonlySet<string>, more: Iterable<string>): ReadonlySet<string> {
  const added = [...more].filter((file) => !files.has(file));
  return added.length === 0 ? files : new Set([...files, ...added]);
}

/** Returns the source file and line of a frame, or null for a frame of Node.js, V8 or WebAssembly. */
export function findPlace(
  frame: NodeJS.CallSite,
): { readonly file: string; readonly line: number } | null {
  const source = locateFrame(frame);
  if (source !== null) return { file: source.file, line: source.line + 1 };
  const name = frame.getFileName();
  if (name == null || name.startsWith('node:') || name.startsWith('wasm:')) return null;
  return { file: toPath(name), line: frame.getLineNumber() ?? 1 };
}

/** Converting a URL is slow, and every asynchronous resource has dozens of frames. */
const pathsByUrl = new Map<string, string>();

function toPath(name: string): string {
  if (!name.startsWith('file:')) return name;
  if (!pathsByUrl.has(name)) pathsByUrl.set(name, fileURLToPath(name));
  return pathsByUrl.get(name)!;
}

/** Returns the display path of a user's file, or null for a file of a package or of splitbrain. */
export function formatUserFile(path: string): string | null {
  if (isInternalFile(path) || !path.includes(sep)) return null;
  const below = path.startsWith(PACKAGE) ? path.slice(PACKAGE.length) : path;
  if (below.includes(`node_modules${sep}`)) return null;
  const named = relative(process.cwd(), path);
  return (named.startsWith('..') ? path.slice(path.lastIndexOf(sep) + 1) : named).replaceAll(
    sep,
    '/',
  );
}

export function captureFrames(): readonly NodeJS.CallSite[] {
  return readFrames(captureStack(STACK_FRAMES));
}

/** V8 creates the frame objects, which is the slow part, only when `stack` is first read. */
export function captureStack(maxFrames: number): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = maxFrames;
  const stack = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return stack;
}

export function readFrames(stack: Error): readonly NodeJS.CallSite[] {
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  let frames: readonly NodeJS.CallSite[] = [];
  const capture: typeof Error.prepareStackTrace = (_, sites) => {
    frames = sites;
    return '';
  };
  Error.prepareStackTrace = Object.assign(capture, { seesHost: true });
  Reflect.get(stack, 'stack');
  Reflect.set(Error, 'prepareStackTrace', prepare);
  return frames;
}
