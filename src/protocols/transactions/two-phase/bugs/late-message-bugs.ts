import type { PlantedBug } from '../../../kit/protocol.ts';
import { CommitClient } from '../client.ts';
import { Coordinator } from '../coordinator.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';
import type { Begin, BeginReply } from '../messages.ts';
import type { Transaction } from '../transaction.ts';
import type { Outcome } from '../xa.ts';

class AbortForgotten extends Coordinator {
  /** The requests that leave no trace, not even in a watermark. */
  readonly #forgotten = new Set<string>();
  protected override decide(transaction: Transaction, outcome: Outcome, reason: string): void {
    if (outcome === 'abort' && transaction.endsRequest) this.#forgotten.add(transaction.request);
    super.decide(transaction, outcome, reason);
  }
  protected override isFinished(message: Begin): boolean {
    return !this.#forgotten.delete(message.request) && super.isFinished(message);
  }
  protected override findAbort(): undefined {
    return undefined;
  }
}

class RequestOutlivesRestart extends Coordinator {
  protected override isFinished(message: Begin): boolean {
    return !super.isStale(message) && super.isFinished(message);
  }
  protected override isStale(): boolean {
    return false;
  }
}

class WorkOutlivesRestart extends Participant {
  protected override isStale(): boolean {
    return false;
  }
}

class EveryAbortIsFinal extends CommitClient {
  protected override isAbortFinal(): boolean {
    return true;
  }
}

class PartialAuditAccepted extends CommitClient {
  protected override mustReadAgain(reply: BeginReply, reads: readonly string[]): boolean {
    return Object.keys(reply.amounts).length === 0 && super.mustReadAgain(reply, reads);
  }
}

class EmptyAuditAccepted extends CommitClient {
  protected override mustReadAgain(): boolean {
    return false;
  }
}

class AppliesBeforeSync extends Participant {
  protected override applyWhenDurable(gid: string, then: () => void): void {
    this.resolve(gid, 'commit', false);
    this.log.force(then);
  }
}

class OnePhaseInDoubt extends Participant {
  protected override decidesAlone(): boolean {
    return false;
  }
}

class NoVoteAfterYes extends Participant {
  protected override beforeNoVote(_gid: string, then: () => void): void {
    then();
  }
}

const COPIES = { id: 'copies', at: '0s', kind: 'late', duplicate: '100%' };
const LATE_BEGIN = { ...COPIES, from: 'clients', types: ['Begin'], delay: '500ms' };
const RESTART = { kind: 'kill', for: '5ms', mayMiss: true };
const SOURCE = 'a bug that this implementation had';

