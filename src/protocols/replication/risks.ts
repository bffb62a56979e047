import { CONSISTENCIES, impliedBy, type Consistency } from '../../checker/index.ts';
import { selectFaults } from '../../sim/index.ts';
import type { Risk } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import { getConsistency, SESSION_GUARANTEES } from './consistency.ts';

type Cause = readonly [settings: readonly string[], reason: string];

export function listRisks(config: StoreConfig, serverCount: number): Risk[] {
  const levels = getConsistency(config);
  const kept = levels.flatMap((level) => [level, ...impliedBy(level)]);
  const lost = CONSISTENCIES.filter((level: Consistency) => !kept.includes(level));
  const stale = levels.includes('linearizable') ? null : explainStaleReads(config);
  // A client that sees a loss starts a new session.
  const exposed = levels.filter((level) => !SESSION_GUARANTEES.includes(level));
  // A single server has nothing to disagree with.
  const isRare = serverCount === 1;
  const risks: Risk[] = listLosses(config, serverCount).map(([settings, reason]) => ({
    settings,
    reason,
    properties: ['acknowledged-kept', ...exposed],
    isTraced: true,
    isRare,
  }));
  if (stale !== null)
    risks.push({
      settings: stale[0],
      reason: stale[1],
      properties: ['linearizable', ...lost],
      isRare,
    });
  if (config.writes === 'primary' && !isRare && exposed.length > 0)
    for (const [settings, reason] of listExposures(config))
      risks.push({ settings, reason, properties: exposed, isTraced: true, isRare: stale !== null });
  if (config.writes === 'quorum' && config.antiEntropyUs === 0)
    risks.push({
      settings: ['antiEntropy'],
      reason: 'a replica that missed a write may never get it (antiEntropy: 0s)',
      properties: ['copies-agree'],
      isTraced: true,
      isRare: true,
    });
  if (servesByLease(config))
    risks.push({
      settings: [],
      reason: 'a replaced server answers reads until its own clock ends its lease',
      properties: ['linearizable', 'sequential', 'one-primary'],
      assumption: 'clocks do not stop',
      faults: selectFaults(['freezes-clock']),
      isRare: true,
    });
  return risks;
}

function servesByLease({ writes, reads, failover }: StoreConfig): boolean {
  return writes === 'chain' || (writes === 'primary' && reads === 'primary' && failover !== 'none');
}

function explainStaleReads(config: StoreConfig): Cause {
  const { writes, reads, copies, readCopies, writeCopies, sloppy, clock, repair } = config;
  if (writes === 'regions')
    return [['writes'], 'a region answers without asking the others (writes: regions)'];
  if (writes !== 'quorum') return [['reads'], `a replica may lag behind (reads: ${reads})`];
  if (readCopies + writeCopies <= copies)
    return [
      ['readCopies', 'writeCopies', 'copies'],
      `a read of ${readCopies} and a write of ${writeCopies} of ${copies} replicas need not intersect (readCopies, writeCopies)`,
    ];
  if (sloppy) return [['sloppy'], 'sloppy quorums need not intersect (sloppy: true)'];
  return clock === 'asked'
    ? [['repair'], `a read may return a write that a later read misses (repair: ${repair})`]
    : [['clock'], `an older write may get the newer version (clock: ${clock})`];
}

/** Lists the ways to lose an acknowledged write. */
function listLosses(config: StoreConfig, serverCount: number): Cause[] {
  const { writes, flush, failover, acknowledge, successor, promotedBy } = config;
  const fallsBack = config.acknowledgeWithinUs > 0 && config.afterThat === 'asynchronous';
  const hasFailover = writes === 'primary' && failover !== 'none';
  const isPartial = acknowledge < serverCount;
  return select([
    [
      hasFailover && acknowledge > 1 && config.copyHas === 'received',
      'copyHas',
      'a replica acknowledges a write that a restart may lose (copyHas: received)',
    ],
    [
      flush !== 'always' && (writes === 'primary' || writes === 'quorum'),
      'flush',
      `a power loss takes the writes that await an fsync (flush: ${flush})`,
    ],
    [
      hasFailover && acknowledge <= (serverCount - 1) >> 1,
      'acknowledge',
      `a new primary may lack an acknowledged write (acknowledge: ${acknowledge})`,
    ],
    [
      hasFailover && fallsBack,
      'afterThat',
      'a primary that has stopped waiting acknowledges writes alone (afterThat: asynchronous)',
    ],
    [
      hasFailover && isPartial && successor === 'any',
      'successor',
      'a replica that lacks a write may take over (successor: any)',
    ],
    [
      hasFailover && isPartial && promotedBy === 'manager',
      'promotedBy',
      'a replica that lacks a write may be promoted without a majority (promotedBy: manager)',
    ],
  ]);
}

/** Lists the ways in which a read can be wrong although no acknowledged write is lost. */
function listExposures(config: StoreConfig): Cause[] {
  const { fenced, reads, acknowledge, primaryShows, newPrimaryShows, copiesShow } = config;
  const hasFailover = config.failover !== 'none';
  const exposes = (setting: string): string =>
    `a read may see a write that a failover then loses (${setting}: applied)`;
  return select([
    [hasFailover && !fenced, 'fenced', 'a deposed primary still serves reads (fenced: false)'],
    [
      hasFailover && acknowledge > 1 && primaryShows === 'applied',
      'primaryShows',
      exposes('primaryShows'),
    ],
    [
      hasFailover && primaryShows !== 'applied' && newPrimaryShows === 'applied',
      'newPrimaryShows',
      exposes('newPrimaryShows'),
    ],
    [
      hasFailover && reads !== 'primary' && copiesShow === 'applied',
      'copiesShow',
      exposes('copiesShow'),
    ],
    [reads === 'pinned', 'reads', 'a replica serves writes before its fsync (reads: pinned)'],
  ]);
}

function select(
  causes: readonly (readonly [applies: boolean, setting: string, reason: string])[],
): Cause[] {
  return causes.flatMap(([applies, setting, reason]) => (applies ? [[[setting], reason]] : []));
}
