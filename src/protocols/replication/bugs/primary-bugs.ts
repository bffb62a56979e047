// Overview: Planted replication bugs for mutation testing, grouped by replication scheme. Each is a
// subclass that overrides a rule.

import type { NodeId } from '../../../sim/index.ts';
import type { PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import type { Position } from '../messages.ts';
import { Replica } from '../primary/replica.ts';

class AcksBeforeSync extends Replica {
  protected override localAckLength(): number {
    return this.writes.length;
  }
}

class CatchUpAcknowledges extends Replica {
  protected override countAcknowledged(_replica: NodeId, commonLength: number): number {
    return commonLength;
  }
}

class QuorumWithoutPrimary extends Replica {
  protected override needsOwnCopy(): boolean {
    return false;
  }
}

class FollowsTheShorterLog extends Replica {
  override mayVoteFor(): boolean {
    return true;
  }
}

class ServesWhenPartitioned extends Replica {
  protected override mayServe(): boolean {
    return this.role === 'primary';
  }
}

class IgnoresTheToken extends Replica {
  protected override checkSession(): null {
    return null;
  }
}

class TokenIgnoresEpoch extends Replica {
  protected override hasSeen({ length }: Position): boolean {
    return length <= this.writes.length;
  }
}

class SkipsMissedWrites extends Replica {
  protected override hasMissed(): boolean {
    return false;
  }
}

class LeadsAfterARestart extends Replica {
  protected override mayBegin(): boolean {
    return true;
  }
}

class FallsBackToAsync extends Replica {
  protected override mayFallBackToAsync(): boolean {
    return true;
  }
}

class LeadsWithEmptyDisk extends Replica {
  protected override mayBegin(): boolean {
    return this.epoch === 0;
  }
}

class ElectsInFirstEpoch extends Replica {
  override getReservedEpoch(): number {
    return 0;
  }
}

class ReadsRewindAtRestart extends Replica {
  protected override isBehindEarlierReads(): boolean {
    return false;
  }
}

class ReadsBeforeSync extends Replica {
  protected override commitsBySync(): boolean {
    return false;
  }
}

class ShipsBeforeSync extends Replica {
  protected override shipsAfterSync(): boolean {
    return false;
  }
}

/** Overrides the write mode in every scenario, including the multi-region ones. */
const ONE_PRIMARY = { writes: 'primary' };
const SAFE = { ...ONE_PRIMARY, acknowledge: 'majority', primaryShows: 'acknowledged' };

export const primaryBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'counts-before-the-disk',
    mutation: 'A replica acknowledges writes before they are synced to disk.',
    source: 'redis.io/docs: Redis persistence; classic',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['power loss of a majority'],
    rarity: 'medium',
    setup: {
      config: SAFE,
      faults: [
        // Slow fsyncs leave more writes unsynced when the power fails.
        { id: 'slow', at: '0s', kind: 'slow-disk', target: 'servers', factor: 20 },
        ...repeatAt(['1s', '2s', '3s'], { kind: 'power-loss', target: 'servers', for: '200ms' }),
      ],
    },
    classes: { replica: AcksBeforeSync },
  },
  {
    id: 'quorum-without-primary',
    mutation:
      'A primary that is never replaced acknowledges writes that only the replicas have synced.',
    source: 'a bug that this implementation had',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a stalled disk on the primary, and then a power loss'],
    rarity: 'hard',
    setup: {
      config: { ...SAFE, failover: 'none' },
      faults: [
        { id: 'stall', at: '500ms', for: '600ms', kind: 'stalled-disk', target: 'n1' },
        { id: 'outage', at: '1s', for: '200ms', kind: 'power-loss', target: 'n1' },
      ],
    },
    classes: { replica: QuorumWithoutPrimary },
  },
  {
    id: 'catch-up-acknowledges',
    mutation: "The primary counts the writes in a replica's catch-up request as synced.",
    source: 'a bug that this implementation had',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a lost message to a replica with a stalled disk', 'a power loss', 'a failover'],
    rarity: 'hard',
    setup: {
      serverNames: ['n1', 'n2', 'n3'],
      config: SAFE,
      faults: [
        { id: 'stall', at: '500ms', for: '600ms', kind: 'stalled-disk', target: ['n2', 'n3'] },
        { id: 'gaps', at: '500ms', for: '500ms', kind: 'messages', types: ['Ship'], drop: '40%' },
        { id: 'outage', at: '1s', for: '200ms', kind: 'power-loss', target: ['n2', 'n3'] },
        { id: 'failover', at: '1s', for: '2s', kind: 'kill', target: 'n1' },
      ],
    },
    classes: { replica: CatchUpAcknowledges },
  },
  {
    id: 'follows-the-shorter-log',
    mutation: 'Replicas vote for a new primary whose log is shorter than their own.',
    source: 'github.com/redis/redis/issues/6062',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a lagging replica and a primary failure'],
    rarity: 'medium',
    setup: { config: SAFE },
    classes: { replica: FollowsTheShorterLog },
  },
  {
    id: 'serves-on-when-cut-off',
    mutation: 'A primary keeps serving after it loses contact with a majority.',
    source: 'aphyr.com/posts/283',
    caughtBy: ['linearizable'],
    needs: ['a partition that isolates the primary with some clients'],
    rarity: 'medium',
    setup: {
      config: SAFE,
      faults: [
        {
          id: 'cut',
          at: '1s',
          kind: 'partition',
          groups: [
            ['n1', 'c1', 'c2'],
            ['n2', 'n3', 'c3', 'c4'],
          ],
          for: '2s',
        },
      ],
    },
    classes: { replica: ServesWhenPartitioned },
  },
  {
    id: 'ignores-the-token',
    mutation: 'A replica serves a session read without checking the session token.',
    source: 'Terry et al. 1994, session guarantees',
    caughtBy: ['pram', 'weak-causal', 'sequential'],
    needs: ['a lagging replica'],
    rarity: 'easy',
    setup: { config: { ...ONE_PRIMARY, reads: 'session', shipEvery: '50ms' } },
    classes: { replica: IgnoresTheToken },
  },
  {
    id: 'counts-what-was-seen',
    mutation: 'A session token contains a log position but not the failover epoch.',
    source: 'dev.mysql.com/doc: GTIDs instead of binary log positions',
    caughtBy: ['pram', 'weak-causal', 'sequential'],
    needs: ['a failover that loses writes'],
    rarity: 'medium',
    setup: {
      config: {
        ...ONE_PRIMARY,
        acknowledge: 1,
        primaryShows: 'applied',
        reads: 'session',
        shipEvery: '200ms',
      },
      faults: repeatAt(['1s', '2s', '3s', '4s'], { kind: 'kill', target: 'leader', for: '800ms' }),
    },
    classes: { replica: TokenIgnoresEpoch },
  },
  {
    id: 'applies-what-comes',
    mutation: 'A replica that missed writes applies later ones anyway.',
    source: 'dev.mysql.com/doc: replica_preserve_commit_order',
    caughtBy: ['same-order'],
    needs: ['a lost message'],
    rarity: 'easy',
    setup: { config: SAFE },
    classes: { replica: SkipsMissedWrites },
  },
  {
    id: 'leads-after-a-restart',
    mutation:
      'The original primary accepts writes after a restart, although another server has taken over.',
    source: 'redis.io/docs: Redis replication, when the primary has persistence turned off',
    caughtBy: ['acknowledged-kept', 'one-primary', 'linearizable'],
    needs: ['restart of the first server'],
    rarity: 'easy',
    setup: {
      config: SAFE,
      faults: [{ id: 'away', at: '1s', kind: 'kill', target: 'n1', for: '1500ms' }],
    },
    classes: { replica: LeadsAfterARestart },
  },
  {
    id: 'goes-on-alone',
    mutation:
      'When its replicas time out, the primary falls back to asynchronous replication although that is disabled.',
    source: 'dev.mysql.com/doc: rpl_semi_sync_source_timeout',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a partitioned primary and a failover'],
    rarity: 'easy',
    setup: {
      config: { ...SAFE, acknowledgeWithin: '50ms' },
      faults: repeatAt(['1s', '3s'], { kind: 'isolate', target: 'leader', for: '1s' }),
    },
    classes: { replica: FallsBackToAsync },
  },
  {
    id: 'begins-with-nothing',
    mutation:
      'The original primary restarts with an empty disk, and its replicas discard their data to follow it.',
    source:
      'redis.io/docs: Redis replication, Safety of replication when master has persistence turned off',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['disk loss on the first server'],
    rarity: 'easy',
    setup: {
      // Every replica has each write, so one lost disk must not lose data.
      config: { ...ONE_PRIMARY, acknowledge: 'all', primaryShows: 'acknowledged' },
      faults: [{ id: 'lost', at: '2s', kind: 'disk-loss', target: 'n1', for: '50ms' }],
    },
    classes: { replica: LeadsWithEmptyDisk },
  },
  {
    id: 'first-epoch-twice',
    mutation: 'An election awards epoch 1, which the first server takes without votes.',
    source: 'a bug that this implementation had',
    caughtBy: ['one-primary'],
    needs: ['a first server that is cut off from the start'],
    rarity: 'easy',
    setup: {
      config: SAFE,
      faults: [{ id: 'cut', at: '0s', kind: 'isolate', target: 'n1', for: '2s' }],
    },
    classes: { replica: ElectsInFirstEpoch },
  },
  {
    id: 'reads-rewind-at-restart',
    mutation:
      'A restarted replica serves pinned reads before it knows again what was acknowledged.',
    source: 'a bug that this implementation had',
    caughtBy: ['monotonic-reads'],
    needs: ['a read just after the restart of a replica'],
    rarity: 'hard',
    setup: {
      config: { ...SAFE, reads: 'pinned', copiesShow: 'acknowledged' },
      // The deletes of a random workload would also explain the empty state.
      byScript: true,
    },
    classes: { replica: ReadsRewindAtRestart },
  },
  {
    id: 'reads-before-sync',
    mutation: 'A primary that waits for no replica exposes a write before its fsync.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a read during the fsync of a write', 'a power loss'],
    rarity: 'hard',
    setup: { config: { ...ONE_PRIMARY, failover: 'none' }, byScript: true },
    classes: { replica: ReadsBeforeSync },
  },
  {
    id: 'ships-before-sync',
    mutation: 'A primary that is never replaced and waits for no replica ships unsynced writes.',
    source: 'a bug that this implementation had',
    caughtBy: ['sequential'],
    needs: ['a read at a replica during the fsync of the primary', 'a power loss'],
    rarity: 'hard',
    setup: { config: { ...ONE_PRIMARY, failover: 'none', reads: 'session' }, byScript: true },
    classes: { replica: ShipsBeforeSync },
  },
];

/** Repeats a fault at each of these times. */
export function repeatAt<Fault extends Readonly<Record<string, unknown>>>(
  times: readonly string[],
  fault: Fault,
): readonly (Fault & { readonly id: string; readonly at: string })[] {
  return times.map((at) => ({ id: `again-${at}`, at, ...fault }));
}
