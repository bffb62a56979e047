import type { PlantedBug } from '../../kit/protocol.ts';
import { storageBugs } from './bugs/storage-bugs.ts';
import { coordinatorBugs } from './bugs/coordinator-bugs.ts';
import { heuristicBugs } from './bugs/heuristic-bugs.ts';
import { lateMessageBugs } from './bugs/late-message-bugs.ts';
import { participantBugs } from './bugs/participant-bugs.ts';
import { retentionBugs } from './bugs/retention-bugs.ts';
import { speedBugs } from './bugs/speed-bugs.ts';
import { CommitClient } from './client.ts';
import { Coordinator } from './coordinator.ts';
import type { CommitClasses } from './node.ts';
import { Participant } from './participant.ts';

class NewRequestEachTime extends CommitClient {
  #attempts = 0;
  protected override requestId(token: number): string {
    this.#attempts += 1;
    return `${super.requestId(token)}#${this.#attempts}`;
  }
}

class NoTimeoutCoordinator extends Coordinator {
  protected override timeout(purpose: string, gid: string): void {
    if (purpose !== 'work') super.timeout(purpose, gid);
  }
}

class NoTimeoutParticipant extends Participant {
  protected override timeout(purpose: string, gid: string): void {
    if (purpose !== 'lock' && purpose !== 'idle') super.timeout(purpose, gid);
  }
}

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<CommitClasses>[] = [
  ...coordinatorBugs,
  ...storageBugs,
  ...participantBugs,
  ...heuristicBugs,
  ...lateMessageBugs,
  ...retentionBugs,
  ...speedBugs,
  {
    id: 'new-request-each-time',
    mutation: 'A client uses a new request id for each retry.',
    source: 'classic',
    caughtBy: ['once-per-request', 'linearizable'],
    needs: ['a lost response'],
    rarity: 'easy',
    classes: { client: NewRequestEachTime },
  },
  {
    id: 'waits-for-ever',
    mutation: 'Lock waits have no timeout, so two transfers deadlock across resource managers.',
    source: 'classic',
    caughtBy: ['liveness'],
    needs: ['transfers in both directions between two accounts'],
    rarity: 'easy',
    classes: { coordinator: NoTimeoutCoordinator, participant: NoTimeoutParticipant },
  },
];
