import {
  KeyValueMachine,
  StoreClient,
  type Caller,
  type ClientRequest,
} from '../key-value/index.ts';
import type { BugSetup, PlantedBug } from '../../kit/protocol.ts';
import { Acceptor, type PaxosRecord } from './acceptor.ts';
import { Ballots } from './ballots.ts';
import { KeyValueServer } from './key-value-server.ts';
import { Learner } from './learner.ts';
import type { Value } from './value.ts';

/** The classes that a run instantiates. A planted bug replaces some of them with subclasses. */
export interface PaxosClasses {
  readonly server: typeof KeyValueServer;
  readonly client: typeof StoreClient;
}

export const CORRECT: PaxosClasses = { server: KeyValueServer, client: StoreClient };

class ForgetsPromises extends KeyValueServer {
  protected override redo(record: PaxosRecord): void {
    if (record.kind !== 'promised') super.redo(record);
  }
}

class IgnoresAccepted extends KeyValueServer {
  protected override valuesToPropose(): ReadonlyMap<number, Value> {
    return new Map();
  }
}

class TakesFirstReported extends KeyValueServer {
  protected override outranks(): boolean {
    return false;
  }
}

class AcceptsAnything extends Acceptor {
  override mayAccept(): boolean {
    return true;
  }
}

class AcceptsBelowPromise extends KeyValueServer {
  protected override createAcceptor(): Acceptor {
    return new AcceptsAnything();
  }
}

class HalfIsEnough extends KeyValueServer {
  protected override quorum(): number {
    return this.servers.length >> 1;
  }
}

class SharedBallots extends Ballots {
  override above(ballot: number): number {
    return ballot + 1;
  }
}

class PromisesTwice extends Acceptor {
  override mayPromise(ballot: number): boolean {
    return ballot >= this.promised;
  }
}

class SharesBallots extends KeyValueServer {
  protected override createBallots(serverIndex: number): Ballots {
    return new SharedBallots(serverIndex, this.servers.length);
  }

  protected override createAcceptor(): Acceptor {
    return new PromisesTwice();
  }
}

class LeavesGaps extends KeyValueServer {
  protected override gapValue(): null {
    return null;
  }
}

class SkippingLearner extends Learner {
  protected override next(): number | null {
    for (let slot = this.executed + 1; slot < this.chosen.length; slot += 1)
      if (this.chosen[slot] !== undefined) return slot;
    return null;
  }
}

class SkipsGaps extends KeyValueServer {
  protected override createLearner(): Learner {
    return new SkippingLearner(this.createMachine());
  }
}

class RepliesBeforeChosen extends KeyValueServer {
  protected override proposeCommand(caller: Caller, request: ClientRequest): void {
    const slot = this.nextSlot;
    super.proposeCommand(caller, request);
    const open = this.open.get(slot);
    if (open !== undefined && request.f === 'write')
      this.replyToCommand(caller, slot, open.value, { status: 'ok', value: null });
  }
}

class ReadsLocally extends KeyValueServer {
  protected override readsUnchecked(): boolean {
    return true;
  }
}

class ReadsTooSoon extends KeyValueServer {
  protected override knowsChosen(): boolean {
    return true;
  }
}

class SendsBeforeSync extends KeyValueServer {
  protected override whenDurable(then: () => void): void {
    super.whenDurable(() => undefined);
    then();
  }
}

class TrustsItsOwnValue extends KeyValueServer {
  protected override isChosenValue(): boolean {
    return true;
  }
}

class TrustsEmptyDisk extends KeyValueServer {
  protected override trustsEmptyDisk(): boolean {
    return true;
  }
}

class CampaignsImmediately extends KeyValueServer {
  protected override onRefused(...args: Parameters<KeyValueServer['onRefused']>): void {
    super.onRefused(...args);
    if (this.role === 'follower') this.campaign();
  }
}

class ForgetfulMachine extends KeyValueMachine {
  protected override isDuplicate(): boolean {
    return false;
  }
}

