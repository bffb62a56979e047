// Keeps the values of the fields that no reader used, so that the checker can try other readings of
// them. Each value becomes one number, because a long history may have an id on every line.

import type { Buffer } from 'node:buffer';
import { isRecord } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import { parseTimestamp } from '../formats/timestamp.ts';
import type { UnusedField } from '../history.ts';

/** Both limits stop a map with arbitrary keys from becoming a field for each key. */
const MAX_FIELDS = 200;
const MAX_ENVELOPE_FIELDS = 32;
export const MAX_FIELD_DEPTH = 5;
/** A field with more values than this is no outcome, so their text is not needed. */
const MAX_LABELS = 64;
const NUMBER = /^(?:0|-?[1-9]\d*)(?:\.\d+)?$/;
const DATE = /^\d{4}-\d\d-\d\d[T ]/;
const ENCODER = new TextEncoder();
const [MINUS, NINE] = [0x2d, 0x39];

export interface FieldCells {
  readonly name: string;
  cells: Float64Array;
  readonly labels: Map<number, unknown>;
  envelope?: NonNullable<UnusedField['envelope']>;
}

/** The unused values of one record. */
export type RecordCells = (readonly [field: FieldCells, cell: number])[];

export class UnusedCells {
  /** The values of the record that is being read. {@link assign} gives them to its event. */
  pending: RecordCells = [];
  /** The first field that exceeded the limit. */
  dropped: string | undefined;
  readonly #fields = new Map<string, FieldCells>();
  #envelopeFields = 0;

  /** `name` is a path, as the file spells it. Returns undefined if there are too many fields. */
  getField(name: string): FieldCells | undefined {
    if (!this.#fields.has(name) && this.#fields.size - this.#envelopeFields < MAX_FIELDS)
      this.#fields.set(name, {
        name,
        cells: new Float64Array(0),
        labels: new Map(),
      });
    if (!this.#fields.has(name)) this.dropped ??= name;
    return this.#fields.get(name);
  }

  /** Adds a value, or each value inside a record under its own path. */
  addNested(name: string, value: unknown, depth = 1): void {
    if (isRecord(value) && depth < MAX_FIELD_DEPTH)
      for (const [inner, cell] of Object.entries(value))
        this.addNested(`${name}.${inner}`, cell, depth + 1);
    else this.add(this.getField(name), value);
  }

  /** Adds each value inside an object that has a role, also those that are objects themselves. */
  addEnvelope(
    envelope: NonNullable<UnusedField['envelope']>,
    value: unknown,
    path = envelope.name,
    depth = 1,
  ): void {
    if (!isRecord(value) || depth >= MAX_FIELD_DEPTH) return;
    for (const [inner, cell] of Object.entries(value)) {
      const name = `${path}.${inner}`;
      const isNew = !this.#fields.has(name);
      if (isNew && this.#envelopeFields === MAX_ENVELOPE_FIELDS) continue;
      const field = this.getField(name);
      if (field === undefined) continue;
      if (isNew) {
        field.envelope = envelope;
        this.#envelopeFields++;
      }
      this.add(field, cell);
      this.addEnvelope(envelope, cell, name, depth + 1);
    }
  }

  add(field: FieldCells | undefined, value: unknown): void {
    if (field === undefined || (value ?? '') === '') return;
    const cell = toCell(value);
    // Any value inside an envelope may be the result.
    const keepsLabel = field.envelope !== undefined || field.labels.size < MAX_LABELS;
    if (keepsLabel && isTextCell(cell)) field.labels.set(cell, value);
    this.pending.push([field, cell]);
  }

  /** Like {@link add}, for a string in `bytes[start, end)` that has no escapes. */
  addBytes(field: FieldCells, bytes: Buffer, start: number, end: number): void {
    const mayBeDate = bytes[start + 4] === MINUS && bytes[start + 7] === MINUS;
    let mayBeNumber = true;
    for (let at = start; at < end && mayBeNumber; at++) mayBeNumber = bytes[at]! <= NINE;
    const cell = hashBytes(bytes, start, end);
    if (mayBeDate || mayBeNumber || (field.labels.size < MAX_LABELS && !field.labels.has(cell)))
      this.add(field, bytes.toString('utf8', start, end));
    else this.pending.push([field, cell]);
  }

  /** Removes and returns the pending values, for a record whose events are added later. */
  take(): RecordCells {
    return this.pending.splice(0);
  }

  /** `event` is `2 * operation`, plus 1 for a completion. */
  assign(event: number): void {
    if (this.pending.length === 0) return;
    for (const [field, cell] of this.pending) {
      if (event >= field.cells.length) field.cells = resize(field.cells, 4 * (event + 1));
      field.cells[event] = cell;
    }
    this.pending = [];
  }

  list(operations: number): UnusedField[] {
    return [...this.#fields.values()]
      .filter(({ cells }) => cells.length > 0)
      .map((field) => ({ ...field, cells: resize(field.cells, 2 * operations) }));
  }
}

function resize(cells: Float64Array, length: number): Float64Array {
  if (length <= cells.length) return cells.subarray(0, length);
  const resized = new Float64Array(length).fill(NaN, cells.length);
  resized.set(cells);
  return resized;
}

/** Returns the number that stands for a value. */
export function toCell(value: unknown): number {
  const number = toNumber(value);
  if (number !== undefined) return number;
  const bytes = ENCODER.encode(typeof value === 'string' ? value : canonicalJson(value));
  return hashBytes(bytes, 0, bytes.length);
}

function toNumber(value: unknown): number | undefined {
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value);
  if (typeof value !== 'string') return undefined;
  if (NUMBER.test(value)) return Number(value);
  return DATE.test(value) ? parseTimestamp(value)?.us : undefined;
}

/** A hash of 52 bits, moved to `(-2^106, -2^105]`, where no recorded number is to be expected. */
function hashBytes(bytes: Uint8Array, start: number, end: number): number {
  let [low, high] = [0x811c9dc5, 0x9e3779b9];
  for (let at = start; at < end; at++) {
    low = Math.imul(low ^ bytes[at]!, 0x01000193);
    high = Math.imul(high ^ bytes[at]!, 0x5bd1e995);
    high ^= high >>> 15;
  }
  return MAX_TEXT_CELL - ((high >>> 12) * 0x1_0000_0000 + (low >>> 0)) * HASH_STEP;
}

const HASH_STEP = Number(1n << 53n);
const MAX_TEXT_CELL = -Number(1n << 105n);

/** Whether a cell stands for a value that is neither a number nor a date. */
export const isTextCell = (cell: number): boolean => cell <= MAX_TEXT_CELL;
