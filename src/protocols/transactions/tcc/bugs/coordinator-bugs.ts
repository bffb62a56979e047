import type { NodeId } from '../../../../sim/engine/env.ts';
import { type Global, TccCoordinator } from '../coordinator.ts';
import type { ServerClasses } from '../node.ts';
import type { TccOutcome } from '../records.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NoCompareAndSet extends TccCoordinator {
  protected override decide(global: Global, outcome: TccOutcome, reason: string): void {
    this.settle(global, outcome, reason);
  }
  protected override triesOverdue(global: Global): void {
    this.settle(global, 'cancel', 'a try is overdue');
  }
  protected override settle(global: Global, outcome: TccOutcome, reason: string): void {
    super.settle(global, outcome, reason);
    // The timer of the tries is another thread: it has read the old status.
    this.env.setTimer(global.tryTimer, 1_000);
  }
}

class StuckTrying extends TccCoordinator {
  protected override recoverTrying(): void {
    // The recovery query asks for confirming and cancelling ones only.
  }
}

class OverdueTryIsOk extends TccCoordinator {
  protected override triesOverdue(global: Global): void {
    this.decide(global, 'confirm', '');
  }
}

class CancelsOnlySucceeded extends TccCoordinator {
  protected override toCancel(global: Global): NodeId[] {
    return [...global.tried];
  }
}

class GivesUp extends TccCoordinator {
  protected override goesOn({ attempts }: Global): boolean {
    return attempts < 2;
  }
}

class TriesBeforeRegistration extends TccCoordinator {
  protected override afterRegistration(then: () => void): void {
    then();
    super.afterRegistration(() => undefined);
  }
}

/** Bugs of the coordinator. */
export const coordinatorBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'no-compare-and-set',
    mutation: 'Timeout and success both set the status.',
    source: 'apache/incubator-seata#5404',
    caughtBy: ['decision-once', 'one-outcome', 'durable-before-talk'],
    needs: ['a race at the timeout'],
    rarity: 'medium',
    classes: { coordinator: NoCompareAndSet },
  },
  {
    id: 'stuck-trying',
    mutation: 'Recovery skips transactions that were still trying.',
    source: 'changmingxie/tcc-transaction#8',
    caughtBy: ['every-transaction-ends', 'no-lost-reservation'],
    needs: ['coordinator crash'],
    rarity: 'easy',
    classes: { coordinator: StuckTrying },
  },
  {
    id: 'overdue-try-is-ok',
    mutation: 'A Try without an answer counts as reserved.',
    source: 'classic',
    caughtBy: ['decision-once'],
    needs: ['a slow or lost Try'],
    rarity: 'easy',
    classes: { coordinator: OverdueTryIsOk },
  },
  {
    id: 'cancels-only-succeeded',
    mutation: 'Cancel goes only to branches known to have reserved.',
    source: 'derived',
    caughtBy: ['no-lost-reservation'],
    needs: ['a lost TryReply'],
    rarity: 'easy',
    classes: { coordinator: CancelsOnlySucceeded },
  },
  {
    id: 'gives-up',
    mutation: 'The second phase is tried twice and dropped in silence.',
    source: 'Hmily retryMax',
    caughtBy: ['every-transaction-ends', 'no-lost-reservation'],
    needs: ['a long outage'],
    rarity: 'easy',
    classes: { coordinator: GivesUp },
  },
  {
    id: 'tries-before-registration',
    mutation: 'Try leaves before the branch is registered on disk.',
    source: 'classic',
    caughtBy: ['registered-first'],
    needs: ['nothing; a crash makes it visible'],
    rarity: 'easy',
    classes: { coordinator: TriesBeforeRegistration },
  },
];