class ExecutesTwice extends KeyValueServer {
  protected override createMachine(): KeyValueMachine {
    return new ForgetfulMachine(this.config.sessionExpiryUs);
  }
}

/**
 * Every 500 ms, one follower misses the leader's heartbeats and starts an election. The leader
 * receives no message about that election and keeps leading.
 */
const unawareLeader: NonNullable<BugSetup['faults']> = [300, 800, 1_300, 1_800].flatMap((atMs) => [
  {
    id: `impatient-${atMs}`,
    at: `${atMs}ms`,
    kind: 'messages',
    from: 'leader',
    to: 'random 1',
    types: ['Heartbeat', 'Accept'],
    drop: '100%',
    for: '400ms',
    mayMiss: true,
  },
  {
    id: `unaware-${atMs}`,
    at: `${atMs}ms`,
    kind: 'messages',
    from: 'servers',
    to: 'leader',
    types: ['Prepare', 'Refused', 'Heartbeat', 'Accept'],
    drop: '100%',
    for: '400ms',
    mayMiss: true,
  },
]);

/** Takes servers down for 5 ms shortly after a server becomes a candidate. */
const briefOutages = (
  kind: string,
  target: string,
  times: readonly number[],
): NonNullable<BugSetup['faults']> =>
  times.map((nth) => ({
    id: `gone-${nth}`,
    when: { mark: 'candidate', nth },
    after: '20ms',
    kind,
    target,
    for: '5ms',
    mayMiss: true,
  }));

/**
 * Drops the leader's Accept messages briefly, lets later ones through, and then kills the leader.
 */
