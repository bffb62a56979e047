import type { PlantedBug } from '../../kit/protocol.ts';
import type { Fact, Publish } from './messages.ts';
import { Database, type Row } from './database.ts';
import { ClaimingNotifier } from './claiming-notifier.ts';
import type { ServerClasses } from './node.ts';
import { Notifier, type Notification } from './notifier.ts';
import { Receiver } from './receiver.ts';
import { Source } from './source.ts';

class ForgetsRejection extends Source {
  protected override recordRejection(): void {
    // The rejection is sent but not recorded.
  }
}

class ReconcilesUnsynced extends Source {
  protected override listFactsToReconcile(): readonly Fact[] {
    return [...this.facts.values()];
  }
}

class AcksBeforePersist extends Notifier {
  protected override accept(publish: Publish): void {
    const { key, version, effect } = publish;
    this.transmit(this.roles.source, { type: 'PublishAck', key, version, effect });
    super.accept(publish);
  }
}

class GivesUpSilently extends Notifier {
  protected override giveUp(row: Notification): void {
    row.state = 'failed';
  }
}

class NeverSelectedAgain extends Notifier {
  protected override isDue(row: Notification): boolean {
    return row.attempts === 0 && super.isDue(row);
  }
}

class SilenceIsSuccess extends Notifier {
  protected override called(row: Notification): void {
    this.succeed(row);
  }
}

class WallClockSchedule extends Notifier {
  protected override clockUs(): number {
    return this.env.wallUs();
  }
}

class VolatileAttempts extends Notifier {
  protected override countsAttempts(): number {
    return 0;
  }
}

class NoBackoff extends Notifier {
  protected override pauseUs(): number {
    return 0;
  }
}

class OneAfterTheOther extends Notifier {
  protected override isDue(row: Notification): boolean {
    const first = [...this.table.values()].find(({ state }) => state === 'pending');
    return row === first && super.isDue(row);
  }
}

/**
 * Selects due rows without claiming them. The attempt is counted only when its result is written.
 */
class SelectsWithoutClaim extends Database {
  protected override take(row: Row): number {
    return row.attempts + 1;
  }
  protected override accepts(row: Row, attempt: number): boolean {
    row.attempts = Math.max(row.attempts, attempt);
    return row.state === 'pending';
  }
}

class WritesWithoutCompare extends Database {
  protected override accepts(): boolean {
    return true;
  }
}

class SkipsLeaseCheck extends ClaimingNotifier {
  protected override isHeld(): boolean {
    return true;
  }
}

class AppliesAnyVersion extends Receiver {
  protected override isNewer(fact: Fact): boolean {
    return fact.version !== this.versions.get(fact.key);
  }
}

class AppliesAgain extends Receiver {
  protected override isNewer(fact: Fact): boolean {
    return fact.version >= (this.versions.get(fact.key) ?? 0);
  }
}

class AcksBeforeCommit extends Receiver {
  protected override beforeAck(then: () => void): void {
    then();
    super.beforeAck(() => undefined);
  }
}

/**
 * Moves the clocks forward by a day, so that everything scheduled on the wall clock is due at once.
 */
const TOMORROW = ['1s', '2s', '3s'].map((at, index) => ({
  id: `tomorrow${index + 1}`,
  at,
  kind: 'clock-step',
  target: 'servers',
  by: '1440m',
}));

/** Pauses a random node at some of the claims, for longer than most leases. */
const SLEEPERS = [2, 5, 8, 11, 14, 17, 20, 23].map((nth) => ({
  id: `sleeper${nth}`,
  when: { mark: 'claimed', nth },
  kind: 'pause',
  target: 'random 1',
  for: '700ms',
  mayMiss: true,
}));

