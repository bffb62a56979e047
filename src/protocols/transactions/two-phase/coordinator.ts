import type { Message, NodeId } from '../../../sim/index.ts';
import { addUnique, getOrCreate } from '../../../util/index.ts';
import { FIRST_GENERATION } from '../../kit/logged-node.ts';
import type { TableSize } from '../../kit/protocol.ts';
import { createWatermark, decodeId, type Watermark } from '../common/watermarks.ts';
import { Decisions } from './decisions.ts';
import {
  isCreatedBy,
  createTransactionId,
  type Begin,
  type Restarted,
  type ToCoordinator,
  type Vote,
  type Work,
  type WorkReply,
} from './messages.ts';
import { isDecided, getOutcome, Transaction } from './transaction.ts';
import { splitWork } from './work.ts';

/**
 * The transaction manager (Gray 1978; presumed abort and commit: Mohan, Lindsay & Obermarck 1986).
 * This class handles the work, the votes and the recovery scan, and `Decisions` handles the second
 * phase. Each rule is a separate method so that a planted bug can override it.
 */
export class Coordinator extends Decisions {
  /** The unknown branches of each resource manager, with the time when a scan first saw them. */
  readonly #unknownBranches = new Map<NodeId, Map<string, number>>();
  /** The latest known generation of each resource manager that has restarted. */
  readonly #generations = new Map<NodeId, number>();
  #sequence = 0;

  override listTables(clients: number): readonly TableSize[] {
    const size = [...this.#unknownBranches.values()].reduce((sum, seen) => sum + seen.size, 0);
    return [...super.listTables(clients), { name: 'suspected orphans', size, maxSize: 0 }];
  }

  protected override resume(): void {
    for (const transaction of this.transactions.values())
      if (transaction.state === 'onePhase') this.retry(transaction);
      else this.announce(transaction);
    if (this.config.recoveryPeriodUs > 0) this.#scan();
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToCoordinator;
    switch (message.type) {
      case 'Begin':
      case 'Resume':
        this.begin(from, message, replyTo);
        break;
      case 'WorkReply':
        this.#onWorkReply(from, message);
        break;
      case 'Restarted':
        this.#onRestarted(from, message);
        break;
      case 'Vote':
        this.voted(from, message);
        break;
      case 'Ack':
        this.acknowledged(from, message);
        break;
      case 'Inquiry':
        this.observer?.answering?.('inquiry');
        this.replyToInquiry(from, message.gid);
        this.observer?.answering?.(null);
        break;
      case 'RecoverReply':
        this.observer?.answering?.('scan');
        this.#onRecoverReply(from, message.gids);
        this.observer?.answering?.(null);
        break;
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    if (purpose === 'group') {
      this.forceGroup();
      return;
    }
    if (purpose === 'scan') {
      this.#scan();
      return;
    }
    const transaction = this.transactions.get(gid);
    if (transaction === undefined) return;
    if (purpose === 'work' && transaction.state === 'working')
      this.decide(transaction, 'abort', 'the work took too long');
    else if (purpose === 'vote' && transaction.state === 'voting') this.votesOverdue(transaction);
    else if (purpose === 'retry') this.retry(transaction);
  }

  /** Returns a transaction id that is unique across restarts. */
  protected newGid(): string {
    this.#sequence += 1;
    return createTransactionId(this.env.name, this.env.incarnation, this.#sequence);
  }

  /** Returns the transaction that has committed or is running this request, or null. */
  protected knownRequest(request: string): string | null {
    const gid = this.committed.get(request);
    if (gid !== undefined) return gid;
    for (const transaction of this.transactions.values())
      if (transaction.request === request) return transaction.gid;
    return null;
  }

  /** An abort is final for its request: the client may have reported the failure. */
  protected findAbort(request: string): { gid: string; reason: string } | undefined {
    return this.aborted.get(request);
  }

  /** A request for an earlier generation may have been aborted before the restart. */
  protected isStale({ generation }: Begin): boolean {
    return generation < this.generation;
  }

  /** A request that its client has finished may have run and been forgotten, so it must not start. */
  protected isFinished({ request }: Begin): boolean {
    return this.finishedRequests.covers(request);
  }

  /**
   * Tells the resource managers what they may forget: the transactions that have ended here, and the
   * finished requests of one client, or of all. They must still recognize a request whose retry is
   * at work.
   */
  protected listFinished(client?: string): Pick<Work, 'finished'> {
    const transactions = [...this.transactions.values()];
    const next = createTransactionId(this.env.name, this.env.incarnation, this.#sequence + 1);
    const finished: Watermark[] = [
      createWatermark(
        next,
        transactions.map(({ gid }) => decodeId(gid).number),
      ),
    ];
    const working = transactions
      .filter(({ state }) => state === 'working')
      .map(({ request }) => decodeId(request));
    for (const { source, before, open } of this.finishedRequests.list()) {
      if (client !== undefined && source !== client) continue;
      const retried = working.filter((id) => id.source === source && id.number < before);
      finished.push({ source, before, open: open.concat(retried.map(({ number }) => number)) });
    }
    return { finished };
  }

  protected begin(from: NodeId, message: Begin, replyTo: number): void {
    if (this.isFinished(message)) return;
    this.finishedRequests.learn(createWatermark(message.request, message.open));
    this.finishedRequests.prune(this.committed);
    this.finishedRequests.prune(this.aborted);
    const known = this.knownRequest(message.request);
    if (known !== null) {
      const running = this.transactions.get(known);
      const outcome = running === undefined ? 'commit' : getOutcome(running);
      if (running !== undefined && !isDecided(running)) running.callers.push({ from, replyTo });
      else this.replyToClient({ from, replyTo }, known, outcome, '', {});
      return;
    }
    const abort = this.findAbort(message.request);
    if (abort !== undefined)
      this.replyToClient({ from, replyTo }, abort.gid, 'abort', abort.reason, {});
    else if (this.isStale(message))
      this.respond({ from, replyTo }, { type: 'Restarted', gid: '', generation: this.generation });
    else this.#start(from, message, replyTo);
  }

  #start(from: NodeId, message: Begin, replyTo: number): void {
    const { request } = message;
    const gid = this.newGid();
    const { participants, work } = splitWork(message, this.managers);
    const transaction = new Transaction(gid, request, participants, this.config.decisionRetryUs);
    transaction.callers = [{ from, replyTo }];
    this.transactions.set(gid, transaction);
    this.observer?.began(gid, request, work);
    const finished = this.listFinished(decodeId(request).source);
    for (const share of work) {
      transaction.work.set(share.node, share);
      this.#sendWork(transaction, share.node, finished);
    }
    this.env.setTimer(`work:${gid}`, this.config.txTimeoutUs);
  }

  #sendWork(
    { gid, request, work, generations }: Transaction,
    to: NodeId,
    finished: Pick<Work, 'finished'> = {},
  ): void {
    const { changes, reads } = work.get(to)!;
    const generation = this.#getGeneration(to);
    generations.set(to, generation);
    this.transmit(to, { type: 'Work', gid, request, generation, changes, reads, ...finished });
  }

  #getGeneration(manager: NodeId): number {
    return this.#generations.get(manager) ?? FIRST_GENERATION;
  }

  /** Work that was done before the restart has lost its locks. It is not repeated, and votes no. */
  #onRestarted(from: NodeId, { gid, generation }: Restarted): void {
    this.#generations.set(from, Math.max(generation, this.#getGeneration(from)));
    const transaction = this.transactions.get(gid);
    if (transaction?.state !== 'working' || transaction.worked.includes(from)) return;
    if ((transaction.generations.get(from) ?? Infinity) < generation)
      this.#sendWork(transaction, from);
  }

