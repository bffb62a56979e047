import type { PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import { AgreeingNode } from '../quorum/agreeing-node.ts';

class TakesWhatIsOlderThanItsPromise extends AgreeingNode {
  protected override mayTake(): boolean {
    return true;
  }
}

class ReadsWhatMayBePassedOver extends AgreeingNode {
  protected override isSettled(): boolean {
    return true;
  }
}

const BALLOTS = { writes: 'quorum', clock: 'promised' };
/** One copy hears of values long before the others. */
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
    mutation: 'A copy takes a value of a lower ballot than the one that it has promised.',
    source: 'Lamport 2001, Paxos Made Simple, phase 2',
    caughtBy: ['linearizable'],
    needs: ['two ballots at once'],
    rarity: 'easy',
    setup: { config: BALLOTS, faults: [SLOW_TO_TWO] },
    classes: { agreeing: TakesWhatIsOlderThanItsPromise },
  },
  {
    id: 'reads-what-may-be-passed-over',
    mutation: 'A reader believes the newest value that it finds, whoever else has it.',
    source: 'Lamport 2001, Paxos Made Simple, phase 1',
    caughtBy: ['linearizable'],
    needs: ['a read during a write'],
    rarity: 'easy',
    setup: { config: BALLOTS, faults: [SLOW_TO_TWO] },
    classes: { agreeing: ReadsWhatMayBePassedOver },
  },
];
