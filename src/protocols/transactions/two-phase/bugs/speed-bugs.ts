import type { NodeId } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { Coordinator } from '../coordinator.ts';
import type { Vote } from '../messages.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';
import type { ParticipantRecord } from '../records.ts';
import { RowLocks } from '../row-locks.ts';
import type { Transaction } from '../transaction.ts';
import type { Outcome } from '../xa.ts';

class NoVoteAwaitsTimeout extends Coordinator {
  protected override countVotes(transaction: Transaction): void {
    if (transaction.countVotes('no') === 0) super.countVotes(transaction);
  }
}

class AbortNotSent extends Coordinator {
  protected override sendDecision(
    to: NodeId,
    gid: string,
    outcome: Outcome,
    ack: boolean,
    presumed: boolean,
  ): void {
    if (outcome === 'commit' || ack || presumed)
      super.sendDecision(to, gid, outcome, ack, presumed);
  }
}

class RestartAwaitsRetry extends Coordinator {
  protected override announce({ retryTimer, retryUs }: Transaction): void {
    this.env.setTimer(retryTimer, retryUs);
  }
}

class NoVoteNotSent extends Participant {
  protected override vote(to: NodeId, gid: string, vote: Vote['vote']): void {
    if (vote !== 'no') super.vote(to, gid, vote);
  }
}

class SilentLocks extends RowLocks {
  protected override grantNext(): void {}
}

class WaiterNotWoken extends Participant {
  protected override replay(records: readonly ParticipantRecord[]): void {
    super.replay(records);
    if (this.manager.locks.size === 0) this.manager.locks = new SilentLocks();
  }
}

/** Bugs that only cost time, because a timeout, a retry or an inquiry makes up for them. */
export const speedBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'no-vote-awaits-timeout',
    mutation: 'After a no vote, the coordinator aborts only when voteTimeout expires.',
    source: 'Gray 1978, §5.8.3.3',
    caughtBy: ['no-needless-wait'],
    needs: ['a restart between the work and Prepare'],
    rarity: 'easy',
    classes: { coordinator: NoVoteAwaitsTimeout },
  },
  {
    id: 'abort-not-sent',
    mutation: 'The coordinator sends a presumed abort only to a participant that inquires.',
    source: 'Mohan, Lindsay & Obermarck 1986, §3',
    caughtBy: ['no-needless-wait'],
    needs: ['an abort'],
    rarity: 'easy',
    classes: { coordinator: AbortNotSent },
  },
  {
    id: 'restart-awaits-retry',
    mutation: 'A restarted coordinator resends its decisions only when their retry timers fire.',
    source: 'Mohan, Lindsay & Obermarck 1986, §2',
    caughtBy: ['no-needless-wait'],
    needs: ['a restart of the coordinator'],
    rarity: 'easy',
    classes: { coordinator: RestartAwaitsRetry },
  },
  {
    id: 'no-vote-not-sent',
    mutation: 'A participant stays silent instead of voting no.',
    source: 'Gray 1978, §5.8.3.3',
    caughtBy: ['no-needless-wait'],
    needs: ['a restart between the work and Prepare'],
    rarity: 'easy',
    classes: { participant: NoVoteNotSent },
  },
  {
    id: 'waiter-not-woken',
    mutation: 'A released row lock does not pass to its waiter, which times out.',
    source: 'classic',
    caughtBy: ['no-needless-wait'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { participant: WaiterNotWoken },
  },
];
