import type { World } from '../../scenario/run/world.ts';
import { findNodeSourceLine } from '../../scenario/source-lines.ts';
import * as Kind from '../../sim/engine/event-kind.ts';
import { IncarnationEnv } from '../../sim/engine/node-env.ts';
import type { Trace } from '../../sim/engine/trace.ts';

/** Rows made by code of a node: somebody may want to see its line. */
const PLACED: ReadonlySet<number> = new Set([Kind.SEND, Kind.MARK, Kind.INVOKE, Kind.COMPLETE]);
/** Frames looked at where the engine's own stand on top of the node's. */
const STACK_FRAMES = 9;

/** Where in the source the rows of a run were made. */
export interface RowPlaces {
  /** `protocols/consensus/raft/raft.ts:88`. */
  readonly names: readonly string[];
  /** By row the index of its place; -1 where it is no code of a node. */
  readonly rows: ArrayLike<number>;
}

type Recorder = Trace['record'];
/** A function that is only compared with what runs. */
type Running = (...args: never) => unknown;

const running = (name: 'send' | 'reply' | 'mark'): Running =>
  Reflect.get(IncarnationEnv.prototype, name);
const [SEND, REPLY, MARK] = [running('send'), running('reply'), running('mark')];

/**
 * Watches a run for the lines of node code that make its rows: a position in the running file is looked up once. The package
 * joins its sources to few files; their source maps tell which line of TypeScript it was. Give {@link attach} to
 * `runScenario` as `prepare`. Changes nothing of the run, and takes as long as it.
 */
export class SourcePlaces {
  /** By running file and position in it: the place's number, -1 where it is no code of a node. */
  readonly #known = new Map<string | null, Map<number, number>>();
  readonly #names: string[] = [];
  readonly #rows: number[] = [];

  readonly attach = ({ simulation: { trace } }: World): void => {
    const record = trace.record.bind(trace);
    const recorder: Recorder = (timeUs, kind, node, peer, a, digest, payload) => {
      record(timeUs, kind, node, peer, a, digest, payload);
      this.#rows.push(PLACED.has(kind) ? this.#placeOf(recorder, kind, a) : -1);
    };
    trace.record = recorder;
  };

  found(): RowPlaces {
    return { names: this.#names, rows: Int32Array.from(this.#rows) };
  }

  /** Mostly the node's own code called the engine: then one frame says it all, and each more costs time. */
  #placeOf(recorder: Recorder, kind: number, a: number): number {
    const called = calledFor(kind, a);
    const [caller] = called === null ? [] : framesBelow(called, 1);
    const place = caller === undefined ? -1 : this.#numberOf(caller);
    if (place >= 0) return place;
    for (const frame of framesBelow(recorder, STACK_FRAMES)) {
      const number = this.#numberOf(frame);
      if (number >= 0) return number;
    }
    return -1;
  }

  /** Called for every row of a run. A position alone is cheap to ask for; line and path are not. */
  #numberOf(frame: NodeJS.CallSite): number {
    const [file, position] = [frame.getFileName(), frame.getPosition()];
    const ofFile = this.#known.get(file) ?? new Map<number, number>();
    this.#known.set(file, ofFile);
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

/** What a node calls for such a row; null: nothing of its own. */
function calledFor(kind: number, a: number): Running | null {
  if (kind === Kind.MARK) return MARK;
  if (kind !== Kind.SEND) return null;
  return a < 0 ? REPLY : SEND;
}

/** Who called the running function `above`, and who called them. Nobody when it does not run. */
function framesBelow(above: Running, limit: number): readonly NodeJS.CallSite[] {
  const { stackTraceLimit } = Error;
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  Error.stackTraceLimit = limit;
  Error.prepareStackTrace = sitesAlone;
  const holder: { readonly stack?: unknown } = {};
  Error.captureStackTrace(holder, above);
  const frames = holder.stack as readonly NodeJS.CallSite[];
  Error.stackTraceLimit = stackTraceLimit;
  Reflect.set(Error, 'prepareStackTrace', prepare);
  return frames;
}

function sitesAlone(_: Error, frames: readonly NodeJS.CallSite[]): readonly NodeJS.CallSite[] {
  return frames;
}
