import { countLeading } from '../../util/index.ts';
import { diffFields, type Fields, type FieldsDelta } from '../../report/html/state-delta.ts';
import type { LaneAppearance } from '../../report/html/report-data.ts';
import { FieldSnapshot } from './field-snapshot.ts';
import type { RunModel } from './run-model.ts';

/** A period in which a node's role and label did not change. */
export interface Segment {
  readonly fromRow: number;
  /** The row of the next change, or the row count for the last segment. */
  readonly toRow: number;
  readonly look: LaneAppearance;
}

export interface NodeState {
  readonly look: LaneAppearance;
  readonly fields: Fields;
}

/** Number of changes between two full snapshots of a node's state, like RaftScope's checkpoints. */
const KEYFRAME_EVERY = 256;
const DOWN: LaneAppearance = { tone: 'down', role: 'down', label: '' };

/** Reconstructs the state of any node at any row from deltas and periodic snapshots. */
export class StateHistory {
  readonly #model: RunModel;
  /** For each node, the indexes of its state changes. */
  readonly #changes: number[][];
  readonly #keyframes: FieldSnapshot[][];

  constructor(model: RunModel) {
    this.#model = model;
    this.#changes = model.names.map(() => []);
    this.#keyframes = model.names.map(() => []);
    const { node } = model.data.states;
    for (let index = 0; index < node.length; index += 1) this.#changes[node[index]!]?.push(index);
  }

  /** Returns the state of a node after the event that contains `row`. */
  at(node: number, row: number): NodeState {
    const { states, head } = this.#model.data;
    const position = this.#lastChange(node, this.#model.lastRowOfEvent[row] ?? row);
    if (position < 0) return { look: DOWN, fields: {} };
    const change = this.#changes[node]![position]!;
    const look = head.looks[states.look[change]!]!;
    return { look, fields: look.tone === 'down' ? {} : this.#fields(node, position) };
  }

  /** Returns the state of a node before the event that contains `row`. */
  before(node: number, row: number): NodeState {
    const first = this.#model.findEventStart(row);
    return first <= 0 ? { look: DOWN, fields: {} } : this.at(node, first - 1);
  }

  /** Returns the change that an event made to a node's state, or null if there was none. */
  change(node: number, row: number): FieldsDelta | null {
    return diffFields(this.before(node, row).fields, this.at(node, row).fields);
  }

  segments(node: number): Segment[] {
    const { states, head } = this.#model.data;
    const segments: Segment[] = [];
    for (const change of this.#changes[node] ?? []) {
      const look = head.looks[states.look[change]!]!;
      const row = states.row[change]!;
      const last = segments.at(-1);
      if (last?.look === look) continue;
      if (last !== undefined) segments[segments.length - 1] = { ...last, toRow: row };
      segments.push({ fromRow: row, toRow: this.#model.count, look });
    }
    return segments;
  }

  /** Returns the next or previous row at which any node's state changed, or -1. */
  nextChange(row: number, direction: 1 | -1): number {
    const rows = this.#model.data.states.row;
    if (direction === 1)
      return rows.find((other) => other > (this.#model.lastRowOfEvent[row] ?? row)) ?? -1;
    const first = this.#model.findEventStart(row);
    return rows.findLast((other) => other < first) ?? -1;
  }

  #lastChange(node: number, row: number): number {
    const changes = this.#changes[node] ?? [];
    const rows = this.#model.data.states.row;
    return countLeading(changes, (change) => rows[change]! <= row) - 1;
  }

  #fields(node: number, position: number): Fields {
    const keyframes = this.#keyframes[node]!;
    const { deltas } = this.#model.data.states;
    const changes = this.#changes[node]!;
    const wanted = Math.floor(position / KEYFRAME_EVERY);
    let frame = Math.min(wanted, keyframes.length - 1);
    let fields = frame < 0 ? FieldSnapshot.NONE : keyframes[frame]!;
    for (let at = frame < 0 ? 0 : frame * KEYFRAME_EVERY + 1; at <= position; at += 1) {
      fields = fields.after(deltas.at(changes[at]!) as FieldsDelta);
      if (at % KEYFRAME_EVERY === 0) {
        frame = at / KEYFRAME_EVERY;
        keyframes[frame] = fields;
      }
    }
    return fields.fields();
  }
}
