import type { Change } from '../common/bank.ts';
import type { PlantedBug } from '../../kit/protocol.ts';
import { AtCoordinator } from './at-coordinator.ts';
import { type Saga, SagaCoordinator } from './coordinator.ts';
import type { ServerClasses } from './node.ts';
import type { Step } from './records.ts';
import { SagaService } from './service.ts';
import { StepStore } from './step-store.ts';
import type { SagaConfig } from './config.ts';

/** Plants a bug in the coordinators of both modes. */
function inBothModes(
  subclass: (base: typeof SagaCoordinator) => typeof SagaCoordinator,
): Partial<ServerClasses> {
  return { coordinator: subclass(SagaCoordinator), atCoordinator: subclass(AtCoordinator) };
}

const timeoutIsFailure = inBothModes(
  (base) =>
    class extends base {
      protected override onStepTimeout(saga: Saga): void {
        if (saga.failed === null) this.fail(saga);
        else super.onStepTimeout(saga);
      }
    },
);

const skipsPendingStep = inBothModes(
  (base) =>
    class extends base {
      protected override countStepsToUndo({ current }: Saga): number {
        return current;
      }
    },
);

class ForgetsEmptyRollback extends SagaService {
  protected override fenceLateAction(): void {
    // Bug: there is no undo log, so the rollback reports success and writes nothing.
  }
}

class CreditsFirst extends SagaCoordinator {
  protected override order(changes: readonly Change[]): readonly Step[] {
    return [
      ...this.toSteps(changes.filter(({ delta }) => delta >= 0)),
      ...this.toSteps(changes.filter(({ delta }) => delta < 0)),
    ];
  }
}

const actsBeforeLog = inBothModes(
  (base) =>
    class extends base {
      protected override afterBegin(then: () => void): void {
        then();
        super.afterBegin(() => undefined);
      }
    },
);

const givesUp = inBothModes(
  (base) =>
    class extends base {
      protected override onStepTimeout(saga: Saga): void {
        if (saga.attempts < 1) super.onStepTimeout(saga);
      }
    },
);

class Unfenced extends StepStore {
  protected override fencesRepeats(): boolean {
    return false;
  }
}

class NoFence extends SagaService {
  protected override createStore(): StepStore {
    return new Unfenced(this.config.balance, this.config.stock);
  }
}

class RespondsBeforeSync extends SagaService {
  protected override beforeReply(then: () => void): void {
    then();
    super.beforeReply(() => undefined);
  }
}

class RetriesOutsideTransaction extends AtCoordinator {
  protected override conflict(saga: Saga): boolean {
    // Bug: the retry runs as a local transaction outside the global one, so it requests no lock.
    const tried = this.tries.has(saga.gid);
    super.conflict(saga);
    return tried;
  }
}

class UndoesBySeconds extends AtCoordinator {
  protected override stepAt({ current, failed }: Saga): number {
    // Bug: with ORDER BY gmt_create DESC, records from the same second come back in insertion
    // order.
    return failed === null ? current : failed - 1 - current;
  }
}

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'silence-is-refusal',
    mutation: 'An action without a response counts as rejected, although it may still run.',
    source: 'compensation overlaps the action',
    caughtBy: ['compensation-order', 'one-outcome'],
    needs: ['a slow or lost action'],
    rarity: 'easy',
    classes: timeoutIsFailure,
  },
  {
    id: 'late-branch',
    mutation:
      'A rollback that finds nothing to undo leaves no fence row, so the delayed action still commits.',
    source: 'apache/incubator-seata#152',
    caughtBy: ['no-late-action', 'no-dirty-write'],
    needs: ['a global timeout; an action that arrives after its compensation'],
    rarity: 'medium',
    classes: { service: ForgetsEmptyRollback },
    setup: { config: { timeout: '40ms' } },
  },
  {
    id: 'timeout-skips-branch',
    mutation: 'After the global timeout, the step that has not responded is not compensated.',
    source: 'dtm-labs/dtm#272',
    caughtBy: ['compensation-order', 'one-outcome'],
    needs: ['a global timeout; a slow or lost action'],
    rarity: 'easy',
    classes: skipsPendingStep,
    setup: { config: { timeout: '150ms' } },
  },
  {
    id: 'credits-first',
    mutation: 'Credits run before debits, so a credit can be spent before it is compensated.',
    source: 'Garcia-Molina & Salem 1987, §6: compensatable before retriable',
    caughtBy: ['conservation'],
    needs: ['a rejected debit after a credit that was already spent'],
    rarity: 'medium',
    classes: { coordinator: CreditsFirst },
    setup: { config: { balance: 12 } },
  },
  {
    id: 'acts-before-log',
    mutation: 'Actions are sent before the saga is synced to disk.',
    source: 'classic',
    caughtBy: ['began-first'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: actsBeforeLog,
  },
  {
    id: 'gives-up',
    mutation: 'A step is retried once and then silently abandoned.',
    source: 'Hmily retryMax',
    caughtBy: ['every-saga-ends'],
    needs: ['a long outage'],
    rarity: 'easy',
    classes: givesUp,
  },
  {
    id: 'no-fence',
    mutation: 'Duplicate actions and compensations take effect again.',
    source: 'classic',
    caughtBy: ['idempotence', 'conservation'],
    needs: ['a lost or duplicated message'],
    rarity: 'easy',
    classes: { service: NoFence },
  },
  {
    id: 'answers-before-disk',
    mutation: 'A service responds before its local transaction is synced to disk.',
    source: 'Gray 1978',
    caughtBy: ['persist-before-send'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { service: RespondsBeforeSync },
  },
  {
    id: 'retries-without-its-name',
    mutation:
      'A statement that is retried after a lock conflict is no longer part of the global transaction.',
    source: 'seata/seata#3387, #3518',
    caughtBy: ['no-dirty-write', 'undo-finds-its-image'],
    needs: ['AT mode; two transactions on one row'],
    rarity: 'easy',
    classes: { atCoordinator: RetriesOutsideTransaction },
    setup: { config: { undo: 'image', fee: 1, balance: 1000 } },
  },
  {
    id: 'undoes-by-seconds',
    mutation:
      'Undo logs are sorted by a timestamp in whole seconds, so two for the same row are undone in the wrong order.',
    source: 'seata/seata#5666',
    caughtBy: ['compensation-order', 'undo-finds-its-image'],
    needs: ['AT mode; two statements on one row, and a third that fails'],
    rarity: 'easy',
    classes: { atCoordinator: UndoesBySeconds },
    setup: { config: { undo: 'image', fee: 1, stock: 3 } },
  },
];

/** Each mode has its own coordinator, so a bug in the other one never runs. */
export function findObstacle(
  { classes = {} }: PlantedBug<ServerClasses>,
  { undo }: SagaConfig,
): string | null {
  const coordinator = undo === 'image' ? classes.atCoordinator : classes.coordinator;
  if (coordinator !== undefined || classes.service !== undefined) return null;
  return `it needs undo: ${undo === 'image' ? 'compensation' : 'image'}`;
}
