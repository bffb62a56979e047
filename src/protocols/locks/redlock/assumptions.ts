import type { NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { InjectedFaults, MonitorContext } from '../../kit/protocol.ts';
import type { Exemption } from '../../kit/exemption.ts';
import { formatMs } from '../common/index.ts';
import { getDriftMarginUs, type RedlockConfig } from './config.ts';

/** Redis reads its clock in whole milliseconds. */
const ROUNDING_US = 1_000;

/** One instant in true time, on a server's expiry clock and on a client's monotonic clock. */
interface Readings {
  readonly trueUs: number;
  readonly serverUs: number;
  readonly clientUs: number;
}

/** A lock value on one server, from the time at which its TTL was last set. */
interface Copy {
  readonly value: string;
  readonly server: NodeId;
  readonly client: NodeId;
  readonly from: Readings;
  /** In true time. A renewal does not change it. */
  readonly firstStoredUs: number;
  until: Readings | null;
}

/** A copy whose server's clock gained more than the drift margin while it was stored. */
interface ShortenedCopy {
  readonly server: NodeId;
  /** The TTL that would remain without that gain. */
  readonly dueUs: number;
  readonly explain: () => Exemption;
}

/** The time for which a server stored a lock value. */
export interface StoredCopy extends Pick<Copy, 'server' | 'value'> {
  readonly fromUs: number;
  readonly untilUs: number;
  /** Describes the server's clock if it lost more than the drift margin. */
  readonly slowClock: Exemption | null;
}

/**
 * Measures what RedLock assumes about each copy of a lock: the clock of its server stays within the
 * drift margin (Redis documentation, Distributed Locks with Redis).
 */
export class RedlockAssumptions {
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #injected: InjectedFaults | undefined;
  readonly #ttlUs: number;
  readonly #marginUs: number;
  readonly #clocks = new Map<NodeId, () => number>();
  /** Keyed by lock value, oldest first. A late duplicate can store a value again. */
  readonly #copies = new Map<string, Copy[]>();

  constructor({ config, nameOf, nowUs, injected }: MonitorContext<RedlockConfig>) {
    this.#injected = injected;
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#ttlUs = config.ttlUs;
    this.#marginUs = getDriftMarginUs(config);
  }

  registerClock(node: NodeId, readUs: () => number): void {
    this.#clocks.set(node, readUs);
  }

  stored(server: NodeId, value: string, client: NodeId): void {
    const copies = getOrCreate(this.#copies, value, () => []);
    const renewed = copies.findIndex((copy) => copy.server === server && copy.until === null);
    const from = this.#read(server, client);
    const firstStoredUs = copies[renewed]?.firstStoredUs ?? from.trueUs;
    copies[renewed < 0 ? copies.length : renewed] = {
      value,
      server,
      client,
      from,
      firstStoredUs,
      until: null,
    };
  }

  /** A crash may undo a removal that was not synced. */
  recovered(server: NodeId, value: string): void {
    const copy = this.#findLatest(server, value);
    if (copy !== undefined) copy.until = null;
  }

  removed(server: NodeId, value: string): void {
    const copy = this.#findLatest(server, value);
    if (copy !== undefined) copy.until ??= this.#read(server, copy.client);
  }

  /** Lists the copies of a lock that aged too fast, against true time or their client's clock. */
  listShortened(value: string, reference: 'trueUs' | 'clientUs'): ShortenedCopy[] {
    return (this.#copies.get(value) ?? []).flatMap((copy) => {
      const { server, client, from } = copy;
      const gainUs = this.#measureGainUs(copy, reference);
      if (gainUs <= Math.max(0, this.#marginUs - ROUNDING_US)) return [];
      const dueUs = from[reference] + this.#ttlUs - this.#read(server, client)[reference];
      return [{ server, dueUs, explain: () => this.#explainGain(copy, gainUs) }];
    });
  }

  /** Lists the servers that had stored `value` by the true time `untilUs`. */
  listServers(value: string, untilUs = Infinity): NodeId[] {
    const copies = (this.#copies.get(value) ?? []).filter((copy) => copy.firstStoredUs <= untilUs);
    return [...new Set(copies.map(({ server }) => server))];
  }

  /** Lists the servers that stored `next` while, but for their clocks, they would have had `value`. */
  listTakeovers(value: string, next: string): ShortenedCopy[] {
    const successors = this.#copies.get(next) ?? [];
    const shortened = [
      ...this.listShortened(value, 'trueUs'),
      ...this.listShortened(value, 'clientUs'),
    ];
    return shortened.filter(({ server, dueUs }) =>
      successors.some(
        (copy) => copy.server === server && copy.firstStoredUs < this.#nowUs() + dueUs,
      ),
    );
  }

  listCopies(isStored: (server: NodeId, value: string) => boolean): StoredCopy[] {
    return [...this.#copies.values()].flat().flatMap((copy) => {
      const { server, value, firstStoredUs, until } = copy;
      if (until === null && !isStored(server, value)) return [];
      const gainUs = this.#measureGainUs(copy, 'trueUs');
      const slowClock = -gainUs > this.#marginUs ? this.#explainGain(copy, gainUs) : null;
      return {
        server,
        value,
        fromUs: firstStoredUs,
        untilUs: until?.trueUs ?? this.#nowUs(),
        slowClock,
      };
    });
  }

  #measureGainUs({ server, client, from, until }: Copy, reference: keyof Readings): number {
    const to = until ?? this.#read(server, client);
    return to.serverUs - from.serverUs - (to[reference] - from[reference]);
  }

  #explainGain({ server, client, from, until }: Copy, gainUs: number): Exemption {
    return {
      reason: `the clock of ${this.#nameOf(server)} ${gainUs > 0 ? 'gained' : 'lost'} ${formatMs(Math.abs(gainUs))} while it stored the lock that ${this.#nameOf(client)} set at ${formatMs(from.trueUs)}, and the drift margin is ${formatMs(this.#marginUs)}`,
      faults: this.#injected?.list({
        traits: ['changes-clock'],
        nodes: [server, client],
        sinceUs: from.trueUs,
        untilUs: until?.trueUs ?? this.#nowUs(),
      }),
    };
  }

  #findLatest(server: NodeId, value: string): Copy | undefined {
    return this.#copies.get(value)?.findLast((copy) => copy.server === server);
  }

  #read(server: NodeId, client: NodeId): Readings {
    const trueUs = this.#nowUs();
    return {
      trueUs,
      serverUs: this.#clocks.get(server)?.() ?? trueUs,
      clientUs: this.#clocks.get(client)?.() ?? trueUs,
    };
  }
}