export const localTableBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'acks-before-persist',
    mutation: 'The notifier acknowledges before its row is durable.',
    source: 'classic',
    caughtBy: ['persist-before-send', 'converges'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { notifier: AcksBeforePersist },
  },
  {
    id: 'gives-up-silently',
    mutation: 'The notifier gives up at the end of the schedule without a record or an alert.',
    source: 'classic',
    caughtBy: ['converges'],
    needs: ['B is unreachable for longer than the schedule'],
    rarity: 'easy',
    classes: { notifier: GivesUpSilently },
    setup: { config: { schedule: ['0s', '50ms'] } },
  },
  {
    id: 'never-selected-again',
    mutation: 'The query for due rows skips rows that have already had one attempt.',
    source: 'RamaAditya49/titen#32',
    caughtBy: ['none-held-up', 'converges'],
    needs: ['one failed call'],
    rarity: 'easy',
    classes: { notifier: NeverSelectedAgain },
  },
  {
    id: 'silence-is-success',
    mutation: 'A call without a response counts as delivered.',
    source: 'classic',
    caughtBy: ['success-is-acknowledged'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { notifier: SilenceIsSuccess },
  },
  {
    id: 'wall-clock-schedule',
    mutation: 'The schedule uses the wall clock.',
    source: 'derived',
    caughtBy: ['schedule-kept', 'none-held-up'],
    needs: ['a clock step'],
    rarity: 'easy',
    classes: { notifier: WallClockSchedule },
    setup: { faults: TOMORROW },
  },
  {
    id: 'volatile-attempts',
    mutation: 'The attempt count resets on every restart.',
    source: 'derived',
    caughtBy: ['schedule-kept'],
    needs: ['crashes while B is unreachable'],
    rarity: 'easy',
    classes: { notifier: VolatileAttempts },
    setup: { config: { schedule: ['0s', '50ms'] } },
  },
  {
    id: 'no-backoff',
    mutation: 'Retries are sent without backoff.',
    source: 'classic',
    caughtBy: ['schedule-kept'],
    needs: ['a call without an immediate response'],
    rarity: 'easy',
    classes: { notifier: NoBackoff },
  },
  {
    id: 'one-after-the-other',
    mutation:
      'Each notification waits for the previous one to finish, so one dead receiver blocks all others.',
    source: 'RamaAditya49/titen#32',
    caughtBy: ['none-held-up'],
    needs: ['an unreachable receiver'],
    rarity: 'easy',
    classes: { notifier: OneAfterTheOther },
  },
  {
    id: 'old-version-overwrites',
    mutation: 'B applies whichever version arrives last.',
    source: 'classic',
    caughtBy: ['never-back'],
    needs: ['reordering'],
    rarity: 'easy',
    classes: { receiver: AppliesAnyVersion },
  },
  {
    id: 'applies-again',
    mutation: 'B applies a duplicate notification again.',
    source: 'classic',
    caughtBy: ['effect-once', 'never-back'],
    needs: ['a lost acknowledgement'],
    rarity: 'easy',
    classes: { receiver: AppliesAgain },
  },
  {
    id: 'acks-before-commit',
    mutation: 'B acknowledges before its commit.',
    source: 'classic',
    caughtBy: ['persist-before-send', 'converges'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { receiver: AcksBeforeCommit },
  },
  {
    id: 'reconciles-unsynced',
    mutation: 'A includes facts that are not durable yet in a reconciliation.',
    source: 'a bug that this implementation had',
    caughtBy: ['committed-facts-only'],
    needs: ['a reconciliation during an fsync; a power loss exposes it'],
    rarity: 'easy',
    classes: { source: ReconcilesUnsynced },
    setup: { config: { reconcileEvery: '100ms' } },
  },
];

/** Bugs that need several notifiers with a shared database. */
export const sharedTableBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'no-claim',
    mutation: 'Two notifiers read the same due row, and both make the call.',
    source: 'classic',
    caughtBy: ['one-sender-per-attempt', 'schedule-kept'],
    needs: ['two notifiers'],
    rarity: 'easy',
    classes: { database: SelectsWithoutClaim },
  },
  {
    id: 'result-without-compare',
    mutation: "A notifier whose lease has expired overwrites another notifier's result.",
    source: 'a row lease without fencing',
    caughtBy: ['success-is-final'],
    needs: ['a notifier that gets no response and is paused beyond its lease'],
    rarity: 'medium',
    classes: { database: WritesWithoutCompare },
  },
  {
    id: 'lease-not-looked-at',
    mutation: 'A notifier makes a call without checking that its claim is still valid.',
    source: 'Kleppmann 2016, How to do distributed locking',
    caughtBy: ['one-sender-per-attempt', 'schedule-kept'],
    needs: ['a notifier that is paused between its claim and its call'],
    rarity: 'medium',
    classes: { claimingNotifier: SkipsLeaseCheck },
    setup: { faults: SLEEPERS },
  },
];

/** Bugs that need a workload of transfers. */
export const transferBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'forgets-rejection',
    mutation: 'A does not record a rejected request, so a late copy of it can succeed.',
    source: 'a bug that this implementation had',
    caughtBy: ['persist-before-send', 'balances-explained'],
    needs: ['insufficient funds; a late copy exposes it'],
    rarity: 'easy',
    classes: { source: ForgetsRejection },
    setup: { config: { balance: 5 } },
  },
];

/**
 * Each bug overrides one rule of the correct code. Two more bugs are configuration choices:
 * `publish: afterCommit` (scenario notify-dual-write-gap) and `storage: memory`
 * (notify-memory-queue-loses).
 */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  ...localTableBugs,
  ...sharedTableBugs,
  ...transferBugs,
];
