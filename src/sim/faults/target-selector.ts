/**
 * Selects the nodes that a fault affects. It is resolved when the fault starts, with the fault's
 * own random stream.
 */
export type TargetSelector =
  /** `role` is set if the scenario selected the nodes by a role that they keep for the whole run. */
  | { readonly kind: 'nodes'; readonly names: readonly string[]; readonly role?: string }
  /**
   * The server that claims the role with the highest rank (the Raft leader of the highest term).
   */
  | { readonly kind: 'role'; readonly role: string }
  /** The one of `regions` that has the node with this role. */
  | {
      readonly kind: 'region';
      readonly role: string;
      readonly regions: readonly (readonly string[])[];
    }
  /** Every server that is up and does not hold the role `leader`. */
  | { readonly kind: 'followers' }
  /**
   * The primary of a replicated server, or its other running members. If several shards match, one
   * is picked at random.
   */
  | { readonly kind: 'primary' | 'replicas'; readonly service: string; readonly shard?: string }
  /** `count` random servers. */
  | { readonly kind: 'random'; readonly count: number }
  /** `count` random clients. */
  | { readonly kind: 'random-clients'; readonly count: number }
  /** A random set of the quorum's servers, of the largest size below half. */
  | { readonly kind: 'minority' }
  /** A random set of the quorum's servers, of the smallest size above half. */
  | { readonly kind: 'majority' }
  | { readonly kind: 'servers' }
  | { readonly kind: 'clients' };

/** Returns whether the nodes that a selector matches are only known when the fault starts. */
export function isDynamicSelector({ kind }: TargetSelector): boolean {
  return kind !== 'nodes' && kind !== 'servers' && kind !== 'clients';
}

/** The keywords that select fault targets. They cannot be node names. */
export const TARGET_KEYWORDS: readonly string[] = [
  'leader',
  'follower',
  'candidate',
  'followers',
  'servers',
  'clients',
  'minority',
  'majority',
  'all',
];
