import type { ArrivedWrite, HeldLockSpan, LockRelease } from '../../../protocols/index.ts';
import type { LockData } from '../../../report/html/report-data.ts';
import type { LockWait } from '../../../report/trace/lock-waits.ts';

export interface Span {
  readonly fromUs: number;
  /** Infinity if the span lasted until the end of the run. */
  readonly toUs: number;
}

/** A period in which a client believed that it held a lock. */
export interface Hold extends Span, Pick<HeldLockSpan, 'client' | 'key' | 'token' | 'shared'> {
  /** The end of the valid part. It is less than `toUs` if the grant ended before the belief. */
  readonly validUntilUs: number;
}

export type Wait = Span & Omit<LockWait, 'toUs'>;

export interface Write extends ArrivedWrite {
  /** The earlier write whose increment this one lost. */
  readonly overwrites: Write | undefined;
}

/** A period in which two clients believed that they held a lock that they must not share. */
interface Overlap extends Span {
  readonly older: Hold;
  readonly newer: Hold;
}

/** The history of one lock. Each list is in time order. */
export interface LockActivity {
  readonly key: string;
  readonly holds: readonly Hold[];
  readonly waits: readonly Wait[];
  readonly writes: readonly Write[];
  readonly releases: readonly LockRelease[];
  readonly overlaps: readonly Overlap[];
}

/**
 * Leaves out the final reads that succeeded. They follow the fault phase, often long after the
 * scenario's own requests.
 */
export function omitFinalReads(locks: LockData, healUs: number): LockData {
  const { holds, waits, writes, releases = [] } = locks;
  const finals = waits.filter(({ fromUs, isGranted }) => fromUs >= healUs && isGranted);
  const isFinal = ({ client }: Pick<LockWait, 'client'>, atUs: number): boolean =>
    finals.some((wait) => wait.client === client && wait.fromUs <= atUs);
  const own = holds.filter((hold) => !isFinal(hold, hold.fromUs));
  const finalHolds = holds.filter((hold) => isFinal(hold, hold.fromUs));
  const firstFinalUs = finalHolds[0]?.fromUs ?? Infinity;
  // A final read that overlaps an earlier writer is part of what went wrong.
  const overlapsFinal = ({ key, beliefEndUs, shared }: HeldLockSpan): boolean =>
    shared !== true &&
    finalHolds.some((one) => one.key === key && one.fromUs < (beliefEndUs ?? Infinity));
  if (finals.length === waits.length || own.some(overlapsFinal)) return locks;
  return {
    holds: own,
    waits: waits.filter((wait) => !finals.includes(wait)),
    writes: writes.filter((write) => !isFinal(write, write.atUs)),
    releases: releases.filter(({ atUs }) => atUs < firstFinalUs),
  };
}

export function groupByLock({ holds, waits, writes, releases = [] }: LockData): LockActivity[] {
  const keys = new Set([...waits, ...holds].map(({ key }) => key));
  return [...keys].map((key) => {
    const isOfLock = (item: { readonly key: string }): boolean => item.key === key;
    const ownHolds = holds.filter(isOfLock).map(toHold);
    return {
      key,
      holds: ownHolds,
      waits: waits.filter(isOfLock).map((wait) => ({ ...wait, toUs: wait.toUs ?? Infinity })),
      writes: markLostWrites(writes.filter(isOfLock)),
      releases: releases.filter(isOfLock),
      overlaps: findOverlaps(ownHolds),
    };
  });
}

function toHold(span: HeldLockSpan): Hold {
  const toUs = span.beliefEndUs ?? Infinity;
  const validUntilUs = Math.max(span.fromUs, Math.min(span.grantEndUs ?? toUs, toUs));
  return { ...span, toUs, validUntilUs };
}

function markLostWrites(arrived: readonly ArrivedWrite[]): Write[] {
  const applied: Write[] = [];
  return arrived.map((one) => {
    const { value = Infinity, replaced = 0 } = one;
    const lostCount = Math.max(0, replaced - value + 1);
    const lost = lostCount === 0 ? [] : applied.slice(-lostCount);

    const write = { ...one, overwrites: lost.at(-1) };
    if (one.outcome !== 'refused') applied.push(write);
    return write;
  });
}

function findOverlaps(holds: readonly Hold[]): Overlap[] {
  let active: Hold[] = [];
  return holds.flatMap((newer) => {
    active = [...active.filter(({ toUs }) => toUs > newer.fromUs), newer];
    return active
      .filter(
        ({ client, shared }) =>
          client !== newer.client && !(shared === true && newer.shared === true),
      )
      .map((older) => ({
        older,
        newer,
        fromUs: newer.fromUs,
        toUs: Math.min(older.toUs, newer.toUs),
      }));
  });
}

/** Formats the length of a span with three significant digits. */
export function formatLength({ fromUs, toUs }: Span): string {
  const ms = (toUs - fromUs) / 1_000;
  return ms >= 1_000
    ? `${Number((ms / 1_000).toPrecision(3))} s`
    : `${Number(ms.toPrecision(3))} ms`;
}

export function isUnsafe({ outcome, overwrites }: Write): boolean {
  return outcome === 'harmful' || overwrites !== undefined;
}
