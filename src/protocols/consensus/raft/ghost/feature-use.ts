import type { NodeId } from '../../../../sim/index.ts';
import type { ApplyResult, Command } from '../../key-value/index.ts';
import type { CoverageGoal } from '../../../kit/protocol.ts';
import type { RaftConfig } from '../config.ts';
import type { Entry } from '../entry.ts';
import { voterDistance, type Membership } from '../membership.ts';
import type { AppendEntries, RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { RaftMonitor } from './monitor.ts';

/** The goals, each with the number of opportunities in which correct code is sure to reach it. */
const MIN_RUNS = {
  'leader change': 20,
  'granted pre-vote': 20,
  'step-down without a quorum': 40,
  'ignored vote request': 60,
  'lease read': 20,
  'follower read': 20,
  'forwarded request': 30,
  'entry on a learner': 20,
  'batch of entries': 30,
  'pipelined entry': 30,
  'concurrent fsync': 20,
  'expired session': 20,
  'log compaction': 20,
  'installed snapshot': 30,
  'leadership transfer': 30,
  'change of voters': 30,
  'joint consensus': 30,
};
type Goal = keyof typeof MIN_RUNS;

export const goals: readonly CoverageGoal<RaftMonitor>[] = (Object.keys(MIN_RUNS) as Goal[]).map(
  (name) => ({
    name,
    minRuns: MIN_RUNS[name],
    isReached: ({ features }) => features.reached.has(name),
    appliesTo: ({ features }) => features.possible.has(name),
  }),
);

/** With fewer reads or entries, a run may well not need a feature. */
const MIN_USES = 10;
/** The operator gets this many of its intervals under one leader. */
const OPERATOR_INTERVALS = 2;

interface Leadership {
  readonly sinceUs: number;
  /** The time of its first request since any server last replied to it. */
  unansweredSinceUs: number | null;
  appendedUs: number;
}

/** Records which features took effect in a run, and which had the opportunity. */
export class FeatureUse {
  readonly reached = new Set<Goal>();
  readonly possible = new Set<Goal>();
  /** The number of elections that the target of a transfer won. */
  transfers = 0;
  /** The latest membership that any server has applied. */
  membership: Membership;
  readonly #config: RaftConfig;
  readonly #nowUs: () => number;
  readonly #leaderships: (Leadership | undefined)[] = [];
  /** For each server, the last term for which a transfer made it campaign. */
  readonly #invitedTerms: number[] = [];
  /** The log time at which each session was last used. */
  readonly #sessionsUs = new Map<number, number>();
  #leader: RaftView | null = null;
  #appliedIndex = 0;
  #reads = 0;

  constructor(config: RaftConfig, initial: Membership, nowUs: () => number) {
    this.#config = config;
    this.membership = initial;
    this.#nowUs = nowUs;
  }

  #note(goal: Goal, isPossible: boolean, isReached = false): void {
    if (isPossible) this.possible.add(goal);
    if (isReached) this.reached.add(goal);
  }

  becameLeader(node: RaftView): void {
    const hasRivals = node.membership.voters.length > 1;
    if (this.#leader !== null) this.#note('leader change', hasRivals, this.#leader.id !== node.id);
    this.#note('granted pre-vote', this.#config.preVote && hasRivals);
    this.#leader = node;
    this.#leaderships[node.id] = {
      sinceUs: this.#nowUs(),
      unansweredSinceUs: null,
      appendedUs: -Infinity,
    };
    if (this.#invitedTerms[node.id] !== node.currentTerm) return;
    this.transfers += 1;
    this.reached.add('leadership transfer');
  }

  sending(node: RaftView, to: NodeId, message: RaftMessage): void {
    const { type } = message;
    if (type === 'AppendEntries') this.#appendSent(node, to, message);
    else if (type === 'AppendEntriesReply' || type === 'InstallSnapshotReply') {
      const leadership = this.#leaderships[to];
      if (leadership !== undefined) leadership.unansweredSinceUs = null;
    } else if (type === 'InstallSnapshot') this.possible.add('installed snapshot');
    else if (type === 'RequestPreVoteReply')
      this.#note('granted pre-vote', false, message.voteGranted);
    else if (type === 'ForwardReply')
      this.#note('forwarded request', false, message.reply.status === 'ok');
    else if (type === 'RequestVote') {
      if (message.leadershipTransfer) this.#invitedTerms[node.id] = message.term;
      else
        this.#note(
          'ignored vote request',
          this.#config.stickyLeader && !this.#config.preVote && this.#leader?.role === 'leader',
        );
    }
  }

  #appendSent(node: RaftView, to: NodeId, { entries, prevLogIndex }: AppendEntries): void {
    const { batchUs, checkQuorum, electionTimeoutMinUs } = this.#config;
    const progress = node.progress[to];
    if (entries.length > 0 && progress?.mode === 'replicate') {
      const isPipelined = prevLogIndex > progress.matchIndex;
      this.#note('pipelined entry', false, isPipelined);
      this.#note(
        'batch of entries',
        false,
        batchUs > 0 && entries.length > 1 && prevLogIndex >= node.commitIndex,
      );
    }
    const leadership = this.#leaderships[node.id];
    if (leadership === undefined) return;
    const nowUs = this.#nowUs();
    const silenceUs = nowUs - (leadership.unansweredSinceUs ??= nowUs);
    this.#note(
      'step-down without a quorum',
      checkQuorum && node.membership.voters.length > 1 && silenceUs > electionTimeoutMinUs,
    );
    this.#noteOperatorChances(node, (nowUs - leadership.sinceUs) / OPERATOR_INTERVALS);
  }

  #noteOperatorChances({ membership: { voters } }: RaftView, intervalUs: number): void {
    const { transferEveryUs, reconfigureEveryUs, membershipChange } = this.#config;
    this.#note(
      'leadership transfer',
      transferEveryUs > 0 && intervalUs > transferEveryUs && voters.length > 1,
    );
    if (reconfigureEveryUs === 0 || intervalUs < reconfigureEveryUs || voters.length < 3) return;
    this.possible.add('change of voters');
    this.#note('joint consensus', membershipChange === 'joint');
  }

  appended(node: RaftView, entry: Entry): void {
    const leadership = this.#leaderships[node.id];
    if (node.role !== 'leader' || leadership === undefined || entry.index < MIN_USES) return;
    const { batchUs, pipeline, entriesPerAppend, inflightEntries } = this.#config;
    const isInBatch = this.#nowUs() - leadership.appendedUs < batchUs;
    leadership.appendedUs = this.#nowUs();
    if (node.membership.voters.length < 2 || inflightEntries < 2) return;
    this.#note('batch of entries', isInBatch && entriesPerAppend > 1);
    this.#note('pipelined entry', pipeline && batchUs === 0 && entry.index > node.commitIndex + 1);
  }

  /** `syncs` counts the fsyncs that the server has in flight. */
  wrote(syncs: number): void {
    this.#note('concurrent fsync', this.#config.syncsInFlight > 1 && syncs > 0);
  }

  applied(node: RaftView, entry: Entry, result: ApplyResult): void {
    const { learners, voters } = node.membership;
    this.#note('entry on a learner', learners.length > 0, learners.includes(node.id));
    if (entry.index <= this.#appliedIndex) return;
    this.#appliedIndex = entry.index;
    const { snapshotEvery, sessionExpiryUs, requests } = this.#config;
    this.#note(
      'log compaction',
      snapshotEvery > 0 && entry.index > 2 * snapshotEvery,
      node.log.compactedIndex > 0,
    );
    this.#note(
      'forwarded request',
      requests === 'forward' && voters.length > 1 && entry.index > MIN_USES,
    );
    if (entry.membership !== null) {
      this.#note(
        'change of voters',
        false,
        voterDistance(this.membership.voters, entry.membership.voters) > 0,
      );
      this.#note('joint consensus', false, entry.membership.outgoing !== null);
      this.membership = entry.membership;
    }
    const session = sessionExpiryUs > 0 ? ((entry.command as Command | null)?.session ?? 0) : 0;
    if (session === 0) return;
    if (entry.timeUs - (this.#sessionsUs.get(session) ?? Infinity) > sessionExpiryUs)
      this.#note('expired session', true, result.status === 'sessionExpired');
    this.#sessionsUs.set(session, entry.timeUs);
  }

  readServed({ role, membership }: RaftView, isLeased: boolean): void {
    const { reads, followerReads } = this.#config;
    const isBusy = ++this.#reads >= MIN_USES && membership.voters.length > 1;
    this.#note('lease read', isBusy && reads === 'lease', isLeased);
    if (followerReads) this.#note('follower read', isBusy, role !== 'leader');
  }
}
