import type { Outcome, Transaction } from '../two-phase/index.ts';
import type { PlantedBug } from '../../kit/protocol.ts';
import { ThreePhaseCoordinator } from './coordinator.ts';
import type { ServerClasses } from './node.ts';
import { ThreePhaseParticipant } from './participant.ts';
import type { Poll, ParticipantState, Verdict } from './termination.ts';

class SkipsPreCommit extends ThreePhaseCoordinator {
  protected override allVoted(transaction: Transaction): void {
    this.decide(transaction, 'commit', '');
  }
}

class OldCoordinatorAborts extends ThreePhaseCoordinator {
  protected override resume(): void {
    // Bug: this applies the two-phase commit rule that a transaction without a decision record
    // aborts.
    for (const transaction of [...this.transactions.values()])
      if (transaction.logged) this.announce(transaction);
      else this.decide(transaction, 'abort', 'there is no decision record');
  }
}

class PreCommitNotForced extends ThreePhaseParticipant {
  protected override beforePreCommitAck(then: () => void): void {
    then();
  }
}

class DecidesByOwnState extends ThreePhaseParticipant {
  protected override decideTermination(_poll: Poll, localState: ParticipantState): Verdict {
    return localState === 'preCommitted' ? 'commit' : 'abort';
  }
}

class RecoveredDecides extends ThreePhaseParticipant {
  protected override decideTermination(poll: Poll, localState: ParticipantState): Verdict {
    return super.decideTermination(poll, localState, false);
  }
}

class RecoveredPreCommitCounts extends ThreePhaseParticipant {
  protected override decideTermination(
    poll: Poll,
    localState: ParticipantState,
    recovered: boolean,
  ): Verdict {
    poll.recovered.clear();
    return super.decideTermination(poll, localState, recovered);
  }
}

class NothingWhilePreparing extends ThreePhaseParticipant {
  protected override getState(gid: string): ParticipantState {
    const state = super.getState(gid);
    return state === 'uncertain' && !this.preparedBranches.has(gid) ? 'nothing' : state;
  }
}

class TerminationNotForced extends ThreePhaseParticipant {
  protected override beforeOwnOutcome(gid: string, outcome: Outcome, then: () => void): void {
    this.resolve(gid, outcome, false);
    this.log.force(then);
  }
}

class StaleStateCounts extends ThreePhaseParticipant {
  protected override isCurrent(): boolean {
    return true;
  }
}

class SilentRefusal extends ThreePhaseParticipant {
  protected override refusePreCommit(): void {
    // Bug: the sender takes the silence for a crash.
  }
}

class OldCoordinatorTerminates extends ThreePhaseCoordinator {
  protected override findOutcome(poll: Poll): Outcome | null {
    return poll.verdict('uncertain', true) === 'abort' ? 'abort' : super.findOutcome(poll);
  }
}

class UncertainWhileDeciding extends ThreePhaseCoordinator {
  protected override beforeStateReply(_transaction: unknown, then: () => void): void {
    then();
  }
}

