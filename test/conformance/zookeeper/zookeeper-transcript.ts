import type { Stat } from '../../../src/protocols/locks/zookeeper/server/txn.ts';
import type { EventType } from '../../../src/protocols/locks/zookeeper/server/watches.ts';

/** The response to one step, and the watch events that both clients received during it. */
export interface Observed {
  readonly status: string;
  readonly path?: string | null;
  readonly data?: string | null;
  readonly children?: readonly string[] | null;
  readonly stat?: Stat | null;
  readonly results?: readonly {
    readonly status: string;
    readonly path?: string | null;
    readonly stat?: Stat | null;
  }[];
  /** The watch events of each client, in arrival order. */
  readonly events: readonly (readonly (readonly [EventType, string])[])[];
  /** For an expiry, whether the session ended within the expected time window. */
  readonly inWindow?: boolean;
}

/** The start and end of a run on the server's clock. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Formats a run so that two servers can be compared. Zxids become ranks, sessions become indexes,
 * and timestamps are only checked for consistency. Events caused by the end of a session are
 * sorted, because their order is undefined.
 */
export function transcript(
  observed: readonly Observed[],
  sessions: readonly number[],
  span: Span,
): readonly string[] {
  const zxids = new Set<number>();
  for (const { stat, results = [] } of observed)
    for (const one of [stat, ...results.map((result) => result.stat)])
      if (one !== null && one !== undefined)
        for (const zxid of [one.czxid, one.mzxid, one.pzxid]) zxids.add(zxid);
  const ranks = new Map([...zxids].sort((a, b) => a - b).map((zxid, rank) => [zxid, rank]));
  const statText = (stat: Stat): string => {
    const { czxid, mzxid, pzxid, ctime, mtime, ephemeralOwner } = stat;
    const owner = ephemeralOwner === 0 ? '-' : `session ${sessions.indexOf(ephemeralOwner)}`;
    const right =
      ctime >= span.fromMs &&
      ctime <= mtime &&
      mtime <= span.toMs &&
      (mzxid !== czxid || mtime === ctime);
    const counts = [stat.version, stat.cversion, stat.aversion, stat.dataLength, stat.numChildren];
    const order = [czxid, mzxid, pzxid].map((zxid) => ranks.get(zxid)!);
    return `${order.join(' ')} | ${counts.join(' ')} | ${owner}${right ? '' : ' | wrong times'}`;
  };
  return observed.map((one) => {
    const parts = [one.status];
    if (typeof one.path === 'string') parts.push(one.path);
    if (one.data !== undefined) parts.push(JSON.stringify(one.data));
    if (one.children !== undefined && one.children !== null)
      parts.push([...one.children].sort(byText).join(','));
    if (one.stat !== undefined && one.stat !== null) parts.push(`(${statText(one.stat)})`);
    for (const result of one.results ?? [])
      parts.push(
        `[${[result.status, result.path ?? '', result.stat ? statText(result.stat) : ''].join(' ').trim()}]`,
      );
    if (one.inWindow !== undefined)
      parts.push(one.inWindow ? 'in the window' : 'out of the window');
    for (const [client, events] of one.events.entries()) {
      if (events.length === 0) continue;
      const texts = events.map(([event, path]) => `${event} ${path}`);
      const ending = one.status === 'closed' || one.status === 'expired';
      parts.push(`c${client}: ${(ending ? texts.sort(byText) : texts).join(', ')}`);
    }
    return parts.join(' ');
  });
}

function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
