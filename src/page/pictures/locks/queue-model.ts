// ZooKeeper's znodes, as the checks' reference tree has them, and the clients' sessions and watches.

import type { QueueEntry } from '../../../protocols/index.ts';
import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { LockActivity, Span } from './lock-activity.ts';
import { isActive } from '../sketch/outage.ts';

export interface Znode extends Span, Omit<QueueEntry, 'toUs'> {
  readonly key: string;
  readonly sequence: number;
  /** -1 if the znode's name does not contain its owner. */
  readonly client: number;
}

type Changes = Map<number, { readonly row: number; readonly value: string }[]>;

const SESSION_MARKS = ['connected', 'disconnected', 'expired', 'sessionLost'];
const READS = ['GetChildren', 'GetData', 'Exists'];

export class QueueModel {
  readonly znodes: readonly Znode[];
  /** The znode that made a queue its longest, and that length. */
  readonly peak: { readonly znode?: Znode; readonly length: number } = { length: 0 };
  readonly #sessions: Changes = new Map();
  readonly #watches: Changes = new Map();

  constructor(model: RunModel) {
    this.znodes = (model.data.head.locks?.queue ?? []).map((entry) => ({
      ...entry,
      toUs: entry.toUs ?? Infinity,
      key: entry.path.split('/')[2]!,
      sequence: Number(entry.path.slice(-10)),
      client: model.names.indexOf(entry.owner ?? ''),
    }));
    for (const znode of this.znodes) {
      const { length } = this.listQueue(znode.key, znode.fromUs);
      if (length > this.peak.length) this.peak = { znode, length };
    }
    for (let row = 0; row < model.count; row += 1) this.#record(model, row);
  }

  #record(model: RunModel, row: number): void {
    const { kind, node } = model.data.rows;
    const add = (changes: Changes, value: string): void => {
      getOrCreate(changes, node[row]!, () => []).push({ row, value });
    };
    if (kind[row] === Kind.MARK) {
      const { name } = model.payload(row) as { readonly name: string };
      if (SESSION_MARKS.includes(name)) add(this.#sessions, name);
    } else if (kind[row] === Kind.CRASH) add(this.#sessions, '');
    else if (kind[row] === Kind.INVOKE) add(this.#watches, '');
    else if (kind[row] === Kind.SEND && READS.includes(model.messageType(row))) {
      const { path, watch } = model.payload(row) as {
        readonly path: string;
        readonly watch: boolean;
      };
      if (watch) add(this.#watches, path);
    }
  }

  listQueue(key: string | undefined, timeUs: number): Znode[] {
    return this.znodes.filter((znode) => isActive(znode, timeUs) && znode.key === key);
  }

  /** Returns the client's last session mark, or an empty string. */
  readSession(client: number, row: number): string {
    return readChange(this.#sessions, client, row);
  }

  /** Returns the path that the client last asked to watch in its current request. */
  readWatch(client: number, row: number): string {
    return readChange(this.#watches, client, row);
  }
}

function readChange(changes: Changes, client: number, row: number): string {
  return changes.get(client)?.findLast((change) => change.row <= row)?.value ?? '';
}

/** Returns the clients that the release behind the latest notifications has woken so far. */
export function listWoken(lock: LockActivity | undefined, timeUs: number): number[] {
  const release = lock?.releases.findLast(({ atUs, woken }) => (woken[0]?.atUs ?? atUs) <= timeUs);
  return (release?.woken ?? []).filter(({ atUs }) => atUs <= timeUs).map(({ client }) => client);
}
