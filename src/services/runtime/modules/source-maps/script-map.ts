// Overview: Maps the scripts that V8 runs back to the user's source, for stack traces, debuggers
// and coverage tools. A script differs from its source by up to three steps: a compiler, the
// rewriting of module syntax, and the wrapper that injects the process's globals.

import { countLeading } from '../../../../util/index.ts';
import { removeProbes, toProbedOffset } from '../branches/probe-text.ts';
import type { Shift } from '../syntax/edits.ts';
import type { PositionLookup, SourcePosition } from './source-map.ts';
import { listTokenOffsets, TextLines } from './text-lines.ts';

/** A script that was made from one of the user's files. */
export interface WrappedScript {
  readonly path: string;
  readonly text: string;
  /** The length of the wrapper before the file's code. It is part of the first line. */
  readonly headLength: number;
  readonly tailLength: number;
  /** The JavaScript before its module syntax was rewritten. */
  readonly input: string;
  readonly shifts: readonly Shift[];
  /** The number that V8 adds to the columns of the first line. */
  readonly columnOffset: number;
  /** Returns null if `input` is the source. */
  readonly loadLookup: () => PositionLookup | null;
}

interface Index {
  readonly lines: TextLines;
  readonly inputLines: TextLines;
  readonly lookup: PositionLookup | null;
}

/** By the name that V8 has for the script. */
const scriptMaps = new Map<unknown, ScriptMap>();

export class ScriptMap {
  readonly script: WrappedScript;
  /** Most scripts never appear in a stack trace, so this is created on first use. */
  #cachedIndex: Index | null = null;
  #plainText: string | null = null;

  constructor(script: WrappedScript) {
    this.script = script;
  }

  get #index(): Index {
    const { text, input, loadLookup } = this.script;
    return (this.#cachedIndex ??= {
      lines: new TextLines(text),
      inputLines: new TextLines(input),
      lookup: loadLookup(),
    });
  }

  get lines(): TextLines {
    return this.#index.lines;
  }

  /** The script without its probes. */
  get plainText(): string {
    return (this.#plainText ??= removeProbes(this.script.text));
  }

  /** Makes `locateFrame` use this map for the frames of a script. */
  register(filename: string): void {
    scriptMaps.set(filename, this);
  }

  /** Returns the source of an offset in the script, or null if the code there is generated. */
  locate(offset: number): SourcePosition | null {
    const { path, text, headLength, tailLength, shifts } = this.script;
    if (offset < headLength || offset >= text.length - tailLength) return null;
    let at = offset - headLength;
    const shift = shifts[countLeading(shifts, ({ start }) => start <= at) - 1];
    if (shift !== undefined) {
      // V8 attributes the call `(0,stock_1.take)()` to its arguments, and `take()` to the name.
      const isInside = at < shift.end || (at === shift.end && text.startsWith(')(', offset - 1));
      at = isInside ? shift.originalStart : shift.originalEnd + at - shift.end;
    }
    const { inputLines, lookup } = this.#index;
    const position = inputLines.toPosition(at);
    return lookup === null ? { file: path, ...position } : lookup(position);
  }

  /** Returns the offset and the source of every token that has one, in the script's order. */
  listTokens(): (readonly [offset: number, source: SourcePosition])[] {
    return listTokenOffsets(this.script.text).flatMap((offset) => {
      const source = this.locate(offset);
      return source === null ? [] : [[offset, source] as const];
    });
  }
}

/** Returns the source of a stack frame, or null if it has none or is not in the user's code. */
export function locateFrame(frame: NodeJS.CallSite): SourcePosition | null {
  const map = scriptMaps.get(frame.getFileName());
  if (map === undefined) return null;
  const line = (frame.getLineNumber() ?? 1) - 1;
  const column = (frame.getColumnNumber() ?? 1) - 1 - (line === 0 ? map.script.columnOffset : 0);
  return map.locate(map.lines.toOffset({ line, column }));
}

/** Returns the column that V8 would report if the script had no probes. Both count from 1. */
export function toPlainColumn(script: unknown, line: number, column: number): number {
  const map = scriptMaps.get(script);
  if (map === undefined || map.plainText.length === map.script.text.length) return column;
  const start = line === 1 ? -map.script.columnOffset : (map.lines.starts[line - 1] ?? 0);
  return removeProbes(map.script.text.slice(start, start + column - 1)).length + 1;
}

/** Returns the column of a stack frame as it would be without probes. */
export function getPlainColumn(frame: NodeJS.CallSite): number | null {
  const column = frame.getColumnNumber();
  return column && toPlainColumn(frame.getFileName(), frame.getLineNumber() ?? 1, column);
}

/** Returns where the function with this text starts, or null unless exactly one script has it once. */
export function locateFunction(code: string): SourcePosition | null {
  const plain = removeProbes(code);
  const [map, ...others] = scriptMaps.values().filter(({ plainText }) => plainText.includes(plain));
  if (map === undefined || others.length > 0) return null;
  const offset = map.plainText.indexOf(plain);
  if (offset !== map.plainText.lastIndexOf(plain)) return null;
  return map.locate(toProbedOffset(map.script.text, offset));
}
