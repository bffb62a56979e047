import { ResourceNode } from '../../common/index.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ResourceForgetsToken extends ResourceNode {
  protected override recover(record: Parameters<ResourceNode['recover']>[0]): void {
    super.recover({ ...record, token: null });
  }
}

/** Tokens are given out and carried, and nobody looks at them. */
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

export const fencingBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'resource-forgets-token',
    mutation: 'the resource keeps the greatest token in memory only',
    source: 'derived',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update'],
    needs: ['fence', 'pause longer than the ttl', 'the resource restarts meanwhile'],
    rarity: 'medium',
    classes: { resource: ResourceForgetsToken },
  },
  {
    id: 'tokens-as-text',
    mutation: 'the resource compares tokens as text: "9" > "10"',
    source: 'derived',
    caughtBy: ['newest-token-accepted', 'liveness'],
    needs: ['fence', 'ten grants'],
    rarity: 'easy',
    classes: { resource: TokensAsText },
  },
  {
    id: 'token-not-written-back',
    mutation: 'takes the greatest counter of a quorum plus one and does not write it back',
    source: 'Kleppmann 2016',
    caughtBy: ['token-monotone'],
    needs: ['fence: quorum-max-writeback'],
    rarity: 'easy',
    classes: { lock: TokenNotWrittenBack },
  },
  {
    id: 'tokens-ignored',
    mutation: 'the resource applies writes whatever their token',
    source: 'Kleppmann 2016',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update'],
    needs: ['fence', 'pause longer than the ttl, or a write as late as that'],
    rarity: 'easy',
    classes: { resource: TokensIgnored },
  },
];
