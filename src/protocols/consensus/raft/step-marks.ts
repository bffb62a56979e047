import {
  fact,
  getOrCreate,
  phrase,
  markText,
  type Fact,
  type FactOrText,
} from '../../../util/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { describeEntry, type Entry } from './entry.ts';
import { describeLead } from './log-lead.ts';
import { isVoter } from './membership.ts';
import type { RequestVote } from './messages.ts';
import type { Raft, Role } from './raft.ts';

/** The on-demand marks of a Raft server. */
export const STEP_MARKS = [
  'start',
  'role',
  'vote',
  'append',
  'truncate',
  'backtrack',
  'replicate',
  'commit',
  'apply',
  'read',
] as const;

type Detail = Readonly<Record<string, unknown>>;

/** The events that change a server's role (Raft Figure 4; dissertation §3.10, §4.2.2, §6.2). */
const CAUSES = {
  timeout: 'election timeout',
  preVotes: 'a majority granted its pre-vote',
  transfer: 'the leader transferred leadership to it',
  majority: 'a majority voted for it',
  leader: 'it heard from the leader of its term',
  higherTerm: 'it saw a higher term',
  noQuorum: 'it no longer hears from a majority',
  removed: 'its removal is committed',
} as const;

export type RoleChangeCause = keyof typeof CAUSES;

/** The terms of a longer log are not listed. */
const MAX_LISTED_TERMS = 12;

/** Every server applies the same entries, and applies them all again after each restart. */
// eslint-disable-next-line determinism/no-module-state -- the mark depends only on its entry
const applyMarks = new WeakMap<Entry, Detail>();

/** Reports the steps of one server as marks. The `text` of each mark is what a run prints. */
export class StepMarks {
  readonly #raft: Raft;
  readonly #mark: (name: (typeof STEP_MARKS)[number], detail: Detail) => void;

  constructor(raft: Raft, mark: (name: string, detail: Detail) => void) {
    this.#raft = raft;
    this.#mark = mark;
  }

