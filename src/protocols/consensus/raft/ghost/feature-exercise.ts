import { fact, type Fact } from '../../../../util/index.ts';
import type { NodeId } from '../../../../sim/index.ts';
import type { InvariantViolation } from '../../../kit/protocol.ts';
import { createViolation } from '../../../kit/violations.ts';
import type { RaftConfig } from '../config.ts';
import { isMember } from '../membership.ts';
import type { RaftView } from '../observer.ts';
import type { OperatorPlan } from '../operator.ts';
import type { Raft } from '../raft.ts';
import type { Cluster } from './cluster.ts';
import type { FeatureUse } from './feature-use.ts';

/** A changed rule may take snapshots less often than `snapshotEvery`, so the log is filled up to this. */
const MAX_FILLER_ENTRIES = 1_024;
const FILLER_BATCH_ENTRIES = 32;

interface Step {
  readonly invariant: string;
  readonly failure: Fact;
  isDone(): boolean;
  /** Called repeatedly, until the step is done. */
  attempt(leader: Raft): void;
}

/** The most applied entries that the log of an idle server may hold. */
export function getMaxAppliedEntries({ snapshotEvery }: RaftConfig): number {
  return 2 * snapshotEvery;
}

export function countAppliedEntries({ lastApplied, log }: RaftView): number {
  return lastApplied - log.compactedIndex;
}

/** Has the operator use each enabled feature on a healed cluster, and requires that it works. */
export class FeatureExercise implements OperatorPlan {
  /** The invariants that the exercise checks. */
  readonly invariants: ReadonlySet<string>;
  readonly #cluster: Cluster;
  readonly #use: FeatureUse;
  readonly #steps: Step[] = [];

  constructor(servers: readonly NodeId[], config: RaftConfig, cluster: Cluster, use: FeatureUse) {
    this.#cluster = cluster;
    this.#use = use;
    const able = servers.filter(
      (id) => !cluster.isLost(id) && servers.every((other) => cluster.areLinked(id, other)),
    );
    const { voters } = use.membership;
    // Scheduled changes would undo the exercise, or leave it without a second voter.
    const isFree = config.reconfigure.length === 0;
    const changesVoters =
      isFree && config.reconfigureEveryUs > 0 && able.length === servers.length && able.length > 1;
    const hasSuccessor =
      config.reconfigureEveryUs === 0 &&
      voters.filter((id) => able.includes(id)).length > Math.max(1, voters.length / 2);
    // A removed server would disrupt the later steps, so all join first, and one leaves as a learner.
    if (changesVoters)
      for (const count of [servers.length, servers.length - 1, servers.length])
        this.#steps.push(this.#resize(servers, count));
    if (isFree && config.transferEveryUs > 0 && (changesVoters || hasSuccessor))
      this.#steps.push(this.#transfer(able));
    if (config.snapshotEvery > 0)
      for (const id of able) this.#steps.push(this.#compact(id, getMaxAppliedEntries(config)));
    this.invariants = new Set(this.#steps.map(({ invariant }) => invariant));
  }

  countSteps(): number {
    while (this.#steps[0]?.isDone() === true) this.#steps.shift();
    return this.#steps.length;
  }

  attempt(leader: Raft): void {
    this.#steps[0]?.attempt(leader);
  }

  listPending(): InvariantViolation[] {
    if (this.countSteps() === 0) return [];
    const { invariant, failure } = this.#steps[0]!;
    return [createViolation(invariant, [], failure, this.#cluster.states())];
  }

  /** Makes `count` of the servers voters, and the others learners. */
  #resize(servers: readonly NodeId[], count: number): Step {
    return {
      invariant: 'membership-changes-succeed',
      failure: fact`After the faults were healed, no leader completed the requested change to ${count} voters.`,
      isDone: () => {
        const { voters, outgoing } = this.#use.membership;
        return voters.length === count && outgoing === null;
      },
      attempt: (leader) => {
        const { voters, learners, outgoing } = leader.membership;
        const others = servers.filter((id) => !voters.includes(id));
        if (outgoing !== null) {
          if (!leader.config.autoLeave) leader.requestLeaveJoint();
        } else if (voters.length > count) {
          const leaving = voters.find((id) => id !== leader.id)!;
          leader.requestMembership(
            voters.filter((id) => id !== leaving),
            [leaving],
          );
        } else if (others.length > learners.length) leader.requestMembership(voters, others);
        else if (voters.length < count)
          leader.requestMembership([...voters, others[0]!], others.slice(1));
      },
    };
  }

  #transfer(able: readonly NodeId[]): Step {
    const before = this.#use.transfers;
    return {
      invariant: 'handovers-succeed',
      failure: fact`After the faults were healed, no requested transfer of leadership succeeded.`,
      isDone: () => this.#use.transfers > before,
      attempt: (leader) => {
        const target = able.find((id) => id !== leader.id && leader.membership.voters.includes(id));
        if (target !== undefined) leader.requestTransfer(target);
      },
    };
  }

  #compact(id: NodeId, maxEntries: number): Step {
    const { running } = this.#cluster;
    const { compactedIndex = 0, lastIndex = 0 } = running[id]?.log ?? {};
    return {
      invariant: 'logs-are-compacted',
      failure: fact`After the faults were healed, ${this.#cluster.name(id)} did not compact its log, although it had more than ${maxEntries} applied entries. If it should compact later, raise config.snapshotEvery.`,
      isDone: () => {
        const node = running[id];
        if (node === undefined || !isMember(this.#use.membership, id)) return true;
        return countAppliedEntries(node) <= maxEntries || node.log.compactedIndex > compactedIndex;
      },
      attempt: (leader) => {
        const end = leader.log.lastIndex;
        // A server that fell behind would get the leader's snapshot, and need none of its own.
        if (running[id]?.lastApplied === end && end < lastIndex + MAX_FILLER_ENTRIES)
          leader.requestNoops(FILLER_BATCH_ENTRIES);
      },
    };
  }
}
