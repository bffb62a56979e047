import { Buffer } from 'node:buffer';

import { FAIL, INFO, OK } from '../../history.ts';
import { valueEnd } from './value-end.ts';

/** What a line says between two pieces of its shape; `END`: nothing, the line is over. */
export const PROCESS = 0;
export const KEY = 1;
export const VALUE = 2;
export const TIME = 3;
export const ERROR = 4;
/** A field that no history has. */
const OTHER = 5;
export const END = 6;

/** The type of an event that is no completion. */
export const INVOKE = 3;

/** Text that lines of one shape have in the same place, and what follows it. */
export interface Piece {
  readonly text: Uint8Array;
  /** The same, eight bytes at a time as doubles, the last ones overlapping; empty for less than eight. */
  readonly words: Float64Array;
  readonly next: number;
  /** What may stand behind that which follows; several where lines begin alike. */
  readonly after: Piece[];
  /** Of the event that ends with this piece: its type and its function. */
  readonly type: number;
  readonly name: string;
  readonly isTransaction: boolean;
  /** The function's number in the history; -1 before its first operation. */
  f: number;
}

interface Shape {
  readonly pieces: readonly (readonly [text: string, next: number])[];
  readonly type: number;
  readonly f: string;
}

const TYPES = new Map([
  ['"invoke"', INVOKE],
  ['"ok"', OK],
  ['"fail"', FAIL],
  ['"info"', INFO],
]);
/** Other spellings are the parser's. */
const FUNCTION = /^"([^":\\\x80-\xff][^"\\\x80-\xff]*)"$/;
const HOLES = new Map([
  ['process', PROCESS],
  ['key', KEY],
  ['value', VALUE],
  ['time', TIME],
  ['error', ERROR],
]);
/** A field's name, with what stands around it. */
const NAME = /[{,] *"([^"\\]+)" *: */y;
const LINE_END = / *\} *\r?\n$/y;
/** Files have a handful of shapes; where every line has its own, none is looked for any more. */
const MOST_LINES = 4096;
const MOST_SHAPES = 256;
export const WORD = 8;

/**
 * The shapes of a file's lines. Most lines have the same fields in the same order as others, and differ only in what these
 * say. Shapes that begin alike share their pieces.
 */
export class LineShapes {
  readonly first: Piece[] = [];
  #lines = 0;
  #shapes = 0;

  /** Notes the shape of a line, newline included, if it has one that can be scanned. */
  learn(line: Buffer): void {
    if (this.#shapes === MOST_SHAPES || this.#lines === MOST_LINES) return;
    this.#lines++;
    const shape = shapeOf(line);
    if (shape === undefined) return;
    this.#shapes++;
    let pieces = this.first;
    for (const [characters, next] of shape.pieces) {
      const text = Buffer.from(characters, 'latin1');
      let piece = pieces.find((one) => text.equals(one.text) && one.next === next);
      if (piece === undefined) {
        const { type, f: name } = shape;
        piece = {
          text,
          words: wordsOf(text),
          next,
          after: [],
          type,
          name,
          isTransaction: name === 'txn',
          f: -1,
        };
        pieces.push(piece);
      }
      pieces = piece.after;
    }
  }
}

function shapeOf(bytes: Buffer): Shape | undefined {
  const line = bytes.toString('latin1');
  const pieces: [string, number][] = [];
  const said = new Map<string, string>();
  let piece = 0;
  let at = 0;
  for (;;) {
    NAME.lastIndex = at;
    const [before, name] = NAME.exec(line) ?? [];
    if (before === undefined) break;
    const value = at + before.length;
    at = valueEnd(bytes, value);
    if (at < 0 || said.has(name!)) return undefined;
    said.set(name!, line.slice(value, at));
    if (name === 'type' || name === 'f') continue;
    // Whoever is answered has named the key already.
    const isRepeated = name === 'key' && said.has('type') && said.get('type') !== '"invoke"';
    pieces.push([line.slice(piece, value), isRepeated ? OTHER : (HOLES.get(name!) ?? OTHER)]);
    piece = at;
  }
  LINE_END.lastIndex = at;
  if (!LINE_END.test(line)) return undefined;
  pieces.push([line.slice(piece), END]);
  const type = TYPES.get(said.get('type') ?? '');
  const f = FUNCTION.exec(said.get('f') ?? '')?.[1];
  if (type === undefined || f === undefined) return undefined;
  if (!said.has('process') || said.has('final') || said.has('final?')) return undefined;
  return { pieces, type, f };
}

function wordsOf(text: Buffer): Float64Array {
  const count = text.length < WORD ? 0 : Math.ceil(text.length / WORD);
  return Float64Array.from({ length: count }, (_, index) =>
    text.readDoubleLE(Math.min(index * WORD, text.length - WORD)),
  );
}