const SOURCE = 'a bug that this implementation had';
const DROP = { at: '0s', kind: 'messages', drop: '100%', mayMiss: true };
const KILL = { kind: 'kill', mayMiss: true };
const PRE_COMMITTING = { mark: 'pre-committing' };
/** Only rm3 pre-commits, and it is down while the first terminator aborts. */
const LONE_PRE_COMMIT = [
  { ...DROP, types: ['PreCommit'], from: 'tm', to: ['rm1', 'rm2'] },
  { ...KILL, when: PRE_COMMITTING, target: 'tm', for: '3s' },
  { ...KILL, when: { mark: 'pre-committed' }, target: 'rm3', for: '1500ms' },
];

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'skips-pre-commit',
    mutation: 'The coordinator commits right after the votes, skipping the pre-commit phase.',
    source: 'Skeen 1981',
    caughtBy: ['agreement'],
    needs: ['coordinator crash'],
    rarity: 'medium',
    classes: { coordinator: SkipsPreCommit },
    setup: {
      faults: [
        { ...DROP, types: ['Decision'], from: 'tm' },
        { ...KILL, when: { mark: 'decided' }, target: 'tm' },
      ],
    },
  },
  {
    id: 'old-coordinator-aborts',
    mutation:
      'A restarted coordinator aborts an undecided transaction that the participants have committed.',
    source: 'classic',
    caughtBy: ['agreement'],
    needs: ['coordinator crash after a pre-commit, and recovery'],
    rarity: 'medium',
    classes: { coordinator: OldCoordinatorAborts },
  },
  {
    id: 'pre-commit-not-forced',
    mutation: 'A participant acknowledges the pre-commit before it is synced to disk.',
    source: 'Skeen 1981',
    caughtBy: ['persist-before-send'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { participant: PreCommitNotForced },
  },
  {
    id: 'decides-by-own-state',
    mutation:
      'On a timeout, a participant commits or aborts based on its own state, without polling the others.',
    source: 'timeout transitions alone; Skeen & Stonebraker 1983',
    caughtBy: ['agreement'],
    needs: ['a coordinator crash while it sends pre-commits'],
    rarity: 'medium',
    classes: { participant: DecidesByOwnState },
  },
  {
    id: 'recovered-decides',
    mutation: 'A restarted participant runs the termination protocol as if it had never been down.',
    source: 'Bernstein, Hadzilacos & Goodman 1987, §7.5',
    caughtBy: ['agreement'],
    needs: ['a total failure, then recovery one server at a time'],
    rarity: 'hard',
    classes: { participant: RecoveredDecides },
    setup: {
      faults: [
        { ...KILL, when: PRE_COMMITTING, target: 'rm1', for: '1s' },
        { ...KILL, when: PRE_COMMITTING, after: '500ms', target: ['tm', 'rm2', 'rm3'] },
      ],
    },
  },
  {
    id: 'recovered-pre-commit-counts',
    mutation:
      'A terminator counts the pre-commit of a restarted participant, although a server that is down may have aborted.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: [
      'crashes of the coordinator, of a pre-committed participant and of the first terminator',
    ],
    rarity: 'hard',
    classes: { participant: RecoveredPreCommitCounts },
    setup: {
      faults: [
        ...LONE_PRE_COMMIT,
        { ...DROP, types: ['Decision'], from: 'rm1' },
        { ...KILL, when: { mark: 'terminating' }, after: '100ms', target: 'rm1', for: '3s' },
      ],
    },
  },
  {
    id: 'nothing-while-preparing',
    mutation:
      'A participant whose prepare record is being synced replies that it knows nothing, and then votes yes.',
    source: SOURCE,
    caughtBy: ['forget-safely'],
    needs: ['a slow disk', 'a restart of the coordinator'],
    rarity: 'hard',
    classes: { participant: NothingWhilePreparing },
    setup: {
      faults: [
        { ...KILL, when: { mark: 'voting' }, target: 'tm', for: '1ms' },
        { at: '1ms', kind: 'slow-disk', target: 'participants', factor: 10 },
      ],
    },
  },
  {
    id: 'termination-not-forced',
    mutation: 'A terminator applies its outcome before it is synced to disk.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: ['a pre-committed server that is down', 'a power loss at the terminator'],
    rarity: 'hard',
    classes: { participant: TerminationNotForced },
    setup: {
      faults: [
        ...LONE_PRE_COMMIT,
        {
          ...KILL,
          kind: 'power-loss',
          when: { mark: 'terminating' },
          after: '50500us',
          target: ['rm1', 'rm2'],
          for: '1s',
        },
      ],
    },
  },
  {
    id: 'old-coordinator-terminates',
    mutation:
      'A restarted coordinator aborts if all are uncertain, although its own pre-commit may still arrive.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: ['a late pre-commit', 'a restart of the coordinator'],
    rarity: 'hard',
    classes: { coordinator: OldCoordinatorTerminates },
    setup: {
      faults: [
        { at: '0s', kind: 'late', types: ['PreCommit'], reorder: '100%', delay: '100ms' },
        { ...DROP, types: ['Decision'], from: 'tm' },
        { ...KILL, when: PRE_COMMITTING, target: 'tm', for: '5ms' },
        { ...KILL, when: PRE_COMMITTING, after: '200ms', target: 'tm', for: '2s' },
      ],
    },
  },
  {
    id: 'uncertain-while-deciding',
    mutation: 'A coordinator replies that it is uncertain while its commit record is being synced.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: ['participants that crash before the pre-commit', 'a stalled disk at the coordinator'],
    rarity: 'hard',
    classes: { coordinator: UncertainWhileDeciding },
    setup: {
      faults: [
        { ...KILL, when: PRE_COMMITTING, target: 'participants', for: '50ms' },
        { when: PRE_COMMITTING, kind: 'stalled-disk', target: 'tm', for: '2s', mayMiss: true },
      ],
    },
  },
  {
    id: 'stale-state-counts',
    mutation: 'A terminator counts a reply to an earlier poll.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: ['a late reply from a server that has since decided and crashed'],
    rarity: 'hard',
    classes: { participant: StaleStateCounts },
    setup: {
      serverNames: ['tm', 'rm1', 'rm2'],
      faults: [
        { ...DROP, types: ['PreCommit'], from: 'tm', to: 'rm2' },
        { ...DROP, types: ['Decision'] },
        { ...KILL, when: PRE_COMMITTING, target: 'tm', for: '1500ms' },
        { ...KILL, when: { mark: 'pre-committed' }, target: 'rm1', for: '5ms' },
        {
          at: '0s',
          kind: 'late',
          types: ['StateReply'],
          from: 'rm2',
          duplicate: '100%',
          delay: '1100ms',
        },
        { ...KILL, when: PRE_COMMITTING, after: '1300ms', target: 'rm2', for: '2s' },
      ],
    },
  },
  {
    id: 'silent-refusal',
    mutation:
      'A participant ignores a pre-commit that it must not accept, so the sender commits without it.',
    source: SOURCE,
    caughtBy: ['agreement'],
    needs: ['a late poll between the poll and the pre-commit of another terminator'],
    rarity: 'hard',
    classes: { participant: SilentRefusal },
    setup: {
      faults: [
        { ...DROP, types: ['PreCommit'], from: 'tm', to: ['rm1', 'rm3'] },
        { ...DROP, types: ['Decision'] },
        { ...DROP, types: ['StateQuery'], from: 'rm1', to: 'rm2' },
        {
          at: '0s',
          kind: 'late',
          types: ['StateQuery'],
          from: 'rm1',
          reorder: '100%',
          delay: '335ms',
        },
        { ...KILL, when: PRE_COMMITTING, target: 'tm' },
        { ...KILL, when: { mark: 'terminating' }, target: 'rm1' },
        { ...KILL, when: PRE_COMMITTING, after: '1300ms', target: 'rm2' },
      ],
    },
  },
];
