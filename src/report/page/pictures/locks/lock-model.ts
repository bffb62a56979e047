// The state that all lock services share. It comes from the timeline that the checks keep.

import { Kind } from '../../../../sim/index.ts';
import { getOrCreate, groupBy } from '../../../../util/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import {
  groupByLock,
  omitFinalReads,
  type Hold,
  type LockActivity,
  type Wait,
} from './lock-activity.ts';
import { isActive } from '../sketch/outage.ts';

export interface ClientState {
  readonly role: 'holder' | 'waiter' | 'idle';
  /** Its latest hold and wait, which may have ended. */
  readonly hold: Hold | undefined;
  readonly wait: Wait | undefined;
  /** Whether it believes in a grant that the service has ended. */
  readonly isMistaken: boolean;
}

/** More clients have no room for a card and a row each. */
const MAX_DETAILED_CLIENTS = 5;
/** With more requests, following the latest one would make the picture flicker. */
const MAX_FOLLOWED_REQUESTS = 30;
const models = new WeakMap<OpenRun, LockModel>();

export function getLockModel(run: OpenRun): LockModel {
  return getOrCreate(models, run, () => new LockModel(run));
}

export class LockModel {
  readonly run: OpenRun;
  readonly servers: readonly number[];
  readonly resource: number;
  readonly clients: readonly number[];
  readonly isCrowded: boolean;
  readonly locks: readonly LockActivity[];
  readonly holds: ReadonlyMap<number, readonly Hold[]>;
  readonly waits: ReadonlyMap<number, readonly Wait[]>;
  readonly #busiest: LockActivity | undefined;
  /** The locks that are shown at some time. From here on, the final reads are left out. */
  readonly requested: readonly LockActivity[];
  readonly grantsUs: readonly number[];
  readonly notificationsUs: readonly number[];
  readonly startUs: number;

  constructor(run: OpenRun) {
    const { model } = run;
    const { head, rows } = model.data;
    const ids = [...head.nodes.keys()];
    const servers = ids.filter((id) => head.nodes[id]!.kind === 'server');
    const data = head.locks ?? { holds: [], waits: [], writes: [] };
    const own = omitFinalReads(data, head.healUs ?? Infinity);
    this.run = run;
    this.resource = servers.at(-1)!;
    this.servers = servers.slice(0, -1);
    this.clients = ids.filter((id) => !servers.includes(id));
    this.isCrowded = this.clients.length > MAX_DETAILED_CLIENTS;
    this.locks = groupByLock(data);
    this.holds = groupByClient(this.locks.flatMap(({ holds }) => holds));
    this.waits = groupByClient(this.locks.flatMap(({ waits }) => waits));
    this.#busiest =
      data.waits.length > MAX_FOLLOWED_REQUESTS
        ? this.locks.reduce((a, b) => (b.waits.length > a.waits.length ? b : a))
        : undefined;
    this.requested = groupByLock(own).filter(({ key }) => key === (this.#busiest?.key ?? key));
    this.grantsUs = own.holds.map(({ fromUs }) => fromUs);
    this.startUs = own.waits[0]?.fromUs ?? 0;
    const endUs = Math.max(head.healUs ?? Infinity, this.grantsUs.at(-1) ?? 0);
    this.notificationsUs = [
      ...rows.timeUs.filter(
        (us, row) =>
          us <= endUs && rows.kind[row] === Kind.DELIVER && model.messageType(row) === 'WatchEvent',
      ),
    ];
  }

  /** Returns the lock that the picture shows: the one requested last, or the busiest. */
  findLock(timeUs: number): LockActivity | undefined {
    const waits = this.run.model.data.head.locks?.waits ?? [];
    if (this.#busiest !== undefined) return this.#busiest;
    const wait = waits.findLast(({ fromUs }) => fromUs <= timeUs) ?? waits[0];
    return this.locks.find(({ key }) => key === wait?.key);
  }

  readClient(client: number, timeUs: number): ClientState {
    const holds = this.holds.get(client) ?? [];
    const wait = this.waits.get(client)?.findLast(({ fromUs }) => fromUs <= timeUs);
    const held = holds.find((span) => isActive(span, timeUs));
    if (held !== undefined)
      return { role: 'holder', hold: held, wait, isMistaken: held.validUntilUs <= timeUs };
    const hold = holds.findLast(({ fromUs }) => fromUs <= timeUs);
    return {
      role: wait !== undefined && isActive(wait, timeUs) ? 'waiter' : 'idle',
      hold,
      wait,
      isMistaken: false,
    };
  }
}

function groupByClient<T extends Hold | Wait>(
  spans: readonly T[],
): ReadonlyMap<number, readonly T[]> {
  return groupBy(
    spans.toSorted((a, b) => a.fromUs - b.fromUs),
    ({ client }) => client,
  );
}
