import type { RedisRequest } from '../../../../redis/index.ts';
import { ResourceNode } from '../../common/index.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ResourceForgetsToken extends ResourceNode {
  protected override recover(record: Parameters<ResourceNode['recover']>[0]): void {
    super.recover({ ...record, token: null });
  }
}

/** Tokens are issued and sent, but never compared. */
class TokensIgnored extends ResourceNode {
  protected override isOlder(): boolean {
    return false;
  }
}

class TokensAsText extends ResourceNode {
  protected override isOlder(token: number, maxToken: number): boolean {
    return String(token) < String(maxToken);
  }
}

class TokenNotWrittenBack extends RedLock {
  protected override writesTokenBack(): boolean {
    return false;
  }
}

class TokenAcceptedTwice extends RedLock {
  protected override writeBackRequest(counter: string, token: number): RedisRequest {
    return { type: 'Fence', command: ['EVALSHA', 'fence', '1', counter, String(token)] };
  }
}

export const fencingBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'resource-forgets-token',
    mutation: 'the resource stores the highest token only in memory',
    source: 'derived',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update'],
    needs: ['fence', 'pause longer than the ttl', 'the resource restarts during the pause'],
    rarity: 'medium',
    classes: { resource: ResourceForgetsToken },
  },
  {
    id: 'tokens-as-text',
    mutation: 'the resource compares tokens as strings, so "9" > "10"',
    source: 'derived',
    caughtBy: ['newest-token-accepted', 'liveness'],
    needs: ['fence', 'ten grants'],
    rarity: 'easy',
    classes: { resource: TokensAsText },
  },
  {
    id: 'token-not-written-back',
    mutation: 'uses the highest counter of a quorum plus one without writing it back',
    source: 'Kleppmann 2016',
    caughtBy: ['token-monotone'],
    needs: ['fence: quorum-max-writeback'],
    rarity: 'easy',
    classes: { lock: TokenNotWrittenBack },
  },
  {
    id: 'token-accepted-twice',
    mutation: 'counts a write-back as a vote although another client stored the same token first',
    source: 'derived',
    caughtBy: ['token-monotone'],
    needs: ['fence: quorum-max-writeback', 'a clock jump between the read and the write-back'],
    rarity: 'medium',
    classes: { lock: TokenAcceptedTwice },
  },
  {
    id: 'tokens-ignored',
    mutation: 'the resource applies writes regardless of their token',
    source: 'Kleppmann 2016',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update'],
    needs: ['fence', 'a pause or a write delay longer than the ttl'],
    rarity: 'easy',
    classes: { resource: TokensIgnored },
  },
];
