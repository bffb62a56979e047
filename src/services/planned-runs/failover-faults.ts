// The faults that a plan injects at calls to a replicated server.

import { selectPrimary, splitFromCluster } from '../auto/failover-themes.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import type { CallSite } from './call-sites.ts';
import type { SiteFault } from './fault-table.ts';
import { hasSlots } from '../../sim/index.ts';

function weighDataCall(site: CallSite, weight: number): number {
  const { caller, callee, isHousekeeping } = site;
  return caller.role === 'service' && callee.cluster !== null && !isHousekeeping ? weight : 0;
}

export const FAILOVER_FAULTS: readonly SiteFault[] = [
  {
    family: 'failover',
    scope: 'callee',
    stage: 'delivered',
    weigh: (site) =>
      weighDataCall(site, site.callee.isPrimary && site.callee.cluster?.canFailOver ? 1.5 : 0),
    strike: ({ cluster }) => ({
      action: { kind: 'failover', target: selectPrimary(cluster!) },
      text: `requested a failover of ${cluster!.name}`,
    }),
  },
  {
    family: 'redirection',
    scope: 'connection',
    stage: 'delivered',
    length: 'short',
    weigh: (site) => {
      const { cluster } = site.callee;
      const hasKey = cluster !== null && hasSlots(cluster) && site.calls[0]!.data.length > 0;
      return weighDataCall(site, hasKey ? 1 : 0);
    },
    strike: ({ cluster }) => ({
      action: { kind: 'move-slot', target: selectPrimary(cluster!) },
      text: "began to move the key's slot to another master",
    }),
  },
  {
    // A primary acknowledges a write that it later loses, and a replica answers with stale data.
    family: 'failover',
    scope: 'callee',
    stage: 'sent',
    length: 'longest',
    weigh: (site) => weighDataCall(site, site.isWrite ? 1.5 : 0.6),
    strike: ({ cluster, callee, forUs }) => ({
      action: splitFromCluster(cluster!, callee),
      text: `cut ${callee} off from its cluster for ${formatDuration(forUs)}`,
    }),
  },
  {
    // The connection to the old primary hangs while the cluster moves on.
    family: 'failover',
    scope: 'callee',
    stage: 'sent',
    length: 'longest',
    isPerChannel: true,
    weigh: (site) => weighDataCall(site, site.callee.isPrimary ? 1 : 0),
    strike: ({ callee, forUs }) => ({
      action: { kind: 'isolate', target: { kind: 'nodes', names: [callee] } },
      text: `isolated ${callee} for ${formatDuration(forUs)}`,
    }),
  },
];
