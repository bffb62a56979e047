import type { RunModel } from '../../model/run-model.ts';
import { formatCount } from '../../../text/format.ts';
import type { Moment, MomentKind } from './moment.ts';
import {
  findEntry,
  getEntryCommand,
  getEntryTerm,
  getLastIndex,
  isGap,
  ReplicaReplay,
  type Replica,
  type ReplicaChange,
} from './replicas.ts';
import { formatRange, PAXOS, PRIMARY, RAFT, type Vocabulary } from './vocabulary.ts';

const MAX_NAMES = 3;

/** Each write of a run with more operations is routine, so only the first of a term is a moment. */
const MAX_SCRIPTED_OPERATIONS = 16;

/** The first time that any server considered an index committed. */
export interface Commit {
  readonly index: number;
  readonly entry: string;
  readonly row: number;
  readonly node: number;
  readonly term: number;
  readonly copies: number;
}

/** A committed entry that a later leader lacks, or that another entry has replaced. */
export interface Loss {
  readonly commit: Commit;
  readonly row: number;
  readonly node: number;
  readonly kind: 'elected' | 'replaced';
  /** The entry that the server has in its place. */
  readonly rival: string | undefined;
}

/** Finds the elections, commits, truncations and crashes of a run in one pass over its states. */
export class LogHistory {
  readonly moments: Moment[] = [];
  readonly commits = new Map<number, Commit>();
  /** The committed entries that a server had before a crash, but not after it. */
  readonly restartLosses: Pick<Loss, 'commit' | 'row' | 'node'>[] = [];
  /** The first loss. */
  loss: Loss | null = null;
  /** Whether the servers start with different logs. */
  startsDiverged = false;
  readonly #model: RunModel;
  readonly #vocabulary: Vocabulary;
  readonly #replay: ReplicaReplay;
  /** For each term that had a candidate but no leader yet, the state after its last vote. */
  readonly #openElections = new Map<number, Moment>();
  readonly #termsWithLeader = new Set<number>();
  /** The kinds of moment that each term has had, for those that are recorded once per term. */
  readonly #seen = new Set<string>();
  /** The servers of the latest crash moment, before they crashed. */
  #crashed: ReplicaChange['before'][] = [];
  #lastIndexCommitted = 0;
  #mayHaveNonVoters = false;

