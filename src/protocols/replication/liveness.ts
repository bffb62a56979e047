import type { CoreRule, IdleState } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import { StoreServer } from './server.ts';

export const idleState: IdleState<StoreConfig> = {
  retentionUs: ({ applyDelayUs }) => applyDelayUs,
  listTables: (program) => (program instanceof StoreServer ? program.listTables() : []),
};

export const quorumCore: CoreRule<StoreConfig> = {
  suffices: ({ acknowledge, leastReplicas }, servers, core) =>
    core.length >= Math.max((servers.length >> 1) + 1, acknowledge, leastReplicas + 1),
  excuse: ({ writes, causal, failover, fenced, reads }) => {
    if (writes === 'regions' && causal)
      return 'a session may depend on a write that only a region outside the core has';
    if (writes !== 'primary') return `writes: ${writes} defines no quorum core`;
    if (failover === 'none') return 'the primary may be outside the core (failover: none)';
    if (!fenced) return 'a primary outside the core keeps its clients (fenced: false)';
    return reads === 'pinned' || reads === 'random'
      ? `a client may read outside the core (reads: ${reads})`
      : null;
  },
  // A primary that reaches only a part of the core keeps that part from voting.
  disturbed: () => true,
};
