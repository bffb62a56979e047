import type { RedisRequest } from '../../../../redis/index.ts';
import type { Lock } from '../client/lock.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class LocksTheFirstOnly extends RedLock {
  protected override setRequest(key: string, value: string): RedisRequest {
    return { type: 'Set', command: ['SET', key, value, 'NX', 'PX', this.ttlText()] };
  }
}

class ReleasesTheFirstOnly extends RedLock {
  protected override releaseRequest(key: string, value: string): RedisRequest {
    return { type: 'Release', command: ['EVALSHA', 'release', '1', key, value] };
  }
}

class ExtendsTheFirstOnly extends RedLock {
  protected override extendRequest({ key, grant }: Lock): RedisRequest {
    return { type: 'Extend', command: ['EVALSHA', 'extend', '1', key, grant, this.ttlText()] };
  }
}

const SOURCE = 'node-redlock, acquire(resources): every script is given all keys';
const setup = {
  serverNames: ['r1', 'r2', 'r3', 'r4', 'r5', 'store'],
  config: {
    alsoLocks: { x: ['y'], y: ['x'] },
    aof: 'always',
    ttl: '1s',
    fence: 'quorum-max-writeback',
    checkBelief: false,
  },
  nemesis: 'clients',
};

export const setBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'locks-the-first-only',
    mutation: 'locks only the first of several resources and assumes that all are locked',
    source: SOURCE,
    caughtBy: ['all-or-nothing'],
    needs: ['alsoLocks'],
    rarity: 'easy',
    classes: { lock: LocksTheFirstOnly },
    setup,
  },
  {
    id: 'releases-the-first-only',
    mutation: 'releases only the first of several resources and leaves the others to expire',
    source: SOURCE,
    caughtBy: ['all-or-nothing'],
    needs: ['alsoLocks'],
    rarity: 'easy',
    classes: { lock: ReleasesTheFirstOnly },
    setup,
  },
  {
    id: 'extends-the-first-only',
    mutation:
      'extends only the first of several resources, so the others expire while they are held',
    source: SOURCE,
    caughtBy: ['all-or-nothing', 'mutual-exclusion-grant', 'mutual-exclusion-belief'],
    needs: ['alsoLocks', 'extend: auto or watchdog', 'a hold longer than the ttl'],
    rarity: 'easy',
    classes: { lock: ExtendsTheFirstOnly },
    setup: { ...setup, config: { ...setup.config, extend: 'watchdog', hold: ['1ms', '3s'] } },
  },
];
