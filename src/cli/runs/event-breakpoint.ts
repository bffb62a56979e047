// Implements `replay --break`. An event may enter the user's code anywhere, such as after an `await`,
// and a run that looked for that place would stop at the user's own breakpoints. So a second
// inspector session sets a breakpoint on every statement of that code, for the length of one event.
// V8 reports a pause to all sessions, and the user's debugger decides when to continue.

import type { Debugger, Session } from 'node:inspector';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { RunResult } from '../../scenario/index.ts';
import {
  AmbientGuard,
  isInspectorOpen,
  Kind,
  KIND_NAMES,
  type Simulation,
  type TraceRow,
} from '../../sim/index.ts';
import { isInternalFile } from '../../util/index.ts';
import { CommandError } from '../io/exit-codes.ts';

type Script = Debugger.ScriptParsedEventDataType;

const INLINE_MAP = /^data:application\/json;(?:charset=utf-8;)?base64,/;
/** V8 returns at most this many locations for one request. */
const MAX_LOCATIONS = 1_000;

/** Pauses an attached debugger at the first statement of the user's code in one event. */
export class EventBreakpoint {
  readonly #event: number;
  readonly #session: Session;
  readonly #scripts: Script[] = [];
  /** The ids of the breakpoints, or null while none should be set. */
  #ids: string[] | null = null;
  #hasPaused = false;

  /** @throws CommandError if no inspector is open. */
  constructor(event: number) {
    if (event < 1) throw new CommandError(`--break ${event}: events are numbered from 1`);
    if (!isInspectorOpen())
      throw new CommandError(
        '--break needs a debugger, but no inspector is open. In this command, replace `npx splitbrain` with `node --inspect-brk node_modules/splitbrain/bin/splitbrain.js`, and then attach VS Code or chrome://inspect',
      );
    this.#event = event;
    this.#session = new (process.getBuiltinModule('node:inspector').Session)();
    this.#session.connect();
    this.#session.on('Debugger.scriptParsed', ({ params }) => {
      if (!isUserFile(params.url)) return;
      this.#scripts.push(params);
      // The event itself loads this script.
      if (this.#ids !== null) this.#setBreakpoints(params);
    });
    this.#session.on('Debugger.paused', () => {
      if (this.#ids === null) return;
      this.#hasPaused = true;
      this.#disarm();
    });
    this.#post('Debugger.enable');
  }

  /** The run's trace level must not be `off`. */
  attach(simulation: Simulation): void {
    const observer = simulation.observer!;
    const onEvent = observer.onEvent?.bind(observer);
    observer.onDispatch = () => {
      if (simulation.trace.events === this.#event - 1) this.#arm();
      else this.#disarm();
    };
    observer.onEvent = (event) => {
      // The user's invariants run here, and are no part of the event.
      this.#disarm();
      onEvent?.(event);
      if (event === this.#event && simulation.asyncWoken) this.#arm();
    };
  }

  /** @throws CommandError if the run did not pause. */
  finish({ trace, events, world }: RunResult): void {
    this.#disarm();
    this.#session.disconnect();
    if (this.#hasPaused) return;
    const event = this.#event;
    if (event > events)
      throw new CommandError(`--break ${event}: the run has only ${events} events`);
    const names = world.simulation.hosts.map(({ name }) => name);
    const row = trace.row(trace.firstRowOf(event));
    const text =
      row.kind === Kind.CONTROL ? 'a fault or a step of the test' : describeBriefly(row, names);
    const other = findRelatedEvent(trace, row);
    throw new CommandError(
      `--break ${event}: this event (${text}) runs none of your code. ${
        other === null ? 'Choose another one from `splitbrain show`' : `Try --break ${other}`
      }`,
    );
  }

  #arm(): void {
    if (this.#hasPaused || this.#ids !== null) return;
    this.#ids = [];
    for (const script of this.#scripts) this.#setBreakpoints(script);
  }

  #disarm(): void {
    for (const breakpointId of this.#ids ?? [])
      this.#post('Debugger.removeBreakpoint', { breakpointId });
    this.#ids = null;
  }

  #setBreakpoints({ scriptId, sourceMapURL = '' }: Script): void {
    const map = readInlineMap(sourceMapURL);
    let start: Debugger.Location | null = { scriptId, lineNumber: 0, columnNumber: 0 };
    while (start !== null) {
      const { locations = [] }: { locations?: Debugger.Location[] } =
        this.#post('Debugger.getPossibleBreakpoints', { start }) ?? {};
      start = locations.length < MAX_LOCATIONS ? null : locations.pop()!;
      for (const location of locations) {
        if (map !== null && !hasSource(map, location)) continue;
        const set = this.#post('Debugger.setBreakpoint', { location });
        if (set !== undefined)
          this.#ids!.push((set as Debugger.SetBreakpointReturnType).breakpointId);
      }
    }
  }

  /** A session of the same thread responds synchronously. Returns undefined after an error. */
  #post(method: string, params: object = {}): object | undefined {
    let response: object | undefined;
    AmbientGuard.runUnguarded(() => {
      this.#session.post(method, params, (_error, result) => {
        response = result;
      });
    });
    return response;
  }
}

function isUserFile(url: string): boolean {
  const path = url.startsWith('file:') ? fileURLToPath(url) : url;
  return isAbsolute(path) && !isInternalFile(path) && !/[\\/]node_modules[\\/]/.test(path);
}

function readInlineMap(url: string): SourceMap | null {
  if (!INLINE_MAP.test(url)) return null;
  const json = Buffer.from(url.replace(INLINE_MAP, ''), 'base64').toString();
  return new SourceMap(JSON.parse(json) as SourceMapPayload);
}

/** Returns false for the wrapper of a module, which the debugger could not show. */
function hasSource(map: SourceMap, { lineNumber, columnNumber = 0 }: Debugger.Location): boolean {
  const entry = map.findEntry(lineNumber, columnNumber);
  return 'originalSource' in entry && entry.generatedLine === lineNumber;
}

function describeBriefly(row: TraceRow, names: readonly string[]): string {
  return `${KIND_NAMES[row.kind]!}${row.node < 0 ? '' : ` on ${names[row.node]!}`}`;
}

/** Finds the event whose code caused a deferred effect, or else the node's next one at that time. */
function findRelatedEvent(trace: RunResult['trace'], row: TraceRow): number | null {
  if (row.kind === Kind.BUSY) return row.cause < 0 ? null : trace.row(row.cause).event;
  for (let index = trace.firstRowOf(row.event + 1); index < trace.keptRows(); index += 1) {
    const { event, kind, node, timeUs } = trace.row(index);
    if (timeUs > row.timeUs) break;
    if (kind < Kind.FIRST_INNER_KIND && node === row.node && node >= 0) return event;
  }
  return null;
}