/** Bugs in which a node has forgotten a request while a copy of it can still arrive, or a result. */
export const lateMessageBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'abort-forgotten',
    mutation: 'The coordinator forgets an aborted request, so a late copy of it can commit.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a request that arrives after its retry or its copy was aborted'],
    rarity: 'medium',
    classes: { coordinator: AbortForgotten },
    setup: { faults: [LATE_BEGIN] },
  },
  {
    id: 'request-outlives-restart',
    mutation: 'The coordinator accepts a request that it may have aborted before it restarted.',
    source: SOURCE,
    caughtBy: ['linearizable', 'once-per-request'],
    needs: ['an abort', 'a restart of the coordinator', 'a late copy of the request'],
    rarity: 'hard',
    classes: { coordinator: RequestOutlivesRestart },
    setup: {
      faults: [
        LATE_BEGIN,
        ...[1, 3, 5].map((nth) => ({
          id: `restart-${nth}`,
          when: { mark: 'decided', where: { outcome: 'abort' }, nth },
          after: '50ms',
          target: 'coordinator',
          ...RESTART,
        })),
      ],
    },
  },
  {
    id: 'work-outlives-restart',
    mutation: 'A late copy of the work reopens a branch whose locks were lost in a restart.',
    source: SOURCE,
    caughtBy: ['two-phase-locking', 'isolation', 'commit-validity', 'agreement', 'linearizable'],
    needs: ['a restart of a participant before it votes', 'a late copy of the work'],
    rarity: 'hard',
    classes: { participant: WorkOutlivesRestart },
    setup: {
      faults: [
        { ...COPIES, types: ['Work', 'Prepare'], delay: ['0s', '50ms'] },
        ...[1, 9, 17].map((nth) => ({
          id: `restart-${nth}`,
          when: { message: 'Prepare', on: 'sent', nth },
          target: 'participants',
          ...RESTART,
        })),
      ],
    },
  },
  {
    id: 'every-abort-is-final',
    mutation:
      'A client reports a failure when its retry aborts, although an attempt before a restart committed in one phase.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a one-phase commit', 'a restart of the coordinator', 'a retry that aborts'],
    rarity: 'hard',
    classes: { client: EveryAbortIsFinal },
    setup: {
      serverNames: ['tm', 'rm'],
      config: { txTimeout: '200ms' },
      faults: [
        {
          id: 'restart',
          when: { message: 'OnePhase', on: 'delivered', nth: 3 },
          target: 'tm',
          ...RESTART,
        },
        {
          id: 'cut',
          when: { fault: 'restart', is: 'started' },
          kind: 'isolate',
          target: 'rm',
          for: '1s',
          mayMiss: true,
        },
      ],
    },
  },
  {
    id: 'empty-audit-accepted',
    mutation: 'A client accepts the response to a repeated audit, which has no balances.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a lost response to an audit'],
    rarity: 'easy',
    classes: { client: EmptyAuditAccepted },
    setup: {
      faults: [
        {
          id: 'lost',
          at: '0s',
          kind: 'messages',
          to: 'clients',
          types: ['BeginReply'],
          drop: '30%',
        },
      ],
    },
  },
  {
    id: 'partial-audit-accepted',
    mutation:
      'A client accepts the response to a repeated audit that has only some of the balances.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a last resource', 'a lost response to an audit', 'a restart of the coordinator'],
    rarity: 'hard',
    classes: { client: PartialAuditAccepted },
    setup: {
      config: { lastResource: true, presume: 'commit' },
      faults: [
        {
          id: 'lost',
          at: '0s',
          kind: 'messages',
          to: 'clients',
          types: ['BeginReply'],
          drop: '50%',
        },
        ...[2, 4, 6, 8, 10].map((nth) => ({
          id: `restart-${nth}`,
          when: { message: 'BeginReply', on: 'sent', nth },
          target: 'coordinator',
          ...RESTART,
        })),
      ],
    },
  },
  {
    id: 'one-phase-visible-early',
    mutation: 'A one-phase commit releases its locks before its record is durable.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a read just after a one-phase commit', 'a power loss'],
    rarity: 'hard',
    classes: { participant: AppliesBeforeSync },
    setup: {
      serverNames: ['tm', 'rm'],
      config: { operationTimeout: '500ms' },
      faults: [
        { id: 'stall', at: '500ms', for: '100ms', kind: 'stalled-disk', target: 'rm' },
        { id: 'off', at: '590ms', for: '1s', kind: 'power-loss', target: 'rm' },
      ],
    },
  },
  {
    id: 'one-phase-in-doubt',
    mutation: 'Recovery rolls back a branch whose one-phase commit is being synced.',
    source: SOURCE,
    caughtBy: ['stability', 'agreement'],
    needs: ['a slow disk', 'a restart of the coordinator'],
    rarity: 'hard',
    classes: { participant: OnePhaseInDoubt },
    setup: {
      serverNames: ['tm', 'rm'],
      config: { recoveryPeriod: '50ms', orphanSafety: '20ms' },
      faults: [
        {
          id: 'stall',
          when: { message: 'OnePhase', on: 'sent' },
          kind: 'stalled-disk',
          target: 'rm',
          for: '500ms',
          mayMiss: true,
        },
        {
          id: 'restart',
          when: { fault: 'stall', is: 'started' },
          after: '50ms',
          target: 'tm',
          ...RESTART,
        },
      ],
    },
  },
  {
    id: 'no-vote-after-yes',
    mutation: 'A branch that was prepared votes no before its abort is synced to disk.',
    source: SOURCE,
    caughtBy: ['forget-safely'],
    needs: [
      'presume: commit or nothing',
      'an abort from a peer',
      'a lost vote',
      'a late copy of Prepare',
    ],
    rarity: 'hard',
    classes: { participant: NoVoteAfterYes },
    setup: {
      serverNames: ['tm', 'rm1', 'rm2'],
      config: { presume: 'commit', termination: 'cooperative', voteTimeout: '800ms' },
      faults: [
        { at: '0s', kind: 'messages', types: ['Prepare'], to: 'rm2', drop: '100%' },
        { at: '0s', for: '300ms', kind: 'messages', types: ['Vote'], drop: '100%' },
        { ...COPIES, types: ['Prepare'], to: 'rm1', delay: '400ms' },
      ],
    },
  },
];