  constructor(model: RunModel, vocabulary: Vocabulary) {
    this.#model = model;
    this.#vocabulary = vocabulary;
    this.#replay = new ReplicaReplay(model);
    this.#replay.advanceTo(model.count, (change) => {
      this.#trackRole(change);
      this.#trackVotes(change);
      this.#trackRestart(change);
      this.#trackLog(change);
      this.#trackCommit(change);
    });
    for (const moment of this.#openElections.values()) this.moments.push(moment);
    const caption =
      this.#termsWithLeader.size === 0 && vocabulary !== PRIMARY
        ? 'End: no leader was elected'
        : describeEnd(this.#replay.replicas, model.names);
    this.moments.push({ kind: 'end', row: model.count - 1, caption });
  }

  get serverCount(): number {
    return this.#replay.replicas.length;
  }

  #add(
    kind: MomentKind,
    { row, replica }: ReplicaChange,
    text: string,
    index?: number,
    rivalTerms?: readonly number[],
  ): void {
    const caption = `${this.#model.names[replica.node]!} ${text}`;
    this.moments.push({ kind, row, caption, term: replica.term, index, rivalTerms });
  }

  #isNotable(kind: MomentKind, term: number, entry: string): boolean {
    const command = getEntryCommand(entry);
    // A client registers its session before its first request.
    if (command === 'register') return false;
    if (command === 'no-op') return kind !== 'append';
    if (isScripted(this.#model)) return true;
    const { size } = this.#seen;
    return this.#seen.add(`${kind} ${term}`).size > size;
  }

  #trackRole(change: ReplicaChange): void {
    const { replica, before, row } = change;
    const term = `${this.#vocabulary.term} ${replica.term}`;
    if (replica.role === 'learner' || replica.role === 'non-member') this.#mayHaveNonVoters = true;
    if (before.role === '') {
      const log = replica.entries.join();
      this.startsDiverged ||= this.#replay.replicas.some(({ entries }) => entries.join() !== log);
      // Each server's start replaces the moment, so that it shows all of them.
      if (this.moments[0]?.kind === 'start' && this.#model.timeUs(row) === 0) this.moments.shift();
      if (this.moments.length === 0) this.moments.push({ kind: 'start', row, caption: 'Start' });
    } else if (replica.role === before.role && replica.term === before.term) return;
    else if (replica.role === 'leader') this.#trackElection(change);
    else if (replica.role === 'primary') this.#trackElection(change);
    else if (replica.isDown) this.#trackCrash(change);
    else if (replica.role === 'candidate')
      this.#add('campaign', change, `starts an election for ${term}`);
    else if (before.role === 'leader')
      this.#add(
        replica.term === before.term ? 'role' : 'step-down',
        change,
        `steps down in ${term}`,
      );
    else if (replica.role === before.role || before.isDown) return;
    else if (replica.role === 'non-member') this.#add('role', change, 'leaves the cluster');
    else if (replica.role === 'learner') this.#add('role', change, 'joins as a learner');
    else if (before.role === 'learner' || before.role === 'non-member')
      this.#add('role', change, 'becomes a voter');
  }

  /** Servers that crash at the same time share one moment. */
  #trackCrash({ replica, before, row }: ReplicaChange): void {
    const model = this.#model;
    const last = this.moments.at(-1);
    const isCrash = last?.kind === 'crash' || last?.kind === 'leader-crash';
    if (isCrash && model.timeUs(last.row) === model.timeUs(row)) this.moments.pop();
    else this.#crashed = [];
    this.#crashed.push(before);
    const leader = this.#crashed.find(({ role }) => role === 'leader');
    const names = this.#crashed.map(({ node }) => model.names[node]!).join(', ');
    const role =
      leader === undefined ? '' : ` as leader of ${this.#vocabulary.term} ${leader.term}`;
    this.moments.push({
      kind: leader === undefined ? 'crash' : 'leader-crash',
      row,
      caption: this.#crashed.length > 1 ? `${names} crash` : `${names} crashes${role}`,
      term: (leader ?? replica).term,
    });
  }

  #trackElection(change: ReplicaChange): void {
    const { replica, row } = change;
    const { term, node } = replica;
    const verb =
      this.#vocabulary === PRIMARY
        ? 'becomes primary'
        : `is ${this.#termsWithLeader.has(term) ? 'also ' : ''}elected`;
    const text = `${verb} for ${this.#vocabulary.term} ${term}`;
    this.#termsWithLeader.add(term);
    this.#openElections.delete(term);
    // A Paxos leader learns the chosen values after its election.
    const commit = this.#vocabulary === PAXOS ? undefined : this.#findMissingCommit(replica);
    if (commit === undefined) {
      this.#add('elected', change, text);
      return;
    }
    this.#add(
      'loss',
      change,
      `${text} without ${this.#vocabulary.committed} index ${commit.index}`,
      commit.index,
    );
    this.loss ??= { commit, row, node, kind: 'elected', rival: findEntry(replica, commit.index) };
  }

  /** Returns the first entry that was committed in an earlier term and is not in a leader's log. */
  #findMissingCommit(leader: Replica): Commit | undefined {
    let missing: Commit | undefined;
    for (let index = this.#lastIndexCommitted; index >= leader.first; index -= 1) {
      const commit = this.commits.get(index);
      if (commit === undefined || commit.term >= leader.term) continue;
      if (findEntry(leader, index) === commit.entry) break;
      missing = commit;
    }
    return missing;
  }

  #trackVotes({ replica, before, row }: ReplicaChange): void {
    const { term, votedFor } = replica;
    if (term === before.term && votedFor === before.votedFor && replica.role === before.role)
      return;
    if (this.#termsWithLeader.has(term)) return;
    const voters = this.#replay.replicas.filter((one) => one.term === term);
    const candidates = voters
      .filter(({ role }) => role === 'candidate')
      .map(({ node }) => this.#model.names[node]!);
    if (candidates.length === 0) return;
    const tally = candidates.map((name, position) => {
      const votes = voters.filter((voter) => voter.votedFor === name).length;
      return `${name} has ${votes}${position > 0 ? '' : votes === 1 ? ' vote' : ' votes'}`;
    });
    const caption =
      this.#vocabulary === RAFT
        ? `${tally.length > 1 ? 'Split vote' : 'No leader'} in term ${term}: ${tally.join(', ')}`
        : `${candidates[0]!} fails to become leader with ballot ${term}`;
    this.#openElections.set(term, {
      kind: tally.length > 1 ? 'split-vote' : 'not-elected',
      row,
      caption,
      term,
    });
  }

  #trackRestart({ row, replica: { node }, before, discarded }: ReplicaChange): void {
    if (!before.isDown || this.#vocabulary !== RAFT) return;
    for (const [index, entry] of discarded) {
      const commit = this.commits.get(index);
      if (commit?.entry === entry) this.restartLosses.push({ commit, row, node });
    }
  }

  #trackLog(change: ReplicaChange): void {
    const { replica, before, discarded } = change;
    const vocabulary = this.#vocabulary;
    // A Paxos server restarts with an empty log, and reads its disk in a later event.
    if (before.isDown && vocabulary !== RAFT) return;
    const lastIndex = getLastIndex(replica);
    const entries = discarded.filter(([, entry]) => !isGap(entry));
    if (entries.length > 0) {
      const first = entries[0]![0];
      const range = formatRange(vocabulary, first, entries.at(-1)![0]);
      if (before.isDown) this.#add('discard', change, `restarts without ${range}`, first);
      else if (!entries.some(([index, entry]) => this.#trackReplaced(change, index, entry))) {
        const noun = entries.length > 1 ? 'entries' : 'entry';
        const rivalTerms = [entries[0]![1], findEntry(replica, first) ?? ''].map(getEntryTerm);
        this.#add('discard', change, `discards its ${noun} at ${range}`, first, rivalTerms);
      }
    } else if (discarded.length > 0 && replica.role === 'leader') {
      const index = discarded[0]![0];
      const command = getEntryCommand(findEntry(replica, index) ?? '');
      this.#add(
        'repair',
        change,
        `fills the gap at ${vocabulary.index} ${index}: ${command}`,
        index,
      );
    } else if (before.role === '' || lastIndex <= before.lastIndex) return;
    else if (replica.first > before.lastIndex + 1)
      this.#add(
        'repair',
        change,
        `installs a snapshot up to ${vocabulary.index} ${replica.first - 1}`,
      );
    else if (
      before.role === 'leader' &&
      this.#isNotable('append', replica.term, replica.entries.at(-1)!)
    ) {
      const command = getEntryCommand(replica.entries.at(-1)!);
      this.#add(
        'append',
        change,
        `appends ${vocabulary.index} ${lastIndex}: ${command}`,
        lastIndex,
      );
    }
  }

  /** Returns whether the discarded entry was committed. A deposed leader may replace a copy. */
  #trackReplaced(change: ReplicaChange, index: number, entry: string): boolean {
    const commit = this.commits.get(index);
    if (commit?.entry !== entry || change.replica.term < commit.term) return false;
    this.#addReplacement(change, commit, `discards the ${this.#vocabulary.committed} entry`);
    return true;
  }

  #addReplacement(change: ReplicaChange, commit: Commit, text: string): void {
    const { row, replica } = change;
    const { index } = commit;
    this.#add('loss', change, `${text} at ${this.#vocabulary.index} ${index}`, index);
    const rival = findEntry(replica, index);
    this.loss ??= { commit, row, node: replica.node, kind: 'replaced', rival };
  }

  #trackCommit(change: ReplicaChange): void {
    const { replica, before, row } = change;
    const { node, term } = replica;
    let latest: Commit | undefined;
    for (let index = Math.max(before.commit + 1, replica.first); index <= replica.commit; index++) {
      const entry = findEntry(replica, index);
      const known = this.commits.get(index);
      if (entry === undefined || known?.entry === entry) continue;
      if (known !== undefined) {
        this.#addReplacement(change, known, `${this.#vocabulary.commits} a different entry`);
        continue;
      }
      // A removed server may never learn of its removal, so its role does not show it.
      if (getEntryCommand(entry) === 'membership') this.#mayHaveNonVoters = true;
      const copies = this.#replay.replicas.filter((one) => findEntry(one, index) === entry).length;
      latest = { index, entry, row, node, term, copies };
      this.commits.set(index, latest);
      this.#lastIndexCommitted = Math.max(this.#lastIndexCommitted, index);
    }
    if (latest === undefined) return;
    const kind = getEntryTerm(latest.entry) < term ? 'old-commit' : 'commit';
    if (this.#isNotable(kind, term, latest.entry)) this.moments.push(this.describeCommit(latest));
  }

  describeCommit({ index, entry, row, node, term, copies }: Commit): Moment {
    const vocabulary = this.#vocabulary;
    const isOld = getEntryTerm(entry) < term;
    const detail = isOld
      ? `from ${vocabulary.term} ${getEntryTerm(entry)}`
      : `(${getEntryCommand(entry)})`;
    const caption = `${this.#model.names[node]!} ${vocabulary.commits} ${vocabulary.index} ${index} ${detail} on ${this.formatCopies(copies)}`;
    return { kind: isOld ? 'old-commit' : 'commit', row, caption, term, index };
  }

  /** Omits the total if it may include non-voters: a majority could then look like a minority. */
  formatCopies(copies: number): string {
    return this.#mayHaveNonVoters
      ? formatCount(copies, 'server')
      : `${copies} of ${this.serverCount} servers`;
  }
}

