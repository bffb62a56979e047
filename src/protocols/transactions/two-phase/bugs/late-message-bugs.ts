import type { PlantedBug } from '../../../kit/protocol.ts';
import { CommitClient } from '../client.ts';
import { Coordinator } from '../coordinator.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';

class AbortForgotten extends Coordinator {
  protected override findAbort(): undefined {
    return undefined;
  }
}

class RequestOutlivesRestart extends Coordinator {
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

const SOURCE = 'a bug that this implementation had';

/** Bugs in which a node has forgotten a request while a copy of it can still arrive. */
export const lateMessageBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'abort-forgotten',
    mutation: 'The coordinator forgets an aborted request, so a late copy of it can commit.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['a request that arrives after its retry or its copy was aborted'],
    rarity: 'medium',
    classes: { coordinator: AbortForgotten },
  },
  {
    id: 'request-outlives-restart',
    mutation: 'The coordinator accepts a request that it may have aborted before it restarted.',
    source: SOURCE,
    caughtBy: ['linearizable'],
    needs: ['an abort', 'a restart of the coordinator', 'a late copy of the request'],
    rarity: 'hard',
    classes: { coordinator: RequestOutlivesRestart },
  },
  {
    id: 'work-outlives-restart',
    mutation: 'A late copy of the work reopens a branch whose locks were lost in a restart.',
    source: SOURCE,
    caughtBy: ['two-phase-locking', 'isolation', 'commit-validity', 'agreement', 'linearizable'],
    needs: ['a restart of a participant before it votes', 'a late copy of the work'],
    rarity: 'hard',
    classes: { participant: WorkOutlivesRestart },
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
    setup: { servers: 2, config: { txTimeout: '200ms' } },
  },
];
