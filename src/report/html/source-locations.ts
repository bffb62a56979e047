import { findNodeSourceLine, type World } from '../../scenario/index.ts';
import { IncarnationEnv, Kind, type Trace } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';

/** Row kinds that node code produces, for which the report shows a source location. */
const LOCATED_KINDS: ReadonlySet<number> = new Set([
  Kind.SEND,
  Kind.MARK,
  Kind.INVOKE,
  Kind.COMPLETE,
]);
/** Number of stack frames to search when engine frames are above the node's own. */
const STACK_FRAMES = 9;

/** The source locations that produced the rows of a run. */
export interface RowLocations {
  /** Distinct locations, such as `protocols/consensus/raft/raft.ts:88`. */
  readonly names: readonly string[];
  /** Index into `names` for each row, or -1 if node code did not produce the row. */
  readonly rows: ArrayLike<number>;
}

type Recorder = Trace['record'];
/** A function that is only used to identify a stack frame and is never called. */
type FrameMarker = (...args: never) => unknown;

const getEnvMethod = (name: 'send' | 'reply' | 'mark'): FrameMarker =>
  Reflect.get(IncarnationEnv.prototype, name);
const [SEND, REPLY, MARK] = [getEnvMethod('send'), getEnvMethod('reply'), getEnvMethod('mark')];

/**
 * Records the line of node code that produces each row of a run. Each call site is resolved to its
 * TypeScript line once and then cached. Pass {@link attach} to `runScenario` as `prepare`. It does
 * not affect the run, but about doubles its duration.
 */
export class SourceLocationRecorder {
  /** Caches the location index by file and position. -1 means that the frame is not node code. */
  readonly #known = new Map<string | null, Map<number, number>>();
  readonly #names: string[] = [];
  readonly #rows: number[] = [];

  readonly attach = ({ simulation: { trace } }: World): void => {
    const record = trace.record.bind(trace);
    const recorder: Recorder = (timeUs, kind, node, peer, a, digest, payload) => {
      record(timeUs, kind, node, peer, a, digest, payload);
      this.#rows.push(LOCATED_KINDS.has(kind) ? this.#findLocation(recorder, kind, a) : -1);
    };
    trace.record = recorder;
  };

  found(): RowLocations {
    return { names: this.#names, rows: Int32Array.from(this.#rows) };
  }

  /**
   * Tries the direct caller first. It is usually the node's code, and each extra frame costs time.
   */
  #findLocation(recorder: Recorder, kind: number, a: number): number {
    const called = findEnvMethod(kind, a);
    const [caller] = called === null ? [] : captureCallers(called, 1);
    const place = caller === undefined ? -1 : this.#resolveFrame(caller);
    if (place >= 0) return place;
    for (const frame of captureCallers(recorder, STACK_FRAMES)) {
      const number = this.#resolveFrame(frame);
      if (number >= 0) return number;
    }
    return -1;
  }

  /**
   * This runs for every row, so the cache key is the position. Line numbers and paths are slow to
   * get.
   */
  #resolveFrame(frame: NodeJS.CallSite): number {
    const [file, position] = [frame.getFileName(), frame.getPosition()];
    const ofFile = getOrCreate(this.#known, file, () => new Map<number, number>());
    let number = ofFile.get(position);
    if (number === undefined) {
      const text = findNodeSourceLine(
        file ?? '',
        frame.getLineNumber() ?? 1,
        frame.getColumnNumber() ?? 1,
      );
      number = text === null ? -1 : this.#names.push(text) - 1;
      ofFile.set(position, number);
    }
    return number;
  }
}

/**
 * Returns the `env` method that a node calls to produce this kind of row, or null if there is none.
 */
function findEnvMethod(kind: number, a: number): FrameMarker | null {
  if (kind === Kind.MARK) return MARK;
  if (kind !== Kind.SEND) return null;
  return a < 0 ? REPLY : SEND;
}

/**
 * Returns the callers of the running function `above`, or an empty list if it is not on the stack.
 */
function captureCallers(above: FrameMarker, limit: number): readonly NodeJS.CallSite[] {
  const { stackTraceLimit } = Error;
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  Error.stackTraceLimit = limit;
  Error.prepareStackTrace = Object.assign(returnCallSites, { seesHost: true });
  const holder: { readonly stack?: unknown } = {};
  Error.captureStackTrace(holder, above);
  const frames = holder.stack as readonly NodeJS.CallSite[];
  Error.stackTraceLimit = stackTraceLimit;
  Reflect.set(Error, 'prepareStackTrace', prepare);
  return frames;
}

function returnCallSites(_: Error, frames: readonly NodeJS.CallSite[]): readonly NodeJS.CallSite[] {
  return frames;
}
