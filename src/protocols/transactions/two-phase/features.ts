import type { NodeId } from '../../../sim/index.ts';
import { FeatureUse } from '../common/feature-use.ts';
import { decodeId } from '../common/watermarks.ts';
import type { CommitConfig } from './config.ts';
import type { Ghost } from './ghost.ts';

/** The name and the `minRuns` of each goal. */
export const GOALS = {
  doubt: ['transaction in doubt', 60],
  onePhase: ['one-phase commit', 10],
  readOnly: ['read-only vote', 10],
  lastResource: ['commit by a last resource', 10],
  inquiry: ['answered inquiry', 40],
  peer: ['decision from a peer', 40],
  scan: ['branch recovered by a scan', 60],
  group: ['group commit', 8],
  heuristic: ['heuristic decision', 20],
  coordinators: ['second coordinator', 10],
  checkpoint: ['checkpoint', 10],
} as const;

/** A longer wait for the decision means that the branch has missed it, whatever the timeouts are. */
const MAX_USUAL_DOUBT_US = 200_000;

/** Derives the opportunities from the work and the waits, so that a dead feature still has them. */
export class CommitFeatures extends FeatureUse<keyof typeof GOALS> {
  /** The input that the coordinator is responding to right now. */
  answering: 'inquiry' | 'scan' | null = null;
  readonly #config: CommitConfig;
  readonly #coordinators = new Set<string>();
  readonly #preparedUs = new Map<string, number>();
  readonly #firstEndUs = new Map<string, number>();
  readonly #lastDecisions = new Map<NodeId, { readonly atUs: number; readonly forces: number }>();

  constructor(config: CommitConfig) {
    super();
    this.#config = config;
  }

  began(gid: string, request: string): void {
    this.requested(request);
    const { coordinators } = this.#config;
    if (coordinators === 1) return;
    if (this.clients.size > coordinators) this.offered.add('coordinators');
    if (this.#coordinators.add(decodeId(gid).source).size > 1) this.used.add('coordinators');
  }

  committed({ work }: Ghost): void {
    const { onePhase, lastResource, readOnlyVote } = this.#config;
    if (onePhase && work.length === 1) {
      this.offered.add('onePhase');
      return;
    }
    if (lastResource) this.offered.add('lastResource');
    if (readOnlyVote && work[0]?.changes.length === 0) this.offered.add('readOnly');
  }

  /** @param forces The number of fsyncs that the coordinator has requested so far. */
  decisionLogged(node: NodeId, forces: number, atUs: number): void {
    const last = this.#lastDecisions.get(node);
    this.#lastDecisions.set(node, { atUs, forces });
    if (last === undefined) return;
    if (atUs - last.atUs < this.#config.groupCommitUs) this.offered.add('group');
    if (last.forces === forces) this.used.add('group');
  }

  votedYes(node: NodeId, gid: string, nowUs: number): void {
    this.promised(nowUs);
    const key = `${node} ${gid}`;
    if (!this.#preparedUs.has(key)) this.#preparedUs.set(key, nowUs);
  }

  /** Call this when a decision is sent to a branch in doubt. */
  informed(isByPeer: boolean): void {
    const cause = isByPeer ? 'peer' : this.answering;
    if (cause !== null) this.used.add(cause);
  }

  resolved(node: NodeId, gid: string, nowUs: number): void {
    const key = `${node} ${gid}`;
    const doubtUs = nowUs - (this.#preparedUs.get(key) ?? nowUs);
    if (!this.#preparedUs.delete(key)) return;
    const { termination, inquiryTimeoutUs, recoveryPeriodUs, heuristic, heuristicTimeoutUs } =
      this.#config;
    if (doubtUs > Math.min(inquiryTimeoutUs, MAX_USUAL_DOUBT_US)) this.used.add('doubt');
    if (termination !== 'wait' && doubtUs > 2 * inquiryTimeoutUs) this.offered.add('inquiry');
    if (recoveryPeriodUs > 0 && doubtUs > recoveryPeriodUs) this.offered.add('scan');
    if (heuristic !== 'none' && doubtUs > heuristicTimeoutUs) this.offered.add('heuristic');
    if (termination !== 'cooperative') return;
    const peerEndUs = this.#firstEndUs.get(gid);
    if (peerEndUs === undefined) this.#firstEndUs.set(gid, nowUs);
    else if (nowUs - peerEndUs > inquiryTimeoutUs) this.offered.add('peer');
  }
}
