import type { RunModel } from '../../model/run-model.ts';
import { t } from '../../texts/translate.ts';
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
import {
  formatCommand,
  formatRange,
  formatTerm,
  PAXOS,
  RAFT,
  type Vocabulary,
} from './vocabulary.ts';

const MAX_NAMES = 3;

/** Each write of a run with more operations is routine, so only the first of a term is a moment. */
const MAX_SCRIPTED_OPERATIONS = 16;

/** The first time that any server considered an index committed. */
interface Commit {
  readonly index: number;
  readonly entry: string;
  readonly row: number;
  readonly node: number;
  readonly term: number;
  readonly copies: number;
}

/** A committed entry that a later leader lacks, or that another entry has replaced. */
interface Loss {
  readonly commit: Commit;
  readonly row: number;
  readonly node: number;
  /** The entry that the server has in its place. */
  readonly rival: string | undefined;
}

/** Finds the elections, commits, truncations and crashes of a run in one pass over its states. */
export class LogHistory {
  readonly moments: Moment[] = [];
  readonly commits = new Map<number, Commit>();
  /** The first loss, at the index of the subject if there is one. */
  loss: Loss | null = null;
  /** Whether the servers start with different logs. */
  startsDiverged = false;
  readonly #model: RunModel;
  readonly #vocabulary: Vocabulary;
  readonly #subjectIndex: number | undefined;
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

