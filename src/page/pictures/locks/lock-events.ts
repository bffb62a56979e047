// The events of a lock service that a lesson may stop at.

import { compareText } from '../../../util/index.ts';
import { isUnsafe, formatLength, type Write } from './lock-activity.ts';
import { t } from '../../texts/translate.ts';
import type { PictureEvent } from '../live-picture.ts';
import type { Attempt } from './attempts.ts';
import type { Lease } from './leases.ts';
import { listChangeRows, type LockModel } from './lock-model.ts';
import { listWoken, type QueueModel } from './queue-model.ts';
import { findCursorAt } from '../../model/cursor.ts';

/** Copies of a lock that expire within this time make one event. */
const SAME_EXPIRY_US = 100_000;
const MAX_EVENTS_OF_A_KIND = 2;

export function describeWrite(names: readonly string[], write: Write): string {
  const values = { client: names[write.client]!, key: write.key, value: write.value ?? '' };
  if (write.outcome === 'refused')
    return t("{client}'s write is rejected: its token is stale.", values);
  if (write.overwrites !== undefined)
    return t("{client} writes {key} = {value} too: {other}'s update is lost.", {
      ...values,
      other: names[write.overwrites.client]!,
    });
  return write.outcome === 'harmful'
    ? t('{client} writes {key} = {value} out of turn.', values)
    : t('{client} writes {key} = {value}.', values);
}

export function listLockEvents(locks: LockModel): PictureEvent[] {
  const { run, requested, isCrowded, grantsUs, startUs } = locks;
  const { names } = run.model;
  const grants = requested
    .flatMap(({ waits }) => waits)
    .filter(({ isGranted, key, toUs }) => isGranted && locks.isShown(key, toUs))
    .sort((a, b) => a.toUs - b.toUs)
    .slice(0, isCrowded ? 1 : MAX_EVENTS_OF_A_KIND);
  const isTold = (us: number): boolean =>
    run.model.data.head.moments?.some(({ timeUs }) => timeUs === us) === true;
  const writes = requested
    .flatMap((lock) => lock.writes)
    .filter(({ key, atUs }) => locks.isShown(key, atUs));
  const notable = writes.find(
    ({ outcome, overwrites }) => outcome !== 'applied' || overwrites !== undefined,
  );
  const told = new Set([isCrowded ? undefined : (notable?.overwrites ?? writes[0]), notable]);
  const events: PictureEvent[] = [
    ...grants
      .filter(({ toUs }) => !isTold(toUs))
      .map((wait): PictureEvent => ({
        kind: 'lock-acquired',
        isEssential: wait === grants[0] && !isCrowded,
        timeUs: wait.toUs,
        row: listChangeRows(run.model, wait.client, wait.toUs)[0],
        text: t('{client} acquires lock {key} after waiting {time}.', {
          client: names[wait.client]!,
          key: wait.key,
          time: formatLength(wait),
        }),
      })),
    ...writes
      .filter((write) => told.has(write))
      .map((write): PictureEvent => ({
        kind:
          write.outcome === 'refused'
            ? 'write-rejected'
            : isUnsafe(write)
              ? 'unsafe-write'
              : 'write',
        timeUs: write.atUs,
        text: describeWrite(names, write),
        isEssential: write === notable,
      })),
  ];
  const toUs = grantsUs.at(-1);
  if (isCrowded && toUs !== undefined)
    events.push({
      kind: 'lock-totals',
      timeUs: toUs,
      text: t('The service has granted {count} locks in {time}.', {
        count: grantsUs.length,
        time: formatLength({ fromUs: startUs, toUs }),
      }),
      isEssential: true,
    });
  return events;
}

export function listExpiries(
  locks: LockModel,
  leases: readonly Lease[],
  attempts: ReadonlyMap<string, Attempt>,
): PictureEvent[] {
  const { names } = locks.run.model;
  const groups: Lease[][] = [];
  for (const lease of leases
    .filter(
      ({ isExpired, value, key, toUs }) =>
        isExpired && attempts.has(value) && locks.isShown(key, toUs),
    )
    .sort((a, b) => a.toUs - b.toUs)) {
    const first = groups.at(-1)?.[0];
    if (first?.value === lease.value && lease.toUs - first.toUs < SAME_EXPIRY_US)
      groups.at(-1)!.push(lease);
    else groups.push([lease]);
  }
  return groups.slice(0, MAX_EVENTS_OF_A_KIND).map((group, index) => {
    const { value, toUs } = group.at(-1)!;
    const { client, result } = attempts.get(value)!;
    const { role, hold } = locks.readShown(client, findCursorAt(locks.run.model, toUs));
    const values = {
      client: names[client]!,
      nodes: [...new Set(group.map(({ node }) => names[node]!))].sort(compareText).join(', '),
    };
    const text =
      role === 'holder' && hold!.fromUs <= (result?.atUs ?? -1)
        ? t(
            "{client}'s lease expires on {nodes}, but {client} still believes that it holds the lock.",
            values,
          )
        : t('The lease that {client} left on {nodes} expires.', values);
    return { kind: 'lease-expired', timeUs: toUs, text, isEssential: index === 0 };
  });
}

