import {
  COMMIT_FIELD,
  LOG_FIELD,
  LOG_FIRST_FIELD,
  VALUE_FIELD_PREFIX,
  type LaneValue,
} from '../../../protocols/index.ts';
import type { FieldsDelta } from '../../../report/html/state-delta.ts';
import { entryAt, parseTerm } from '../../model/logs.ts';
import type { RunModel } from '../../model/run-model.ts';

/** The state of one server. A server that is down keeps its last state. */
export interface Replica {
  readonly node: number;
  role: string;
  isDown: boolean;
  /** The term, or the ballot in Multi-Paxos. */
  term: number;
  votedFor: string | null;
  commit: number;
  first: number;
  readonly entries: string[];
  /** The fields that are not lists. */
  readonly fields: Record<string, LaneValue | undefined>;
}

export interface ReplicaChange {
  /** The last row of the event. */
  readonly row: number;
  readonly replica: Replica;
  readonly before: Readonly<Omit<Replica, 'entries' | 'fields'>> & { readonly lastIndex: number };
  /** The entries that the change removed or replaced. Compacted entries are not included. */
  readonly discarded: readonly (readonly [index: number, entry: string])[];
}

/** Replays the state changes of the servers that have a log. Each replica is updated in place. */
export class ReplicaReplay {
  /** Sparse, indexed by node. */
  readonly #replicas: (Replica | undefined)[] = [];
  readonly #model: RunModel;
  #next = 0;

  constructor(model: RunModel) {
    this.#model = model;
  }

  get replicas(): Replica[] {
    return this.#replicas.filter((replica) => replica !== undefined);
  }

  /** Applies the changes up to and including a row. */
  advanceTo(lastRow: number, onChange?: (change: ReplicaChange) => void): void {
    const { states, head } = this.#model.data;
    for (; this.#next < states.row.length && states.row[this.#next]! <= lastRow; this.#next += 1) {
      const node = states.node[this.#next]!;
      if (head.nodes[node]!.kind !== 'server') continue;
      const delta = states.deltas.at(this.#next) as FieldsDelta;
      if (delta.tail?.[LOG_FIELD] !== undefined) this.#replicas[node] ??= createReplica(node);
      const replica = this.#replicas[node];
      if (replica === undefined) continue;
      const before = { ...replica, lastIndex: getLastIndex(replica) };
      const { tone, role } = head.looks[states.look[this.#next]!]!;
      replica.isDown = tone === 'down';
      replica.role = role;
      const discarded = applyDelta(replica, delta);
      onChange?.({ row: states.row[this.#next]!, replica, before, discarded });
    }
  }
}

function createReplica(node: number): Replica {
  return {
    node,
    role: '',
    isDown: false,
    term: 0,
    votedFor: null,
    commit: 0,
    first: 1,
    entries: [],
    fields: {},
  };
}

function applyDelta(
  replica: Replica,
  { set = {}, tail, gone = [] }: FieldsDelta,
): [number, string][] {
  const oldFirst = replica.first;
  Object.assign(replica.fields, set);
  for (const name of gone) replica.fields[name] = undefined;
  replica.term = Number(set['term'] ?? set['ballot'] ?? replica.term);
  replica.commit = Number(set[COMMIT_FIELD] ?? replica.commit);
  replica.first = Number(set[LOG_FIRST_FIELD] ?? replica.first);
  if ('votedFor' in set) replica.votedFor = set['votedFor'] as string | null;
  if (tail?.[LOG_FIELD] === undefined) return [];
  const [keep, ...added] = tail[LOG_FIELD];
  const removed = replica.entries.splice(keep);
  for (const entry of added) replica.entries.push(entry as string);
  return removed
    .map((entry, offset): [number, string] => [oldFirst + keep + offset, entry])
    .filter(([index, entry]) => index >= replica.first && entryAt(replica, index) !== entry);
}

export function getLastIndex({ first, entries }: Replica): number {
  return first + entries.length - 1;
}

/** Returns the last index that the server has applied to its state machine. */
export function getApplied({ fields, commit }: Replica): number {
  return Number(fields['lastApplied'] ?? fields['applied'] ?? commit);
}

/** Returns the recorded keys of a server's state machine with their values, such as `x=1`. */
export function listValues({ fields }: Replica): string[] {
  return Object.keys(fields)
    .filter((name) => name.startsWith(VALUE_FIELD_PREFIX) && fields[name] !== undefined)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => `${name.slice(VALUE_FIELD_PREFIX.length)}=${fields[name] as string | number}`);
}

/** Returns the running leader with the highest term. */
export function findLeader(replicas: readonly Replica[]): Replica | undefined {
  return replicas.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0];
}

/** Multi-Paxos lists an empty slot with ballot 0. */
export function isGap(entry: string): boolean {
  return entry === '0 nothing';
}

/** Returns the entry at an index, or undefined for a gap and outside the log. */
export function findEntry(replica: Replica, index: number): string | undefined {
  const entry = entryAt(replica, index);
  return entry === undefined || isGap(entry) ? undefined : entry;
}

export function getEntryTerm(entry: string): number {
  return Number(parseTerm(entry));
}

export function getEntryCommand(entry: string): string {
  return entry.slice(entry.indexOf(' ') + 1).trim();
}
