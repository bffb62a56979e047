import type { PlantedBug } from '../../kit/protocol.ts';
import { ChainNode } from '../chain/chain-node.ts';
import type { StoreClasses } from '../node.ts';
import { Replica } from '../primary/replica.ts';
import { repeatAt } from './primary-bugs.ts';

class TicketsStartAgain extends Replica {
  protected override toTicket(count: number): number {
    return count;
  }
}

class RejoinsFormerChain extends ChainNode {
  protected override isCurrentGeneration(): boolean {
    return true;
  }
}

const SOURCE = 'a bug that this implementation had';
const COPIES = { id: 'copies', at: '0s', kind: 'late', duplicate: '100%' };
const RESTART = { kind: 'kill', target: 'random 1', for: '1ms' };

/** Bugs in which a server takes a message from before its restart for a current one. */
export const lateMessageBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'tickets-start-again',
    mutation: 'After a restart, a replica takes a late response for that to its catch-up request.',
    source: SOURCE,
    caughtBy: ['same-order', 'acknowledged-kept', 'copies-agree', 'linearizable'],
    needs: ['a restart of a replica', 'a late copy of its previous catch-up'],
    rarity: 'hard',
    classes: { replica: TicketsStartAgain },
    setup: {
      serverNames: ['n1', 'n2', 'n3'],
      config: { acknowledge: 'majority', primaryShows: 'acknowledged' },
      faults: [
        { ...COPIES, types: ['Copy'], delay: ['500ms', '1500ms'] },
        { id: 'slow', at: '400ms', kind: 'messages', types: ['Follow'], delay: '400ms' },
        ...repeatAt(['500ms', '1s'], RESTART),
      ],
    },
  },
  {
    id: 'rejoins-former-chain',
    mutation: 'After a restart, a server takes its former place in the chain from a late message.',
    source: SOURCE,
    caughtBy: ['acknowledged-kept', 'linearizable', 'same-order'],
    needs: ['a restart of the tail', 'late copies of its lease and its catch-up'],
    rarity: 'hard',
    classes: { chain: RejoinsFormerChain },
    setup: {
      serverNames: ['master', 'n1', 'n2'],
      config: { writes: 'chain' },
      faults: [
        { ...COPIES, types: ['Chain', 'Rest'], delay: ['150ms', '350ms'] },
        { id: 'slow', at: '150ms', kind: 'messages', types: ['Renew', 'Join'], delay: '300ms' },
        { id: 'restart', at: '200ms', ...RESTART, target: 'n2' },
      ],
    },
  },
];