export function isScripted({ data }: RunModel): boolean {
  return data.head.operations.length <= MAX_SCRIPTED_OPERATIONS;
}

/** States whether the logs agree at the end of a run. */
function describeEnd(replicas: readonly Replica[], names: readonly string[]): string {
  if (replicas.length < 2) return 'End';
  const longest = replicas.reduce((a, b) => (getLastIndex(b) > getLastIndex(a) ? b : a));
  if (getLastIndex(longest) === 0) return 'End: all logs are empty';
  if (replicas.some((replica) => !isPrefix(replica, longest))) return 'End: the logs differ';
  const behind = replicas
    .filter((replica) => getLastIndex(replica) < getLastIndex(longest))
    .map(({ node }) => names[node]!);
  if (behind.length === 0) return `End: all ${replicas.length} logs are identical`;
  const subject = behind.length > MAX_NAMES ? `${behind.length} servers` : behind.join(', ');
  return `End: ${subject} ${behind.length === 1 ? 'is' : 'are'} behind`;
}

function isPrefix(replica: Replica, longest: Replica): boolean {
  const first = Math.max(replica.first, longest.first);
  for (let index = first; index <= getLastIndex(replica); index += 1)
    if (findEntry(replica, index) !== findEntry(longest, index)) return false;
  return true;
}
