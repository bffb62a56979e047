import type { PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import { ChainNode } from '../chain/chain-node.ts';
import { Master } from '../chain/master.ts';
import { StoreClient } from '../client.ts';
import type { Change } from '../regions/messages.ts';
import { RegionNode } from '../regions/region-node.ts';

class IgnoresDependencies extends RegionNode {
  protected override hasDependencies(): boolean {
    return true;
  }
}

class LastCounterWins extends RegionNode {
  protected override mergeValue(change: Change): void {
    const { key, value } = change.stored;
    if (change.adds === null) super.mergeValue(change);
    else this.counters.set(key, value as number);
  }
}

class ServesWithoutLease extends ChainNode {
  protected override mayServe(): boolean {
    return true;
  }
}

class RemovesLastSyncedServer extends Master {
  protected override mayRemove(): boolean {
    return this.chain.members.length > 1;
  }
}

class GossipOmitsCounters extends RegionNode {
  protected override listIncrements(): readonly Change[] {
    return [];
  }
}

class GossipUnacknowledged extends RegionNode {
  protected override mustAcknowledgeState(): boolean {
    return false;
  }
}

class PinnedBeforeTail extends StoreClient {
  protected override mayChooseReplica(): boolean {
    return true;
  }
}

class ComparesWithoutLease extends ChainNode {
  protected override mayFailComparison(): boolean {
    return true;
  }
}

const CHAIN = { config: { writes: 'chain' }, serverNames: ['master', 'a', 'b', 'c'] };

export const regionBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'applies-before-what-it-follows',
    mutation: 'A region applies a change before its causal dependencies.',
    source: 'Lloyd et al. 2011 (COPS)',
    caughtBy: ['causal-convergence'],
    needs: ['a slow or broken link between two of three regions'],
    rarity: 'medium',
    setup: {
      config: { writes: 'regions', causal: true },
      faults: [{ id: 'slow', at: '100ms', kind: 'messages', from: 'n1', to: 'n3', delay: '300ms' }],
    },
    classes: { region: IgnoresDependencies },
  },
  {
    id: 'last-counter-wins',
    mutation:
      "A region overwrites its counter with another region's total instead of adding the increment.",
    source: 'Shapiro et al. 2011, G-counter',
    caughtBy: ['copies-agree'],
    needs: ['concurrent increments in two regions'],
    rarity: 'easy',
    setup: { config: { writes: 'regions', merge: 'counters' } },
    classes: { region: LastCounterWins },
  },
  {
    id: 'answers-without-the-promise',
    mutation: 'A tail that the master has replaced still serves reads.',
    source: 'van Renesse & Schneider 2004',
    caughtBy: ['linearizable'],
    needs: ['a tail that clients can reach but the master cannot'],
    rarity: 'medium',
    setup: {
      ...CHAIN,
      faults: [
        {
          id: 'cut',
          at: '1s',
          kind: 'partition',
          groups: [
            ['c', 'c1', 'c2'],
            ['master', 'a', 'b', 'c3', 'c4'],
          ],
          for: '2s',
        },
      ],
    },
    classes: { chain: ServesWithoutLease },
  },
  {
    id: 'removes-whoever-is-silent',
    mutation: 'The master removes the last up-to-date server because a new, empty one has joined.',
    source: 'van Renesse & Schneider 2004, §3',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['servers that crash one after another'],
    rarity: 'medium',
    setup: {
      ...CHAIN,
      faults: [
        { id: 'two-away', at: '1s', kind: 'kill', target: ['b', 'c'], for: '1500ms' },
        { id: 'the-last', at: '2400ms', kind: 'kill', target: 'a', for: '2s' },
      ],
    },
    classes: { master: RemovesLastSyncedServer },
  },
  {
    id: 'gossip-omits-counters',
    mutation: 'The state that a region gossips lacks its counters.',
    source: 'a bug that this implementation had',
    caughtBy: ['copies-agree'],
    needs: ['an increment'],
    rarity: 'easy',
    setup: { config: { writes: 'regions', spread: 'gossip', merge: 'counters' } },
    classes: { region: GossipOmitsCounters },
  },
  {
    id: 'gossip-unacknowledged',
    mutation: 'A region never acknowledges the writes that it receives by gossip.',
    source: 'a bug that this implementation had',
    caughtBy: ['liveness'],
    needs: ['a write that waits for another region'],
    rarity: 'easy',
    setup: { config: { writes: 'regions', spread: 'gossip', acknowledge: 'majority' } },
    classes: { region: GossipUnacknowledged },
  },
  {
    id: 'pinned-before-tail',
    mutation: 'A client keeps reading from a server of the chain that serves no reads.',
    source: 'a bug that this implementation had',
    caughtBy: ['liveness'],
    needs: ['reads: pinned'],
    rarity: 'easy',
    setup: { ...CHAIN, config: { writes: 'chain', reads: 'pinned' } },
    classes: { client: PinnedBeforeTail },
  },
  {
    id: 'compares-without-lease',
    mutation: 'A head that the master has replaced fails a cas against its stale value.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a cas at a head that the master cannot reach'],
    rarity: 'hard',
    setup: { ...CHAIN, byScript: true },
    classes: { chain: ComparesWithoutLease },
  },
];