  started(): void {
    const { currentTerm: term, port, inert, log } = this.#raft;
    const restart = port.incarnation > 1;
    const state = inert ? fact`with an empty disk` : fact`as follower in term ${term}`;
    const terms = log.size === 0 ? '' : this.#formatLog();
    this.#mark(
      'start',
      markText(
        { term, restart },
        restart ? fact`restarts ${state}${terms}` : fact`starts ${state}${terms}`,
      ),
    );
  }

  roleChanged(from: Role, cause: RoleChangeCause): void {
    const { role: to, currentTerm: term, votes } = this.#raft;
    const voters = to === 'leader' ? fact` (${this.#formatNames(votes)})` : '';
    const ownVote = to === 'candidate' ? fact`; it votes for itself` : '';
    const text = fact`${phrase(from)} -> ${phrase(to)} in term ${term}: ${phrase(CAUSES[cause])}${voters}${ownVote}`;
    this.#mark('role', markText({ from, to, term, cause }, text));
  }

  campaignStarted(from: Role, isTransfer: boolean): void {
    const cause = from === 'preCandidate' ? 'preVotes' : 'timeout';
    this.roleChanged(from, isTransfer ? 'transfer' : cause);
  }

  voted(request: RequestVote, granted: boolean): void {
    const { term } = request;
    const candidate = this.#raft.name(request.candidateId);
    if (granted) {
      const vote = fact`votes for ${candidate} in term ${term}`;
      const lead = describeLead(this.#raft.log, request);
      const text = lead === null ? vote : fact`${vote}, although ${lead}`;
      this.#mark('vote', markText({ candidate, term, granted }, text));
      return;
    }
    const [rejection, reason] = this.#explainRejection(request);
    const text = fact`rejects ${candidate} in term ${term}: ${reason}`;
    this.#mark('vote', markText({ candidate, term, granted, rejection }, text));
  }

  #explainRejection(request: RequestVote): [kind: 'term' | 'voted' | 'log', reason: Fact] {
    const { term, candidateId } = request;
    const { currentTerm, votedFor, log, id } = this.#raft;
    if (term < currentTerm) return ['term', fact`it is already in term ${currentTerm}`];
    if (votedFor !== null && votedFor !== candidateId)
      return [
        'voted',
        fact`it already voted for ${votedFor === id ? fact`itself` : this.#raft.name(votedFor)}`,
      ];
    return ['log', describeLead(log, request) ?? fact`no rule of Raft requires that`];
  }

  appended(entry: Entry): void {
    const { index, term, command, membership } = entry;
    const kind = membership !== null ? 'membership' : command === null ? 'no-op' : 'command';
    const log = membership === null ? this.#formatLog() : '';
    const text = fact`appends ${this.#formatEntry(entry)}${log}`;
    const joint = (membership?.outgoing ?? null) !== null;
    this.#mark('append', markText({ index, term, kind, joint, role: this.#raft.role }, text));
  }

  /** Call this before the entries from `index` onward are removed. */
  truncating(index: number): void {
    const { log } = this.#raft;
    const entries = log.lastIndex - index + 1;
    const terms = entries > MAX_LISTED_TERMS ? '' : fact` (terms ${this.#formatTerms(index)})`;
    const removed =
      entries === 1
        ? this.#formatEntry(log.at(index)!)
        : fact`${entries} entries from index ${index}${terms}`;
    this.#mark('truncate', markText({ index, entries }, fact`discards ${removed}`));
  }

  backtracked(peer: NodeId, rejectedIndex: number, nextIndex: number): void {
    const follower = this.#raft.name(peer);
    const text = fact`lowers nextIndex of ${follower} to ${nextIndex}: the logs differ at index ${rejectedIndex}`;
    this.#mark('backtrack', markText({ follower, nextIndex }, text));
  }

  /** Reports that the leader learned that the log of `peer` matches its own up to `index`. */
  replicated(peer: NodeId, index: number): void {
    const { progress, membership, log } = this.#raft;
    const follower = this.#raft.name(peer);
    const voters = [...progress.keys()].filter((id) => isVoter(membership, id));
    const copies = voters.filter((id) => (progress[id]?.matchIndex ?? 0) >= index).length;
    const term = log.termAt(index);
    const entry = fact`index ${index}${term === undefined ? '' : fact` (term ${term})`}`;
    const text = fact`learns that ${follower} has ${entry}: it counts ${copies} of ${voters.length} voters`;
    this.#mark('replicate', markText({ follower, index, copies }, text));
  }

  /** `counted` is true if this server is the leader and committed by counting replicas. */
  committed(previousIndex: number, counted: boolean): void {
    const { commitIndex: index, currentTerm: term, role, log } = this.#raft;
    const entry = log.at(index);
    const last = entry === undefined ? fact`index ${index}` : this.#formatEntry(entry);
    const first = previousIndex + 1;
    const earlier =
      first === index
        ? ''
        : fact`, and with it ${first < index - 1 ? fact`indexes ${first} to ${index - 1}` : fact`index ${first}`}`;
    const how = counted ? fact`, as leader of term ${term}` : '';
    this.#mark('commit', markText({ index, term, role }, fact`commits ${last}${earlier}${how}`));
  }

  applied(entry: Entry): void {
    const detail = getOrCreate(applyMarks, entry, () => {
      const { index, term } = entry;
      const text = fact`applies ${this.#formatEntry(entry)} to its state machine`;
      return markText({ index, term }, text);
    });
    this.#mark('apply', detail);
  }

  readServed(key: string, leased: boolean): void {
    const { role, currentTerm: term, lastApplied: index } = this.#raft;
    const text = fact`serves a read of ${key} from index ${index}, as ${phrase(role)} in term ${term}${leased ? fact`, under its lease` : ''}`;
    this.#mark('read', markText({ key, index, term, role, leased }, text));
  }

  #formatEntry(entry: Entry): Fact {
    const { index, term, membership } = entry;
    if (membership === null) {
      const content = describeEntry(entry, (command) => this.#raft.machine.describe(command));
      return fact`index ${index} (term ${term}, ${content})`;
    }
    const { voters, outgoing, learners } = membership;
    const groups = [
      fact`voters ${this.#formatNames(voters)}`,
      ...(outgoing === null ? [] : [fact`outgoing ${this.#formatNames(outgoing)}`]),
      ...(learners.length === 0 ? [] : [fact`learners ${this.#formatNames(learners)}`]),
    ];
    return fact`index ${index} (term ${term}, ${groups})`;
  }

  /** Returns fact`; log terms 1 1 2`, or nothing if the log is long or compacted. */
  #formatLog(): FactOrText {
    const { compactedIndex, size } = this.#raft.log;
    return compactedIndex > 0 || size > MAX_LISTED_TERMS
      ? ''
      : fact`; log terms ${this.#formatTerms(1)}`;
  }

  #formatTerms(fromIndex: number): string {
    const { log } = this.#raft;
    const entries = log.slice(fromIndex, log.lastIndex - fromIndex + 1);
    return entries.map(({ term }) => term).join(' ');
  }

  #formatNames(ids: readonly NodeId[]): string {
    return ids.map((id) => this.#raft.name(id)).join(' ');
  }
}
