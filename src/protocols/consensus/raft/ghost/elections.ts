import { aboutElection } from '../../../kit/violation-subject.ts';
import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import type { RaftLog } from '../log.ts';
import { describeLead } from '../log-lead.ts';
import { isVoter, type Membership } from '../membership.ts';
import type { RaftMessage, RequestVote, RequestVoteReply } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { ViolationReporter } from './violation-reporter.ts';
import type { ShadowDisk } from './shadow-disk.ts';

/** Run-length encoding of a log's terms, which records a new leader's log in little space. */
class TermRuns {
  readonly lastIndex: number;
  readonly #compactedIndex: number;
  /** First index and term of each run, in ascending order. */
  readonly #runs: { readonly from: number; readonly term: number }[] = [];

  [INNER_STATE](): unknown {
    return [this.#compactedIndex, this.#runs];
  }

  constructor(log: RaftLog) {
    this.lastIndex = log.lastIndex;
    this.#compactedIndex = log.compactedIndex;
    let from = log.compactedIndex + 1;
    while (from <= log.lastIndex) {
      const term = log.termAt(from)!;
      this.#runs.push({ from, term });
      from = log.firstIndexOfTerm(term + 1);
    }
  }

  /**
   * Returns true if the log had an entry of `term` at `index`, or had already compacted that index.
   */
  holds(index: number, term: number): boolean {
    if (index <= this.#compactedIndex) return true;
    if (index > this.lastIndex) return false;
    let found = -1;
    for (const run of this.#runs) if (run.from <= index) found = run.term;
    return found === term;
  }
}

export interface LeaderRecord {
  readonly term: number;
  readonly id: NodeId;
  readonly log: TermRuns;
}

/**
 * Returns true if more than half of `voters` pass the test. It is deliberately independent of the
 * counting in `Raft`.
 */
function majority(voters: readonly NodeId[], test: (id: NodeId) => boolean): boolean {
  let count = 0;
  for (let i = 0; i < voters.length; i += 1) if (test(voters[i]!)) count += 1;
  return count * 2 > voters.length;
}

/** Returns true if a majority of each active voter set passes the test. */
export function quorum(membership: Membership, test: (id: NodeId) => boolean): boolean {
  return (
    majority(membership.voters, test) &&
    (membership.outgoing === null || majority(membership.outgoing, test))
  );
}

/**
 * Returns true if a membership entry is uncommitted, so former voters may still be needed
 * (dissertation §4.2.2).
 */
function awaitsMembership({ log, commitIndex }: RaftView): boolean {
  for (let index = commitIndex + 1; index <= log.lastIndex; index += 1)
    if ((log.at(index)?.membership ?? null) !== null) return true;
  return false;
}

/**
 * Tracks votes and leaders by term, and checks Election Safety and the rules that it depends on.
 */
export class Elections {
  /** All leaders, in order of election. */
  readonly leaders: LeaderRecord[] = [];
  highestLeaderTerm = 0;
  readonly #reporter: ViolationReporter;
  readonly #disks: readonly ShadowDisk[];
  /** The leader of each term. */
  readonly #leaderByTerm: (NodeId | undefined)[] = [];
  /** For each server, the candidate that it voted for in each term. */
  readonly #votes: Map<number, NodeId>[] = [];
  /** Votes that a second vote in the same term has voided. Only the explanations use them. */
  readonly #voidedVotes: { voter: NodeId; term: number; candidate: NodeId }[] = [];

  /** The latest request of each candidate, and a vote for it from a log that was ahead. Likewise. */
  readonly #campaigns: ({ request: RequestVote; wrongVote?: Fact } | undefined)[] = [];

  [INNER_STATE](): unknown {
    return [this.#leaderByTerm, this.#votes];
  }

  constructor(reporter: ViolationReporter, disks: readonly ShadowDisk[]) {
    this.#reporter = reporter;
    this.#disks = disks;
  }

  /** Election Safety (Raft Figure 3): there is at most one leader per term. */
  becameLeader(node: RaftView): void {
    const term = node.currentTerm;
    const other = this.#leaderByTerm[term];
    if (other !== undefined && other !== node.id)
      this.#reporter.violated(
        'election-safety',
        [other, node.id],
        aboutElection(
          term,
          fact`${this.#reporter.name(other)} and ${this.#reporter.name(node.id)} both became leader of term ${term}.`,
        ),
        [
          this.#describeVotes(other, term, node.membership),
          this.#describeVotes(node.id, term, node.membership),
        ],
      );
    this.#checkQuorum(node);
    this.#leaderByTerm[term] = node.id;
    this.leaders.push({ term, id: node.id, log: new TermRuns(node.log) });
    this.highestLeaderTerm = Math.max(this.highestLeaderTerm, term);
  }

  #checkQuorum(node: RaftView): void {
    const term = node.currentTerm;
    if (quorum(node.membership, (id) => this.#votedFor(id, term, node.id))) return;
    const name = this.#reporter.name(node.id);
    this.#reporter.violated(
      'election-quorum',
      [node.id],
      aboutElection(
        term,
        quorum(node.membership, (id) => this.#everVotedFor(id, term, node.id))
          ? fact`${name} became leader of term ${term} with a majority that depends on a double vote.`
          : fact`${name} became leader of term ${term} without the votes of a majority.`,
      ),
      [this.#describeVotes(node.id, term, node.membership)],
    );
  }

  #votedFor(voter: NodeId, term: number, candidate: NodeId): boolean {
    if (this.#votes[voter]?.get(term) === candidate) return true;
    const disk = this.#disks[voter];
    return voter === candidate && disk?.term === term && disk.votedFor === candidate;
  }

  #everVotedFor(voter: NodeId, term: number, candidate: NodeId): boolean {
    return (
      this.#votedFor(voter, term, candidate) ||
      this.#voidedVotes.some(
        (vote) => vote.voter === voter && vote.term === term && vote.candidate === candidate,
      )
    );
  }

  #describeVotes(candidate: NodeId, term: number, membership: Membership): Fact {
    const all = [...membership.voters, ...(membership.outgoing ?? [])];
    const voters = [...new Set(all)].filter((id) => this.#everVotedFor(id, term, candidate));
    return fact`votes for ${this.#reporter.name(candidate)} in term ${term}: ${this.#reporter.names(voters)} of ${this.#reporter.names(membership.voters)}`;
  }

  /**
   * Checks an outgoing vote: there is one per term (Raft §5.2), and it is persisted first (Figure
   * 2).
   */
  voteSent(node: RaftView, to: NodeId, reply: RequestVoteReply): void {
    if (!reply.voteGranted) return;
    this.#recordVote(node.id, reply.term, to);
    const campaign = this.#campaigns[to];
    if (campaign?.request.term === reply.term && node.log.lastTerm < reply.term) {
      const lead = describeLead(node.log, campaign.request);
      if (lead !== null)
        campaign.wrongVote ??= fact`${this.#reporter.name(node.id)} voted for ${this.#reporter.name(to)}, although ${lead}.`;
    }
    const disk = this.#disks[node.id]!;
    if (disk.term > reply.term || (disk.term === reply.term && disk.votedFor === to)) return;
    this.#reporter.violated(
      'promise-after-durable',
      [node.id, to],
      aboutElection(
        reply.term,
        fact`${this.#reporter.name(node.id)} sent its vote for term ${reply.term} to ${this.#reporter.name(to)} before syncing it to disk.`,
      ),
      [
        fact`on disk: term ${disk.term}, vote for ${this.#reporter.name(disk.votedFor)}`,
        fact`after a power loss it could vote again in this term`,
      ],
    );
  }

  /** Describes a vote for this new leader that broke the election restriction (Raft §5.4.1). */
  findWrongVote({ id, currentTerm }: RaftView): Fact | undefined {
    const campaign = this.#campaigns[id];
    return campaign?.request.term === currentTerm ? campaign.wrongVote : undefined;
  }

  #recordVote(voter: NodeId, term: number, candidate: NodeId): void {
    const votes = (this.#votes[voter] ??= new Map<number, NodeId>());
    const before = votes.get(term);
    if (before !== undefined && before !== candidate) {
      this.#voidedVotes.push({ voter, term, candidate: before });
      this.#reporter.violated(
        'one-vote-a-term',
        [voter, before, candidate],
        aboutElection(
          term,
          fact`${this.#reporter.name(voter)} voted twice in term ${term}: for ${this.#reporter.name(before)}, then for ${this.#reporter.name(candidate)}.`,
        ),
        [fact`two candidates could now both win this term`],
      );
    }
    votes.set(term, candidate);
  }

  /** Checks that a candidate has persisted its vote for itself before it requests votes. */
  voteRequested(node: RaftView, request: RequestVote): void {
    if (this.#campaigns[node.id]?.request.term !== request.term)
      this.#campaigns[node.id] = { request };
    const votes = (this.#votes[node.id] ??= new Map<number, NodeId>());
    if (votes.get(request.term) !== node.id) this.#recordVote(node.id, request.term, node.id);
    const disk = this.#disks[node.id]!;
    if (disk.term < request.term || (disk.term === request.term && disk.votedFor !== node.id))
      this.#reporter.violated(
        'promise-after-durable',
        [node.id],
        aboutElection(
          request.term,
          fact`${this.#reporter.name(node.id)} requested votes in term ${request.term} before syncing its own vote to disk.`,
        ),
        [fact`on disk: term ${disk.term}, vote for ${this.#reporter.name(disk.votedFor)}`],
      );
    if (
      node.currentTerm === request.term &&
      !isVoter(node.membership, node.id) &&
      !awaitsMembership(node)
    )
      this.#reporter.violated(
        'roles-follow-membership',
        [node.id],
        aboutElection(
          request.term,
          fact`${this.#reporter.name(node.id)} campaigned in term ${request.term} without being a voter.`,
        ),
        [fact`voters in its membership: ${this.#reporter.names(node.membership.voters)}`],
      );
  }

  /** Checks that only the leader of a term sends leader messages for it. */
  leaderSent(node: RaftView, message: Extract<RaftMessage, { leaderId: NodeId }>): void {
    if (this.#leaderByTerm[message.term] === node.id) return;
    this.#reporter.violated(
      'election-safety',
      [node.id],
      aboutElection(
        message.term,
        fact`${this.#reporter.name(node.id)} sent ${message.type} for term ${message.term}, but it is not the leader of that term.`,
      ),
      [
        fact`leader of term ${message.term}: ${this.#reporter.name(this.#leaderByTerm[message.term] ?? null)}`,
      ],
    );
  }
}
