import type { PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import type { Ship } from '../primary/messages.ts';
import { Replica } from '../primary/replica.ts';
import type { Round } from '../quorum/call-replicas.ts';
import type { QuorumMessage } from '../quorum/messages.ts';
import { QuorumNode } from '../quorum/quorum-node.ts';
import { RegionNode } from '../regions/region-node.ts';

class WriteAwaitsHeartbeat extends Replica {
  protected override shipsAtOnce(): boolean {
    return false;
  }
}

class AckAwaitsHeartbeat extends Replica {
  protected override reportProgress(): void {}
}

class CatchUpAwaitsHeartbeat extends Replica {
  protected override hasMissed(ship: Ship): boolean {
    return ship.entries.length === 0 && super.hasMissed(ship);
  }

  protected override selectNewEntries(ship: Ship): Ship['entries'] {
    return super.hasMissed(ship) ? [] : super.selectNewEntries(ship);
  }
}

class ChangeAwaitsHeartbeat extends RegionNode {
  protected override spreadChange(): void {}
}

class WritesOnlyToQuorum extends QuorumNode {
  protected override callQuorum<M extends QuorumMessage>(
    round: Omit<Round<M>, 'message' | 'timeoutUs'> & { readonly message: QuorumMessage },
  ): void {
    const count = round.message.type === 'Store' ? round.quorum : undefined;
    super.callQuorum({ ...round, copies: round.copies.slice(0, count) });
  }
}

class SkipsReadRepair extends QuorumNode {
  protected override repair(): void {}
}

class KeepsNoHints extends QuorumNode {
  protected override keepHint(): void {}
}

const CLASSIC = { source: 'classic', caughtBy: ['no-needless-wait'], rarity: 'easy' } as const;
const PRIMARY = { config: { writes: 'primary', acknowledge: 'majority' } };
const QUORUM = { config: { writes: 'quorum' } };

/** Bugs that only cost time, because a heartbeat or anti-entropy makes up for them. */
export const speedBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    ...CLASSIC,
    id: 'write-awaits-heartbeat',
    mutation: 'With shipEvery: 0s, the primary ships a write only with the next heartbeat.',
    needs: ['a write'],
    setup: PRIMARY,
    classes: { replica: WriteAwaitsHeartbeat },
  },
  {
    ...CLASSIC,
    id: 'ack-awaits-heartbeat',
    mutation: 'A replica acknowledges a synced write only in response to the next heartbeat.',
    needs: ['a write'],
    setup: PRIMARY,
    classes: { replica: AckAwaitsHeartbeat },
  },
  {
    ...CLASSIC,
    id: 'catch-up-awaits-heartbeat',
    mutation: 'A replica ignores writes after a gap, and asks to catch up only after a heartbeat.',
    needs: ['a lost or late message'],
    setup: PRIMARY,
    classes: { replica: CatchUpAwaitsHeartbeat },
  },
  {
    ...CLASSIC,
    id: 'change-awaits-heartbeat',
    mutation: 'With spread: log, a region sends its write only with the next heartbeat.',
    needs: ['a write'],
    setup: { config: { writes: 'regions' } },
    classes: { region: ChangeAwaitsHeartbeat },
  },
  {
    ...CLASSIC,
    id: 'writes-only-to-quorum',
    mutation: 'A coordinator sends a write to only W replicas, and leaves the rest to repair.',
    needs: ['a write'],
    setup: QUORUM,
    classes: { quorum: WritesOnlyToQuorum },
  },
  {
    ...CLASSIC,
    id: 'skips-read-repair',
    mutation: 'A read leaves a stale replica to anti-entropy.',
    needs: ['a replica that lacks a write'],
    setup: QUORUM,
    classes: { quorum: SkipsReadRepair },
  },
  {
    ...CLASSIC,
    id: 'keeps-no-hints',
    mutation: 'A coordinator keeps no hint for a replica that did not respond to a write.',
    needs: ['an unreachable replica'],
    setup: QUORUM,
    classes: { quorum: KeepsNoHints },
  },
];
