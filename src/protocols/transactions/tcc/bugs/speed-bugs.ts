import type { Message, NodeId } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { TccCoordinator, type GlobalTransaction } from '../coordinator.ts';
import type { ToCoordinator } from '../messages.ts';
import type { ServerClasses } from '../node.ts';

class FailedTryAwaitsTimeout extends TccCoordinator {
  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToCoordinator;
    if (message.type !== 'TryReply' || message.ok) super.receive(from, message, replyTo);
  }
}

class SecondPhaseAwaitsRetry extends TccCoordinator {
  protected override runSecondPhase(global: GlobalTransaction): void {
    if (global.attempts > 0) super.runSecondPhase(global);
    else {
      global.attempts = 1;
      this.env.setTimer(global.secondTimer, global.retryUs);
    }
  }
}

/** Bugs that only cost time, because a timeout or a retry makes up for them. */
export const speedBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'failed-try-awaits-timeout',
    mutation: 'After a failed Try, the coordinator cancels only when tryTimeout expires.',
    source: 'classic',
    caughtBy: ['no-needless-wait'],
    needs: ['a Try that cannot reserve'],
    rarity: 'easy',
    classes: { coordinator: FailedTryAwaitsTimeout },
    setup: { config: { balance: 10 } },
  },
  {
    id: 'second-phase-awaits-retry',
    mutation: 'Confirm and Cancel are first sent when the retry timer fires.',
    source: 'classic',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { coordinator: SecondPhaseAwaitsRetry },
  },
];
