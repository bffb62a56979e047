import type { PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import { CasPaxosNode } from '../quorum/cas-paxos-node.ts';

class AcceptsBelowPromise extends CasPaxosNode {
  protected override mayAccept(): boolean {
    return true;
  }
}

class ReadsUnchosenValue extends CasPaxosNode {
  protected override isSettled(): boolean {
    return true;
  }
}

class BackoffStaysShort extends CasPaxosNode {
  protected override getMaxBackoffUs(ballotUs: number): number {
    return ballotUs;
  }
}

const BALLOTS = { writes: 'quorum', clock: 'promised' };
/** Delays writes to two replicas, so that the third has each value long before them. */
const SLOW_TO_TWO = {
  id: 'slow',
  at: '100ms',
  kind: 'messages',
  types: ['Store'],
  to: ['n2', 'n3'],
  delay: '100ms',
};

export const agreementBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'takes-what-is-older-than-its-promise',
    mutation: 'A replica accepts a value whose ballot is lower than the one that it promised.',
    source: 'Lamport 2001, Paxos Made Simple, phase 2',
    caughtBy: ['linearizable'],
    needs: ['two concurrent ballots'],
    rarity: 'easy',
    setup: { config: BALLOTS, faults: [SLOW_TO_TWO] },
    classes: { agreeing: AcceptsBelowPromise },
  },
  {
    id: 'reads-what-may-be-passed-over',
    mutation: 'A read returns the newest value that it finds, even if no quorum has accepted it.',
    source: 'Lamport 2001, Paxos Made Simple, phase 1',
    caughtBy: ['linearizable'],
    needs: ['a read during a write'],
    rarity: 'easy',
    setup: { config: BALLOTS, faults: [SLOW_TO_TWO] },
    classes: { agreeing: ReadsUnchosenValue },
  },
  {
    id: 'backoff-stays-short',
    mutation:
      'The backoff after a failed ballot stays so short that proposers keep preempting each other.',
    source: 'a bug that this implementation had',
    caughtBy: ['copies-agree', 'liveness'],
    needs: ['many clients on one key', 'reads that must write'],
    rarity: 'medium',
    setup: { config: { ...BALLOTS, writeCopies: 'all', readCopies: 1 }, byScript: true },
    classes: { agreeing: BackoffStaysShort },
  },
];
