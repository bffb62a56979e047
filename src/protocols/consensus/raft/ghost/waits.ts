import { fact, type Fact } from '../../../../checker/index.ts';
import type { Message, NodeId } from '../../../../sim/index.ts';
import { NeedlessWaits } from '../../../kit/needless-waits.ts';
import type { MonitorContext } from '../../../kit/protocol.ts';
import type { RaftConfig } from '../config.ts';
import { isVoter } from '../membership.ts';
import type { AppendEntries, AppendEntriesReply, RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { Progress } from '../progress.ts';
import type { Cluster } from './cluster.ts';

type Check = (() => Fact | null) | null;

const carriesLog = (message: RaftMessage): boolean =>
  message.type === 'AppendEntries'
    ? message.entries.length > 0
    : message.type === 'InstallSnapshot';
const isRejection = (message: RaftMessage): boolean =>
  message.type === 'AppendEntriesReply' && !message.success;

/** Checks that Raft leaves nothing to the next heartbeat or timeout that it can do at once. */
export class RaftWaits extends NeedlessWaits<RaftMessage> {
  readonly #config: RaftConfig;
  readonly #cluster: Cluster;
  /** The server to which each redirected client must send its next request. */
  readonly #hints = new Map<NodeId, NodeId>();
  /** The target to which each leader has sent TimeoutNow in its current transfer. */
  readonly #handedOver: (NodeId | null)[] = [];

  constructor(
    context: Pick<MonitorContext, 'report' | 'nameOf'>,
    config: RaftConfig,
    cluster: Cluster,
  ) {
    super(context);
    this.#config = config;
    this.#cluster = cluster;
  }

  /** Called when a client accepts a reply that names another server as the leader. */
  redirected(client: NodeId, leader: NodeId): void {
    if (this.isActive) this.#hints.set(client, leader);
  }

  override interrupted(node: NodeId): void {
    super.interrupted(node);
    this.#hints.delete(node);
  }

  override onSend(from: NodeId, to: NodeId, sent: Message): void {
    super.onSend(from, to, sent);
    if (!this.isActive) return;
    const message = sent as RaftMessage;
    if (message.type === 'TimeoutNow') this.#handedOver[from] = to;
    else if (message.type === 'ClientRequest') {
      const hint = this.#hints.get(from);
      if (hint === undefined) return;
      this.#hints.delete(from);
      if (hint !== to)
        this.report(
          from,
          fact`${this.name(from)} sent a request to ${this.name(to)}, although it was redirected to ${this.name(hint)}.`,
        );
    } else if (message.type === 'ClientReply' && message.status === 'notLeader') {
      const leader = this.#cluster.running[from]?.leaderId ?? null;
      if (leader !== null && message.leader !== leader)
        this.report(
          from,
          fact`${this.name(from)} rejected a request without naming its leader, ${this.name(leader)}.`,
        );
    }
  }

  protected override expect(from: NodeId, to: NodeId, message: RaftMessage): Check {
    const node = this.#cluster.running[to];
    if (node === undefined || node.inert) return null;
    if (message.type === 'AppendEntries') return this.#expectAnswer(node, from, message);
    if (!('term' in message) || message.term !== node.currentTerm) return null;
    if (message.type === 'AppendEntriesReply') {
      const progress = node.progress[from];
      if (progress?.session !== message.session) return null;
      return message.success
        ? this.#expectAdvance(node, from, progress, message)
        : this.#expectBacktracking(node, from, progress, message);
    }
    // A batch must not delay the first message of a new leader.
    if (message.type === 'RequestVoteReply' && node.role === 'candidate')
      return () => this.#findIdleMember(node);
    if (message.type !== 'TimeoutNow' || node.role !== 'follower') return null;
    if (node.leaderId !== from || !isVoter(node.membership, to)) return null;
    return () =>
      node.currentTerm > message.term
        ? null
        : fact`${this.name(to)} received TimeoutNow from its leader, but did not start an election.`;
  }

  protected override findOpenStep(id: NodeId): Fact | null {
    const node = this.#cluster.running[id];
    if (node?.role !== 'leader') return null;
    const { transferTarget: target, reads } = node;
    if (target === null) this.#handedOver[id] = null;
    else if (
      this.#handedOver[id] !== target &&
      node.progress[target]?.matchIndex === node.log.lastIndex
    )
      return fact`${this.name(id)} has not sent TimeoutNow to ${this.name(target)}, which has its whole log.`;
    if (reads?.openRound === 0 && reads.size > 0 && reads.waitsForRound)
      return fact`${this.name(id)} lets a read wait for the next heartbeat.`;
    return this.#config.batchUs === 0 ? this.#findIdleMember(node) : null;
  }

  /** A follower adopts the leader's commit index, or says where the logs differ (Raft §5.3). */
  #expectAnswer(node: RaftView, leader: NodeId, request: AppendEntries): Check {
    const { id, log } = node;
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    if (term < node.currentTerm || prevLogIndex < log.compactedIndex) return null;
    const ownTerm = log.termAt(prevLogIndex);
    if (ownTerm === prevLogTerm) {
      const index = Math.min(leaderCommit, prevLogIndex + entries.length);
      if (index <= node.commitIndex) return null;
      return () =>
        node.commitIndex >= index
          ? null
          : fact`${this.name(id)} could commit index ${index}, but has not.`;
    }
    if (this.#config.backtracking === 'slow') return null;
    const index = ownTerm === undefined ? log.lastIndex + 1 : log.firstIndexOfTerm(ownTerm);
    return () => {
      // A rejection that waits for an fsync is not checked.
      const reply = this.findSent(leader, isRejection) as AppendEntriesReply | undefined;
      if (reply === undefined) return null;
      if (reply.conflictIndex === index && reply.conflictTerm === (ownTerm ?? 0)) return null;
      return fact`${this.name(id)} rejected index ${prevLogIndex} without the hint to go back to index ${index}.`;
    };
  }

  /** An acknowledgement ends a probe, makes room for more entries, and may allow a commit. */
  #expectAdvance(
    node: RaftView,
    peer: NodeId,
    progress: Progress,
    { matchIndex: index }: AppendEntriesReply,
  ): Check {
    if (index <= progress.matchIndex) return null;
    const { id, membership, commitIndex } = node;
    const endsProbe = progress.mode === 'probe' && progress.resends === 0;
    const wasPipelined = progress.mode === 'replicate';
    return () => {
      if (node.role !== 'leader' || node.membership !== membership) return null;
      if (endsProbe && progress.mode === 'probe')
        return fact`${this.name(id)} still probes the log of ${this.name(peer)}, which has accepted index ${index}.`;
      if (
        index > node.commitIndex &&
        node.log.termAt(index) === node.currentTerm &&
        // The size of a quorum is a matter for `liveness`, in the runs that heal only a quorum.
        node.progress.every((member) => member === undefined || member.matchIndex >= index)
      )
        return fact`${this.name(id)} could commit index ${index}, but has not.`;
      const mustAnnounce = node.announcesCommits === true && node.commitIndex > commitIndex;
      return (
        this.#describeIdle(node, peer, progress) ??
        (mustAnnounce ? this.#findUninformed(node, wasPipelined ? null : peer) : null)
      );
    };
  }

  #findUninformed({ id, progress, commitIndex }: RaftView, except: NodeId | null): Fact | null {
    const isNews = (message: RaftMessage): boolean =>
      message.type === 'AppendEntries' && message.leaderCommit === commitIndex;
    for (let peer = 0; peer < progress.length; peer += 1) {
      if (peer === id || peer === except || progress[peer]?.mode !== 'replicate') continue;
      if (this.findSent(peer, isNews) === undefined)
        return fact`${this.name(id)} committed index ${commitIndex} without telling ${this.name(peer)}.`;
    }
    return null;
  }

  /** A leader retries at once, and skips the indexes that the rejection rules out (Raft §5.3). */
  #expectBacktracking(
    { id, log }: RaftView,
    peer: NodeId,
    { mode, matchIndex, nextIndex }: Progress,
    { rejectedIndex, conflictIndex, conflictTerm }: AppendEntriesReply,
  ): Check {
    const isCurrent =
      mode === 'replicate'
        ? rejectedIndex > matchIndex
        : mode === 'probe' && rejectedIndex === nextIndex - 1;
    if (!isCurrent || matchIndex === log.lastIndex) return null;
    return () => {
      const retry = this.findSent(peer, carriesLog);
      if (retry === undefined)
        return fact`${this.name(id)} did not retry after ${this.name(peer)} rejected index ${rejectedIndex}.`;
      if (retry.type !== 'AppendEntries' || this.#config.backtracking === 'slow') return null;
      const { prevLogIndex: index, prevLogTerm } = retry;
      if (index < conflictIndex || index <= matchIndex || prevLogTerm === conflictTerm) return null;
      return fact`${this.name(id)} tried index ${index}, which the last rejection from ${this.name(peer)} rules out.`;
    };
  }

  #findIdleMember(node: RaftView): Fact | null {
    for (let peer = 0; peer < node.progress.length; peer += 1) {
      const progress = node.progress[peer];
      if (progress === undefined || peer === node.id) continue;
      const omission = this.#describeIdle(node, peer, progress);
      if (omission !== null) return omission;
    }
    return null;
  }

  /** Describes entries that a member lacks, and that flow control would let the leader send. */
  #describeIdle({ id, log }: RaftView, peer: NodeId, progress: Progress): Fact | null {
    const { mode, nextIndex, matchIndex, probing } = progress;
    if (nextIndex > log.lastIndex) return null;
    const maxInflight = this.#config.pipeline ? this.#config.inflightEntries : 1;
    if (mode === 'replicate' ? nextIndex - 1 - matchIndex >= maxInflight : probing) return null;
    return fact`${this.name(id)} could send index ${nextIndex} to ${this.name(peer)}, but waits for the next heartbeat.`;
  }
}