  #onWorkReply(from: NodeId, { gid, generation, status, code, amounts }: WorkReply): void {
    const transaction = this.transactions.get(gid);
    if (transaction === undefined || isDecided(transaction)) {
      this.workedLate(from, gid);
      return;
    }
    if (transaction.state !== 'working' || !transaction.participants.includes(from)) return;
    // The work was sent again after a restart, so this reply is for a branch that no longer exists.
    if (generation < transaction.generations.get(from)!) return;
    if (status === 'done') {
      this.replyToClients(transaction, 'commit', '');
      this.transactions.delete(gid);
      return;
    }
    if (status === 'pending') {
      // The earlier attempt may still commit, so the client must not be told that the request
      // aborted.
      transaction.callers.length = 0;
      transaction.endsRequest = false;
      this.decide(transaction, 'abort', 'an earlier attempt is in doubt');
      return;
    }
    if (status === 'failed') {
      this.decide(
        transaction,
        'abort',
        `${this.env.nameOf(from)} failed to execute its branch (XA ${code})`,
      );
      return;
    }
    Object.assign(transaction.amounts, amounts);
    addUnique(transaction.worked, from);
    this.observer?.workAccepted?.(from, gid);
    if (transaction.worked.length < transaction.participants.length) return;
    if (this.canUseOnePhase(transaction)) this.#onePhase(transaction);
    else this.collect(transaction);
  }

  /** Work that completes after the decision is not part of the transaction. */
  protected workedLate(from: NodeId, gid: string): void {
    this.env.log(() => `${this.env.nameOf(from)} worked for ${gid} too late`);
  }

  /** With a single branch, its resource manager can decide alone. */
  protected canUseOnePhase(transaction: Transaction): boolean {
    return this.config.onePhase && transaction.participants.length === 1;
  }

  #onePhase(transaction: Transaction): void {
    transaction.state = 'onePhase';
    transaction.unacked = transaction.participants.slice();
    this.retry(transaction);
  }

  /**
   * Presumed commit must log the participants before it sends Prepare, to find them after a crash
   * (R* §3.2).
   */
  protected collect(transaction: Transaction): void {
    if (!this.collectFirst()) {
      this.requestVotes(transaction);
      return;
    }
    const { gid, participants } = transaction;
    transaction.state = 'collecting';
    this.log.append({ kind: 'collecting', gid, participants });
    this.log.force(() => {
      this.requestVotes(transaction);
    });
  }

  protected collectFirst(): boolean {
    return this.config.presume === 'commit';
  }

  protected requestVotes(transaction: Transaction): void {
    const { gid, participants } = transaction;
    transaction.state = 'voting';
    transaction.votesRequested = true;
    this.env.mark('voting', { gid });
    for (let i = 0; i < this.#countVoters(transaction); i += 1)
      this.transmit(participants[i]!, { type: 'Prepare', gid, peers: participants });
    this.env.setTimer(`vote:${gid}`, this.config.voteTimeoutUs);
  }

  protected voted(from: NodeId, { gid, vote }: Vote): void {
    const transaction = this.transactions.get(gid);
    // Ignore late votes, whose senders will inquire if they miss the decision, and votes from
    // non-participants.
    if (transaction?.state !== 'voting' || transaction.votes.has(from)) return;
    if (!transaction.participants.includes(from)) return;
    transaction.votes.set(from, vote);
    this.countVotes(transaction);
  }

  protected countVotes(transaction: Transaction): void {
    if (transaction.countVotes('no') > 0)
      this.decide(transaction, 'abort', 'a participant voted no');
    else if (transaction.votes.size === this.#countVoters(transaction)) this.allVoted(transaction);
  }

  /** Returns the number of participants that vote, which excludes a last resource. */
  #countVoters({ participants }: Transaction): number {
    return participants.length - (this.config.lastResource ? 1 : 0);
  }

  protected allVoted(transaction: Transaction): void {
    if (this.config.lastResource) this.#letLastDecide(transaction);
    else this.decide(transaction, 'commit', '');
  }

  /**
   * Last resource commit: that resource's commit is the decision, so its identity is logged first
   * for recovery.
   */
  #letLastDecide(transaction: Transaction): void {
    const { gid, participants, request } = transaction;
    transaction.state = 'onePhase';
    transaction.unacked = participants.slice(-1);
    transaction.isDelegated = true;
    this.log.append({ kind: 'lastResource', gid, participants, request });
    this.beforeLastResource(() => {
      this.retry(transaction);
    });
  }

  protected beforeLastResource(then: () => void): void {
    this.log.force(then);
  }

  /** A missing vote counts as no. */
  protected votesOverdue(transaction: Transaction): void {
    this.decide(transaction, 'abort', 'votes are missing');
  }

  #scan(): void {
    const finished = this.listFinished();
    for (const node of this.managers) this.transmit(node, { type: 'Recover', ...finished });
    this.env.setTimer('scan', this.config.recoveryPeriodUs);
  }

  #onRecoverReply(from: NodeId, gids: readonly string[]): void {
    const unknown = getOrCreate(this.#unknownBranches, from, () => new Map<string, number>());
    for (const gid of unknown.keys()) if (!gids.includes(gid)) unknown.delete(gid);
    for (const gid of gids) this.#onRecoveredBranch(from, gid, unknown);
  }

  #onRecoveredBranch(from: NodeId, gid: string, unknown: Map<string, number>): void {
    if (!this.isStartedHere(gid)) return;
    if (!this.isOrphan(gid)) {
      this.replyToInquiry(from, gid);
      return;
    }
    const seenUs = unknown.get(gid);
    if (seenUs === undefined) unknown.set(gid, this.env.monotonicUs());
    if (seenUs === undefined || this.env.monotonicUs() - seenUs < this.config.orphanSafetyUs)
      return;
    unknown.delete(gid);
    this.adopt(from, gid);
  }

  /** The recovery scan touches only branches that this coordinator started. */
  protected isStartedHere(gid: string): boolean {
    return isCreatedBy(this.env.name, gid);
  }

  protected isOrphan(gid: string): boolean {
    return !this.transactions.has(gid);
  }

  /** An orphaned branch gets the presumed outcome. */
  protected adopt(from: NodeId, gid: string): void {
    this.sendPresumedOutcome(from, gid);
  }
}