  constructor(model: RunModel, vocabulary: Vocabulary, subjectIndex?: number) {
    this.#subjectIndex = subjectIndex;
    this.#model = model;
    this.#vocabulary = vocabulary;
    this.#replay = new ReplicaReplay(model);
    this.#replay.advanceTo(model.count, (change) => {
      this.#trackRole(change);
      this.#trackVotes(change);
      this.#trackLog(change);
      this.#trackCommit(change);
    });
    for (const moment of this.#openElections.values()) this.moments.push(moment);
    const caption =
      this.#termsWithLeader.size === 0
        ? t('End: no leader was elected')
        : describeEnd(this.#replay.replicas, model.names);
    this.moments.push({ kind: 'end', row: model.count - 1, caption });
  }

  #add(
    kind: MomentKind,
    { row, replica }: ReplicaChange,
    caption: string,
    index?: number,
    rivalTerms?: readonly number[],
  ): void {
    this.moments.push({ kind, row, caption, term: replica.term, index, rivalTerms });
  }

  /** Returns the placeholders of a caption about a server and a range of its log. */
  #format(
    { node, term }: Pick<Replica, 'node' | 'term'>,
    first = 0,
    last = first,
  ): Record<'name' | 'term' | 'index', string> {
    return {
      name: this.#model.names[node]!,
      term: formatTerm(this.#vocabulary, term),
      index: formatRange(this.#vocabulary, first, last),
    };
  }

  #addLoss(change: ReplicaChange, commit: Commit, caption: string): void {
    const { row, replica } = change;
    const { index } = commit;
    this.#add('loss', change, caption, index);
    if (index === (this.#subjectIndex ?? index))
      this.loss ??= { commit, row, node: replica.node, rival: findEntry(replica, index) };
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
    const values = this.#format(replica);
    if (replica.role === 'learner' || replica.role === 'non-member') this.#mayHaveNonVoters = true;
    if (before.role === '') {
      const log = replica.entries.join();
      this.startsDiverged ||= this.#replay.replicas.some(({ entries }) => entries.join() !== log);
      // Each server's start replaces the moment, so that it shows all of them.
      if (this.moments[0]?.kind === 'start' && this.#model.timeUs(row) === 0) this.moments.shift();
      if (this.moments.length === 0)
        this.moments.push({ kind: 'start', row, caption: t('The logs at the start') });
    } else if (replica.role === before.role && replica.term === before.term) return;
    else if (replica.role === 'leader') this.#trackElection(change);
    else if (replica.isDown) this.#trackCrash(change);
    else if (replica.role === 'candidate')
      this.#add('campaign', change, t('{name} starts an election for {term}', values));
    else if (before.role === 'leader')
      this.#add(
        replica.term === before.term ? 'role' : 'step-down',
        change,
        t('{name} steps down in {term}', values),
      );
    else if (replica.role === before.role || before.isDown) return;
    else if (replica.role === 'non-member')
      this.#add('role', change, t('{name} leaves the cluster', values));
    else if (replica.role === 'learner')
      this.#add('role', change, t('{name} joins as a learner', values));
    else if (before.role === 'learner' || before.role === 'non-member')
      this.#add('role', change, t('{name} becomes a voter', values));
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
    const alone =
      leader === undefined
        ? t('{name} crashes', { name: names })
        : t('{name} crashes as leader of {term}', this.#format(leader));
    this.moments.push({
      kind: leader === undefined ? 'crash' : 'leader-crash',
      row,
      caption: this.#crashed.length > 1 ? t('{names} crash', { names }) : alone,
      term: (leader ?? replica).term,
    });
  }

  #trackElection(change: ReplicaChange): void {
    const { replica } = change;
    // A Paxos leader learns the chosen values after its election.
    const commit = this.#vocabulary === PAXOS ? undefined : this.#findMissingCommit(replica);
    const values = this.#format(replica, commit?.index);
    if (commit !== undefined)
      this.#addLoss(
        change,
        commit,
        t('{name} is elected for {term} without committed {index}', values),
      );
    else if (this.#termsWithLeader.has(replica.term))
      this.#add('elected', change, t('{name} is also elected for {term}', values));
    else this.#add('elected', change, t('{name} is elected for {term}', values));
    this.#termsWithLeader.add(replica.term);
    this.#openElections.delete(replica.term);
  }

  /** Returns an entry of an earlier term that a leader lacks: the subject, or else the first. */
  #findMissingCommit(leader: Replica): Commit | undefined {
    let missing: Commit | undefined;
    for (let index = this.#lastIndexCommitted; index >= leader.first; index -= 1) {
      const commit = this.commits.get(index);
      if (commit === undefined || commit.term >= leader.term) continue;
      if (findEntry(leader, index) === commit.entry) break;
      if (index === this.#subjectIndex) return commit;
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
    const tally = candidates.map((name) => {
      const count = voters.filter((voter) => voter.votedFor === name).length;
      return count === 1
        ? t('{name} has 1 vote', { name })
        : t('{name} has {count} votes', { name, count });
    });
    const values = { term, name: candidates[0]!, tally: tally.join(', ') };
    const votes =
      tally.length > 1
        ? t('Split vote in term {term}: {tally}', values)
        : t('No leader in term {term}: {tally}', values);
    const caption =
      this.#vocabulary === RAFT
        ? votes
        : t('{name} fails to become leader with ballot {term}', values);
    this.#openElections.set(term, {
      kind: tally.length > 1 ? 'split-vote' : 'not-elected',
      row,
      caption,
      term,
    });
  }

  #trackLog(change: ReplicaChange): void {
    const { replica, before, discarded } = change;
    // A Paxos server restarts with an empty log, and reads its disk in a later event.
    if (before.isDown && this.#vocabulary === PAXOS) return;
    const lastIndex = getLastIndex(replica);
    const entries = discarded.filter(([, entry]) => !isGap(entry));
    const formatEntry = (index: number): Record<string, string> => ({
      ...this.#format(replica, index),
      command: formatCommand(findEntry(replica, index) ?? ''),
    });
    if (entries.length > 0) this.#trackDiscarded(change, entries);
    else if (discarded.length > 0 && replica.role === 'leader') {
      const [index] = discarded[0]!;
      this.#add(
        'repair',
        change,
        t('{name} fills the gap at {index}: {command}', formatEntry(index)),
        index,
      );
    } else if (before.role === '' || lastIndex <= before.lastIndex) return;
    else if (replica.first > before.lastIndex + 1)
      this.#add(
        'repair',
        change,
        t('{name} installs a snapshot up to {index}', this.#format(replica, replica.first - 1)),
      );
    else if (
      before.role === 'leader' &&
      this.#isNotable('append', replica.term, replica.entries.at(-1)!)
    )
      this.#add(
        'append',
        change,
        t('{name} appends {index}: {command}', formatEntry(lastIndex)),
        lastIndex,
      );
  }

  #trackDiscarded(change: ReplicaChange, entries: ReplicaChange['discarded']): void {
    const { replica, before } = change;
    const [first, firstEntry] = entries[0]!;
    const values = this.#format(replica, first, entries.at(-1)![0]);
    const lost = entries.flatMap(([index, entry]) => {
      const commit = this.commits.get(index);
      // A deposed leader may replace a copy of a committed entry.
      return commit?.entry === entry && commit.term <= replica.term ? [commit] : [];
    });
    const commit = lost.find(({ index }) => index === this.#subjectIndex) ?? lost[0];
    const rivalTerms = [firstEntry, findEntry(replica, first) ?? ''].map(getEntryTerm);
    if (before.isDown)
      this.#add('discard', change, t('{name} restarts without {index}', values), first);
    else if (commit === undefined)
      this.#add(
        'discard',
        change,
        t('{name} discards {index} of its log', values),
        first,
        rivalTerms,
      );
    else
      this.#addLoss(
        change,
        commit,
        t('{name} discards the committed entry at {index}', this.#format(replica, commit.index)),
      );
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
        this.#addLoss(
          change,
          known,
          t('{name} commits a different entry at {index}', this.#format(replica, index)),
        );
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
    let last = index;
    while (this.commits.get(last + 1)?.row === row) last += 1;
    // The copies of an earlier entry are not the reason for its commit (Raft §5.4.2).
    if (last > index && this.#vocabulary === RAFT) {
      const moment = this.describeCommit(this.commits.get(last)!);
      const values = { commit: moment.caption, index: formatRange(RAFT, index) };
      return { ...moment, index, caption: t('{commit}; this also commits {index}', values) };
    }
    const isOld = getEntryTerm(entry) < term;
    const origin = this.#format({ node, term: getEntryTerm(entry) }, index);
    const detail = isOld ? t('from {term}', origin) : formatCommand(entry);
    const values = { ...origin, detail, servers: this.#formatCopies(copies) };
    const caption =
      this.#vocabulary === RAFT
        ? t('{name} commits {index} ({detail}), stored on {servers}', values)
        : t('{name} decides {index} ({detail}), stored on {servers}', values);
    return { kind: isOld ? 'old-commit' : 'commit', row, caption, term, index };
  }

  /** Omits the total if it may include non-voters: a majority could then look like a minority. */
  #formatCopies(count: number): string {
    if (!this.#mayHaveNonVoters)
      return t('{count} of {total} servers', { count, total: this.#replay.replicas.length });
    return count === 1 ? t('1 server') : t('{count} servers', { count });
  }
}

export function isScripted({ data }: RunModel): boolean {
  return data.head.operations.length <= MAX_SCRIPTED_OPERATIONS;
}

/** States whether the logs agree at the end of a run. */
function describeEnd(replicas: readonly Replica[], names: readonly string[]): string {
  if (replicas.length < 2) return t('End');
  const longest = replicas.reduce((a, b) => (getLastIndex(b) > getLastIndex(a) ? b : a));
  if (getLastIndex(longest) === 0) return t('End: all logs are empty');
  if (replicas.some((replica) => !isPrefix(replica, longest))) return t('End: the logs differ');
  const behind = replicas
    .filter((replica) => getLastIndex(replica) < getLastIndex(longest))
    .map(({ node }) => names[node]!);
  if (behind.length === 0)
    return t('End: all {count} logs are identical', { count: replicas.length });
  const subject =
    behind.length > MAX_NAMES ? t('{count} servers', { count: behind.length }) : behind.join(', ');
  return behind.length === 1
    ? t('End: {names} is behind', { names: subject })
    : t('End: {names} are behind', { names: subject });
}

function isPrefix(replica: Replica, longest: Replica): boolean {
  const first = Math.max(replica.first, longest.first);
  for (let index = first; index <= getLastIndex(replica); index += 1)
    if (findEntry(replica, index) !== findEntry(longest, index)) return false;
  return true;
}