/** Returns the first release of a lease whose vote was lost. It may take two calls: EVALSHA and EVAL. */
export function listUnconfirmedRelease(
  locks: LockModel,
  leases: readonly Lease[],
  attempts: ReadonlyMap<string, Attempt>,
): PictureEvent[] {
  const { model } = locks.run;
  const lease = leases.find(
    ({ node, key, value, toUs, isExpired }) =>
      !isExpired &&
      toUs < Infinity &&
      attempts
        .get(value)
        ?.votes.some((vote) => vote.node === node && vote.outcome === 'response lost') === true &&
      model.messageType(model.firstAt(toUs)) === 'Release' &&
      locks.isShown(key, toUs),
  );
  if (lease === undefined) return [];
  const text = t('{client} releases the lease on {node} too, although it never got that vote.', {
    client: model.names[attempts.get(lease.value)!.client]!,
    node: model.names[lease.node]!,
  });
  return [
    {
      kind: 'unconfirmed-lease-released',
      timeUs: lease.toUs,
      row: model.findEventStart(lease.toRow),
      text,
    },
  ];
}

/** Returns the first request for votes, and the first vote that never reached its client. */
export function listVoteEvents(locks: LockModel, all: readonly Attempt[]): PictureEvent[] {
  const { run } = locks;
  const attempts = all.filter(({ key, fromUs }) => locks.isShown(key, fromUs));
  const { names } = run.model;
  const requests = attempts.filter(
    ({ key }, index) =>
      index < MAX_EVENTS_OF_A_KIND &&
      key !== attempts[index - 1]?.key &&
      attempts[index]!.fromUs < (run.model.data.head.healUs ?? Infinity),
  );
  const lost = attempts.flatMap(({ client, key, votes }) =>
    votes
      .filter(
        ({ outcome, settledRow }) =>
          outcome === 'response lost' && locks.isShown(key, run.model.timeUs(settledRow)),
      )
      .map((vote) => ({ ...vote, client })),
  );
  return [
    ...requests.map(({ client, key, fromUs, votes }): PictureEvent => ({
      kind: 'lock-requested',
      timeUs: fromUs,
      row: votes[0]!.askedRow,
      text: t('{client} starts to ask the Redis nodes for lock {key}.', {
        client: names[client]!,
        key,
      }),
    })),
    ...lost.slice(0, 1).map(({ client, node, settledRow }): PictureEvent => ({
      kind: 'vote-lost',
      timeUs: run.model.timeUs(settledRow),
      row: settledRow,
      text: t(
        "{node}'s response is lost, so {client} cannot know whether {node} stored the lease.",
        { node: names[node]!, client: names[client]! },
      ),
    })),
  ];
}

export function listQueueEvents(locks: LockModel, { znodes, peak }: QueueModel): PictureEvent[] {
  const events = listLargestWakeup(locks);
  if (
    peak.znode !== undefined &&
    peak.length > 1 &&
    locks.isShown(peak.znode.key, peak.znode.fromUs) &&
    peak.znode.fromUs < (locks.run.model.data.head.healUs ?? Infinity)
  )
    events.push({
      kind: 'longest-queue',
      timeUs: peak.znode.fromUs,
      text: t('{count} znodes are queued for lock {key}. The lowest number goes first.', {
        count: peak.length,
        key: peak.znode.key,
      }),
    });
  const expired = znodes.find(({ isExpired, key, toUs }) => isExpired && locks.isShown(key, toUs));
  if (expired !== undefined)
    events.push({
      kind: 'session-expired',
      timeUs: expired.toUs,
      text: t("{client}'s session ends, so ZooKeeper deletes its znode {sequence}.", {
        client: expired.owner ?? '?',
        sequence: expired.sequence,
      }),
      isEssential: true,
    });
  return events;
}

function listLargestWakeup(locks: LockModel): PictureEvent[] {
  const { requested, run, isCrowded } = locks;
  const [largest] = requested
    .flatMap((lock) =>
      lock.releases.flatMap(({ woken }, index) => {
        // Under load, the next release can overtake the last notifications of this one.
        const nextUs = lock.releases[index + 1]?.woken[0]?.atUs ?? Infinity;
        const last = woken.findLast(({ atUs }) => atUs < nextUs);
        return last === undefined || !locks.isShown(lock.key, last.atUs)
          ? []
          : [{ ...last, count: listWoken(lock, last.atUs).length }];
      }),
    )
    .sort((a, b) => b.count - a.count);
  if (largest === undefined) return [];
  const { atUs, client, count } = largest;
  const text =
    count > 1
      ? t('One release wakes {count} waiters, and each of them reads the queue again.', { count })
      : t("The holder's znode is gone, which wakes only {client}.", {
          client: run.model.names[client]!,
        });
  return [{ kind: 'wakeup', timeUs: atUs, text, isEssential: isCrowded }];
}