const gapThenLeaderCrash: NonNullable<BugSetup['faults']> = [500, 1_100, 1_700].flatMap((atMs) => [
  {
    id: `lost-${atMs}`,
    at: `${atMs}ms`,
    kind: 'messages',
    from: 'leader',
    types: ['Accept'],
    drop: '100%',
    for: '15ms',
    mayMiss: true,
  },
  { id: `dies-${atMs}`, at: `${atMs + 25}ms`, kind: 'kill', target: 'leader', for: '300ms' },
]);

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<PaxosClasses>[] = [
  {
    id: 'promise-forgotten',
    mutation: 'An acceptor forgets its promise when it restarts.',
    source: 'Lamport 2001, §2.2',
    caughtBy: ['promise-kept'],
    needs: ['a ballot', 'crash'],
    rarity: 'medium',
    setup: { faults: [...unawareLeader, ...briefOutages('kill', 'random 2', [2, 3, 4, 5])] },
    classes: { server: ForgetsPromises },
  },
  {
    id: 'accepted-values-ignored',
    mutation: 'A new leader proposes its own values for slots that already have accepted values.',
    source: 'Lamport 2001, §2.2, P2c',
    caughtBy: ['chosen-survives', 'agreement'],
    needs: ['a second leader'],
    rarity: 'easy',
    classes: { server: IgnoresAccepted },
  },
  {
    id: 'first-reported-value',
    mutation:
      'A new leader adopts the first reported value instead of the one with the highest ballot.',
    source: 'Lamport 2001, §2.2, P2c',
    caughtBy: ['chosen-survives', 'agreement'],
    needs: ['two leaders that propose for one slot, then a third leader'],
    rarity: 'easy',
    classes: { server: TakesFirstReported },
  },
  {
    id: 'accepts-below-promise',
    mutation: 'An acceptor accepts proposals below its promised ballot.',
    source: 'Lamport 2001, §2.2, P1a',
    caughtBy: ['promise-kept'],
    needs: ['a deposed leader that still acts as leader'],
    rarity: 'easy',
    classes: { server: AcceptsBelowPromise },
  },
  {
    id: 'half-is-enough',
    mutation: 'Half of the servers, rounded down, count as a majority.',
    source: 'Lamport 2001, §2.2',
    caughtBy: ['learned-is-chosen'],
    needs: [],
    rarity: 'easy',
    classes: { server: HalfIsEnough },
  },
  {
    id: 'shared-ballots',
    mutation:
      'Two servers can use the same ballot, and an acceptor promises it to both. (Either change alone is safe: Raft shares terms but grants one vote per term.)',
    source: 'Lamport 2001, §2.5',
    caughtBy: ['promise-kept', 'one-value-a-ballot'],
    needs: ['two concurrent candidates'],
    rarity: 'easy',
    classes: { server: SharesBallots },
  },
  {
    id: 'gaps-left-open',
    mutation: 'A new leader does not fill gaps in the log with no-ops.',
    source: 'Lamport 2001, §3',
    caughtBy: ['servers-catch-up', 'liveness'],
    needs: ['a leader crash after one command was lost and the next was delivered'],
    rarity: 'medium',
    setup: { faults: gapThenLeaderCrash },
    classes: { server: LeavesGaps },
  },
  {
    id: 'gaps-skipped',
    mutation: 'The learner skips an undecided slot and executes later ones.',
    source: 'Lamport 2001, §3',
    caughtBy: ['executed-in-order'],
    needs: [],
    rarity: 'easy',
    classes: { server: SkipsGaps },
  },
  {
    id: 'answered-before-chosen',
    mutation: 'A leader acknowledges a write as soon as it has proposed it.',
    source: 'Lamport 2001, §2.1',
    caughtBy: ['answered-when-chosen'],
    needs: [],
    rarity: 'easy',
    classes: { server: RepliesBeforeChosen },
  },
  {
    id: 'reads-at-deposed-leader',
    mutation: 'A leader serves reads without confirming that it is still the leader.',
    source: "Ongaro's dissertation, §6.4",
    caughtBy: ['reads-are-fresh', 'answers-follow-the-log', 'linearizable'],
    needs: ['partition, or a paused leader'],
    rarity: 'medium',
    classes: { server: ReadsLocally },
  },
  {
    id: 'reads-before-recovered',
    mutation: 'A new leader serves reads before the values recovered in phase 1 are chosen.',
    source: "Ongaro's dissertation, §6.4",
    caughtBy: ['reads-are-fresh', 'answers-follow-the-log', 'linearizable'],
    needs: ['a second leader'],
    rarity: 'medium',
    classes: { server: ReadsTooSoon },
  },
  {
    id: 'talks-before-disk',
    mutation: 'An acceptor sends promises and acceptances before they are synced to disk.',
    source: 'Lamport 2001, §2.5',
    caughtBy: ['persist-before-send'],
    needs: [],
    rarity: 'easy',
    classes: { server: SendsBeforeSync },
  },
  {
    id: 'own-value-trusted',
    mutation:
      'A server that learns that a slot is chosen uses its own accepted value, whatever its ballot.',
    source: 'Lamport 2001, §2.3',
    caughtBy: ['learned-is-chosen'],
    needs: ['a value that one server accepted and a later ballot replaced'],
    rarity: 'medium',
    classes: { server: TrustsItsOwnValue },
  },
  {
    id: 'wiped-acceptor-promises',
    mutation: 'A server that lost its disk rejoins as if it had made no promises.',
    source: 'Lamport 2001, §2.2',
    caughtBy: ['promise-kept'],
    needs: ['disk loss'],
    rarity: 'medium',
    setup: { faults: [...unawareLeader, ...briefOutages('disk-loss', 'random 1', [2, 3])] },
    classes: { server: TrustsEmptyDisk },
  },
  {
    id: 'duelling-proposers',
    mutation: 'A rejected proposer retries immediately with a higher ballot (dueling proposers).',
    source: 'Lamport 2001, §2.4; Fischer, Lynch, Paterson 1985',
    caughtBy: ['leader-within-bound', 'liveness'],
    needs: ['two proposers in lockstep'],
    rarity: 'hard',
    setup: { byScript: true },
    classes: { server: CampaignsImmediately },
  },
  {
    id: 'repeated-command-executed',
    mutation: 'A command that is chosen in two slots is executed twice.',
    source: "Ongaro's dissertation, §6.3",
    caughtBy: ['exactly-once'],
    needs: ['client timeouts'],
    rarity: 'easy',
    classes: { server: ExecutesTwice },
  },
];
