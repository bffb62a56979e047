// Overview: Planted TCC bugs for mutation testing. Each is a subclass that overrides a rule of the
// coordinator, a service or its store.

import type { NodeId } from '../../../../sim/index.ts';
import { type GlobalTransaction, TccCoordinator } from '../coordinator.ts';
import type { SecondPhaseReply } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import type { TccOutcome } from '../records.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NoCompareAndSet extends TccCoordinator {
  protected override decide(global: GlobalTransaction, outcome: TccOutcome, reason: string): void {
    this.settle(global, outcome, reason);
  }
  protected override onTryTimeout(global: GlobalTransaction): void {
    this.settle(global, 'cancel', 'a Try timed out');
  }
  protected override settle(global: GlobalTransaction, outcome: TccOutcome, reason: string): void {
    super.settle(global, outcome, reason);
    // Bug: the Try timeout runs on another thread, which has read the old status.
    this.env.setTimer(global.tryTimer, 1_000);
  }
}

class StuckTrying extends TccCoordinator {
  protected override recoverTrying(): void {
    // Bug: the recovery query selects only confirming and cancelling transactions.
  }
}

class OverdueTryIsOk extends TccCoordinator {
  protected override onTryTimeout(global: GlobalTransaction): void {
    this.decide(global, 'confirm', '');
  }
}

class CancelsOnlySucceeded extends TccCoordinator {
  protected override toCancel(global: GlobalTransaction): NodeId[] {
    return [...global.tried];
  }
}

class GivesUp extends TccCoordinator {
  protected override shouldRetry({ attempts }: GlobalTransaction): boolean {
    return attempts < 2;
  }
}

class TriesBeforeRegistration extends TccCoordinator {
  protected override afterRegistration(then: () => void): void {
    then();
    super.afterRegistration(() => undefined);
  }
}

class ConfirmNeedsRow extends TccCoordinator {
  protected override isBranchDone({ ok }: SecondPhaseReply): boolean {
    return ok;
  }
}

/** Bugs in the coordinator. */
export const coordinatorBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'no-compare-and-set',
    mutation: 'The timeout and the success path both set the status, without a compare-and-set.',
    source: 'apache/incubator-seata#5404',
    caughtBy: ['decision-once', 'one-outcome', 'persist-before-send'],
    needs: ['a race at the timeout'],
    rarity: 'medium',
    classes: { coordinator: NoCompareAndSet },
  },
  {
    id: 'stuck-trying',
    mutation: 'Recovery skips transactions that were still in the Try phase.',
    source: 'changmingxie/tcc-transaction#8',
    caughtBy: ['every-transaction-ends', 'no-lost-reservation'],
    needs: ['coordinator crash'],
    rarity: 'easy',
    classes: { coordinator: StuckTrying },
  },
  {
    id: 'overdue-try-is-ok',
    mutation: 'A Try that times out is treated as successful.',
    source: 'classic',
    caughtBy: ['decision-once'],
    needs: ['a slow or lost Try'],
    rarity: 'easy',
    classes: { coordinator: OverdueTryIsOk },
  },
  {
    id: 'cancels-only-succeeded',
    mutation: 'Cancel is sent only to branches whose Try is known to have succeeded.',
    source: 'derived',
    caughtBy: ['no-lost-reservation'],
    needs: ['a lost TryReply'],
    rarity: 'easy',
    classes: { coordinator: CancelsOnlySucceeded },
  },
  {
    id: 'gives-up',
    mutation: 'The second phase is attempted twice and then silently abandoned.',
    source: 'Hmily retryMax',
    caughtBy: ['every-transaction-ends', 'no-lost-reservation'],
    needs: ['a long outage'],
    rarity: 'easy',
    classes: { coordinator: GivesUp },
  },
  {
    id: 'tries-before-registration',
    mutation: 'Try is sent before the branch registration is synced to disk.',
    source: 'classic',
    caughtBy: ['registered-first'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { coordinator: TriesBeforeRegistration },
  },
  {
    id: 'confirm-needs-fence-row',
    mutation: 'A Confirm is retried for ever once the service has deleted its fence row.',
    source: 'a bug that this implementation had',
    caughtBy: ['every-transaction-ends'],
    needs: ['a lost reply to Confirm', 'an outage that is longer than fenceRetention'],
    rarity: 'medium',
    classes: { coordinator: ConfirmNeedsRow },
    setup: { config: { tryTimeout: '40ms', fenceRetention: '500ms', messageLifetime: '400ms' } },
  },
];
