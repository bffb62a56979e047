import type { Operation } from '../../../history/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { addToGroup } from '../../../util/index.ts';
import { formatMs, type Exemption } from '../../kit/exemption.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import type { Restart } from '../restarts.ts';
import type { Entry } from './entry.ts';
import type { LostWrites, Takeover, Written } from './lost-writes.ts';
import type { Served } from './observer.ts';
import { commitsBySync, shipsAfterSync } from './sync-rules.ts';

/** A write that a replica once had, and has not exposed again since it lost it. */
interface Forgotten {
  readonly write: Written;
  /** Null if the replica discarded it to follow a new primary. */
  readonly restart: Restart | null;
}

interface Response {
  readonly served: Served;
  readonly atUs: number;
  /** The last entry of the log that the operation saw. */
  readonly last: Written | undefined;
  readonly deposedBy: Takeover | undefined;
  readonly forgotten: readonly Forgotten[];
}

/**
 * Decides which operations a failover or a restart explains, from the log that each of them saw: a
 * write that was lost, a read of it, a read without it, or a read from a deposed primary.
 */
export class Responses {
  readonly #context: MonitorContext<StoreConfig>;
  readonly #lost: LostWrites;
  readonly #byClient = new Map<string, Response[]>();
  readonly #forgotten = new Map<NodeId, readonly Forgotten[]>();

  constructor(context: MonitorContext<StoreConfig>, lost: LostWrites) {
    this.#context = context;
    this.#lost = lost;
  }

  /** Only pinned reads rely on one replica to keep what it has shown. */
  forgot(replica: NodeId, entries: readonly Entry[], restart: Restart | null): void {
    if (this.#context.config.reads !== 'pinned') return;
    const added = entries.map((entry) => ({ write: this.#lost.get(entry)!, restart }));
    this.#forgotten.set(replica, [...(this.#forgotten.get(replica) ?? []), ...added]);
  }

  served(served: Served, last: Written | undefined): void {
    const { server, client, epoch, isPrimary, length } = served;
    const forgotten = this.#forgotten.get(server)?.filter(({ write }) => write.length > length);
    if (forgotten !== undefined) this.#forgotten.set(server, forgotten);
    addToGroup(this.#byClient, this.#context.nameOf(client), {
      served,
      atUs: this.#context.nowUs(),
      last,
      deposedBy: isPrimary ? this.#lost.findSuccessor(epoch) : undefined,
      forgotten: forgotten ?? [],
    });
  }

  /** Excuses an anomaly that includes an explained operation. */
  explain(operations: readonly Operation[]): Exemption | null {
    const explainOne = (operation: Operation): Exemption | null => {
      const response = this.#find(operation);
      return response === undefined ? null : this.#explainResponse(response);
    };
    const exemption = operations.map(explainOne).find((one) => one !== null);
    if (exemption === undefined) return null;
    return { ...exemption, revise: (one) => (explainOne(one) === null ? null : 'void') };
  }

  /** A client has one operation at a time, and takes the response to its last attempt. */
  #find(operation: Operation): Response | undefined {
    const { process, key, f, output, status, error, invokeTimeUs, completeTimeUs } = operation;
    if (status !== 'ok' && error !== 'compare') return undefined;
    return this.#byClient.get(String(process))?.findLast(({ served, atUs, last }) => {
      if (atUs < invokeTimeUs || atUs > completeTimeUs) return false;
      if (served.key !== (key ?? '') || (served.kind === 'read') !== (f === 'read')) return false;
      if (f !== 'read') return true;
      const value = findSource(last, served.key)?.entry.value;
      return JSON.stringify(value ?? null) === JSON.stringify(output ?? null);
    });
  }

  #explainResponse(response: Response): Exemption | null {
    const { served, last, deposedBy, atUs } = response;
    const source = findSource(last, served.key);
    if (served.kind === 'write')
      return source === undefined || this.#lost.isKept(source) ? null : this.#lost.explain(source);
    if (deposedBy !== undefined)
      return this.#lost.explainTwoPrimaries(
        served.server,
        deposedBy,
        `answered ${this.#context.nameOf(served.client)} with its own value of ${served.key} at ${formatMs(atUs)}`,
      );
    if (source !== undefined && !this.#lost.isKept(source))
      return this.#explainRead(source, served.isPrimary);
    return this.#explainMissing(response);
  }

  /** Explains that a write was visible, and that a later primary lacked it. */
  #explainRead(write: Written, isPrimary: boolean): Exemption | null {
    const lost = this.#lost;
    const { config, servers } = this.#context;
    const { primaryShows, newPrimaryShows, copiesShow, reads } = config;
    const loss = lost.explain(write);
    const takeover = lost.listDrops(write).find((one) => one.isEntitled && !one.isBehindMajority);
    if (loss !== null || takeover === undefined || write.deposedBy !== undefined) return loss;
    const blame = (setting: string, subject: string): Exemption =>
      lost.blame(
        write,
        takeover,
        setting,
        `${subject} a write before it is acknowledged (${setting}: applied)`,
      );
    if (commitsBySync(config) && (isPrimary || shipsAfterSync(config, servers.length))) return null;
    if (reads !== 'primary' && !isPrimary && copiesShow === 'applied')
      return blame('copiesShow', 'a replica exposes');
    if (isPrimary && primaryShows === 'applied')
      return blame('primaryShows', 'the primary exposes');
    return newPrimaryShows === 'applied' && lost.wasInherited(write)
      ? blame('newPrimaryShows', 'a new primary exposes')
      : null;
  }

  /** Explains a read without a write that was visible before, and may be again later. */
  #explainMissing({ served, last, forgotten }: Response): Exemption | null {
    const { nameOf } = this.#context;
    const ofKey = forgotten.filter(({ write }) => write.entry.key === served.key);
    for (const { write, restart } of ofKey)
      if (restart !== null)
        return {
          reason: `${nameOf(served.server)} lost ${this.#lost.describe(write)} in a restart at ${formatMs(restart.atUs)}, and a replica serves writes before its fsync (reads: pinned)`,
          setting: 'reads',
          faults: restart.faults,
        };
    const dropped = this.#lost.listDropped(served.key, last?.entry.epoch ?? 0);
    for (const write of [...ofKey.map((one) => one.write), ...dropped]) {
      // The write may have been read from a server in either role.
      const exemption = this.#explainRead(write, true) ?? this.#explainRead(write, false);
      if (exemption !== null) return exemption;
    }
    return null;
  }
}

/** Returns the write that gave the key its value in the log that ends with `last`. */
function findSource(last: Written | undefined, key: string): Written | undefined {
  let write = last;
  while (write !== undefined && write.entry.key !== key) write = write.previous;
  return write;
}
