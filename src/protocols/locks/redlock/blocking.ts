import {
  FILE_FAILING,
  isError,
  isNoScript,
  OUT_OF_MEMORY,
  type RedisRequest,
  type Reply,
} from '../../../redis/index.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { addToGroup, firstAtLeast, getOrCreate, omitUndefined } from '../../../util/index.ts';
import type { MessageObserver, MissedBound, MonitorContext } from '../../kit/protocol.ts';
import { HINDERS_MESSAGES, type Exemption } from '../../kit/exemption.ts';
import { formatMs } from '../common/index.ts';
import type { StoredCopy } from './assumptions.ts';
import { getQuorum, type RedlockConfig } from './config.ts';

/** A period of true time that concerns some keys. */
export interface KeySpan {
  readonly keys: readonly string[];
  readonly fromUs: number;
  readonly untilUs: number;
}

/** A period in which a fault kept a server from granting the keys. */
interface Blockage extends KeySpan {
  readonly server: NodeId;
  readonly cause: Exemption;
  /** No grant can do without this server, because it has the only token counter. */
  readonly isVital?: boolean;
}

interface Release {
  readonly client: NodeId;
  readonly sentUs: number;
  /** The deliveries, except those that the server answered with NOSCRIPT. */
  readonly arrivalsUs: number[];
}

/** A value that a server has had since `joinedUs`, while it has the lock or heads the queue. */
interface Entry {
  readonly value: string;
  readonly joinedUs: number;
  readonly fromUs: number;
  untilUs: number;
}

/** The monitor's record of the attempts, by lock value. */
interface Attempts {
  keysOf(value: string): readonly string[];
  /** False if the client knows that it must send the release again. */
  isReleaseSent(value: string, server: NodeId): boolean;
  listWaits(client: NodeId): readonly KeySpan[];
}

/**
 * Explains a missed liveness bound by what the bound does not allow for: keys whose release the links
 * lost or reordered, keys on a server whose clock fell behind, servers whose fsync failed, and
 * servers whose memory another application has filled.
 */
export class Blocking implements MessageObserver {
  readonly #context: MonitorContext<RedlockConfig>;
  readonly #attempts: Attempts;
  /** By lock value and server. */
  readonly #releases = new Map<string, (Release | undefined)[]>();
  /** The times of each server's first and last MISCONF reply. */
  readonly #refusals = new Map<NodeId, { readonly fromUs: number; untilUs: number }>();
  /** The times of each server's OOM replies. */
  readonly #fullUs = new Map<NodeId, number[]>();
  readonly #queues = new Map<string, { joinedUs: Map<string, number>; readonly heads: Entry[] }>();

  constructor(context: MonitorContext<RedlockConfig>, attempts: Attempts) {
    this.#context = context;
    this.#attempts = attempts;
  }

  onSend(client: NodeId, server: NodeId, message: Message): void {
    if (message.type !== 'Release') return;
    const releases = getOrCreate(
      this.#releases,
      getLockArgument((message as RedisRequest).command),
      () => [],
    );
    releases[server] ??= { client, sentUs: this.#context.nowUs(), arrivalsUs: [] };
  }

  onDeliver(_client: NodeId, server: NodeId, message: Message): void {
    if (message.type === 'Release')
      this.#findRelease(server, (message as RedisRequest).command)?.arrivalsUs.push(
        this.#context.nowUs(),
      );
  }

  /** @param keepsExpired The server does not remove expired keys, so a full memory is its own fault. */
  replySent(server: NodeId, command: readonly string[], reply: Reply, keepsExpired: boolean): void {
    if (isNoScript(reply)) this.#findRelease(server, command)?.arrivalsUs.pop();
    if (!isError(reply)) return;
    const nowUs = this.#context.nowUs();
    if (reply.error.includes(OUT_OF_MEMORY.error) && !keepsExpired)
      addToGroup(this.#fullUs, server, nowUs);
    if (!reply.error.includes(FILE_FAILING.error)) return;
    getOrCreate(this.#refusals, server, () => ({ fromUs: nowUs, untilUs: nowUs })).untilUs = nowUs;
  }

  /** Lists the servers that have refused a command since then, because an fsync failed. */
  listRefusing(sinceUs: number): NodeId[] {
    return this.#context.servers.filter(
      (one) => (this.#refusals.get(one)?.untilUs ?? -1) >= sinceUs,
    );
  }

  queued(name: string, values: readonly string[]): void {
    if (values.length === 0 && !this.#queues.has(name)) return;
    const nowUs = this.#context.nowUs();
    const queue = getOrCreate(this.#queues, name, () => ({
      joinedUs: new Map<string, number>(),
      heads: [],
    }));
    queue.joinedUs = new Map(values.map((value) => [value, queue.joinedUs.get(value) ?? nowUs]));
    const [value] = values;
    const head = queue.heads.at(-1);
    if (head?.untilUs === Infinity) {
      if (head.value === value) return;
      head.untilUs = nowUs;
    }
    if (value !== undefined)
      queue.heads.push({
        value,
        joinedUs: queue.joinedUs.get(value)!,
        fromUs: nowUs,
        untilUs: Infinity,
      });
  }

  /** Each client's key must have had no free quorum for most of the bound, and for more than a TTL. */
  explain(
    { boundUs, clients, unhealed }: MissedBound,
    copies: readonly StoredCopy[],
  ): Exemption | null {
    const { config, nameOf, nowUs } = this.#context;
    const waits = clients.flatMap((one) => this.#attempts.listWaits(one));
    const allKeys = waits.flatMap(({ keys }) => keys);
    const blockages = [
      ...this.#listBlockages(copies),
      ...this.#blameFsyncs([...new Set(allKeys)]),
      ...this.#blameMemory(waits),
    ].filter(({ server }) => !unhealed.includes(server));
    const spare = config.nodes - getQuorum(config.nodes) - unhealed.length;
    const reasons = clients.map((client) => {
      const denials = joinWaits(this.#attempts.listWaits(client)).flatMap((wait) =>
        listDenials(
          { ...wait, fromUs: Math.max(wait.fromUs, nowUs() - boundUs) },
          blockages,
          spare,
        ),
      );
      const deniedUs = denials.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0);
      if (deniedUs <= Math.max(config.ttlUs, boundUs / 2)) return null;
      const { keys, cause } = denials.at(-1)!;
      const reason = `${nameOf(client)} was denied a quorum for lock ${keys[0]!} for ${formatMs(deniedUs)}, with a ttl of ${formatMs(config.ttlUs)}: ${cause.reason}`;
      return { ...cause, reason };
    });
    return reasons.includes(null) ? null : (reasons[0] ?? null);
  }

  #listBlockages(copies: readonly StoredCopy[]): Blockage[] {
    const { ttlUs, fairWaitUs } = this.#context.config;
    return [
      ...copies.flatMap(({ server, value, fromUs, untilUs, slowClock }) =>
        slowClock === null
          ? this.#blameRelease(server, { value, joinedUs: fromUs, fromUs, untilUs }, ttlUs)
          : { server, keys: this.#attempts.keysOf(value), fromUs, untilUs, cause: slowClock },
      ),
      ...[...this.#queues.values()].flatMap(({ heads }) =>
        heads.flatMap((head) => this.#blameRelease(0, head, ttlUs + fairWaitUs)),
      ),
    ];
  }

  /**
   * With `everysec`, Redis refuses writes until an fsync succeeds, and only a write starts one
   * (Redis 7.0, aof.c). No fsync fails after the heal, so a server refused without a break.
   */
  #blameFsyncs(keys: readonly string[]): Blockage[] {
    const { nameOf, injected } = this.#context;
    return [...this.#refusals].flatMap(([server, span]) => {
      const faults = injected?.list({ traits: ['fails-fsync'], nodes: [server], sinceUs: 0 }) ?? [];
      const reason = `${nameOf(server)} has refused writes since ${formatMs(span.fromUs)}, because Redis does not retry a failed fsync until it is restarted`;
      return faults.length === 0 ? [] : { ...span, server, keys, cause: { reason, faults } };
    });
  }

  /** One OOM reply fails an attempt on its server. */
  #blameMemory(waits: readonly KeySpan[]): Blockage[] {
    const { config, nameOf, servers } = this.#context;
    if (config.redis.neighbour === null) return [];
    return [...this.#fullUs].flatMap(([server, timesUs]) => {
      const reason = `another application had filled the memory of ${nameOf(server)} (neighbourWrites)`;
      const cause = { reason, setting: 'neighbourWrites' };
      const isVital = config.fence === 'single-node-incr' && server === servers[0];
      return waits
        .filter(
          ({ fromUs, untilUs }) => (timesUs[firstAtLeast(timesUs, fromUs)] ?? Infinity) < untilUs,
        )
        .map((wait) => ({ ...wait, server, isVital, cause }));
    });
  }

  /** Nothing explains an entry that outlives the arrival of its release, or its own timeout. */
  #blameRelease(server: NodeId, entry: Entry, timeoutUs: number): Blockage[] {
    const { nameOf, config, injected } = this.#context;
    const release = this.#releases.get(entry.value)?.[server];
    if (release === undefined || !this.#attempts.isReleaseSent(entry.value, server)) return [];
    const arrivedUs = release.arrivalsUs.find((us) => us > entry.joinedUs) ?? Infinity;
    if (arrivedUs <= release.sentUs + config.nodeTimeoutUs) return [];
    const fromUs = Math.max(entry.fromUs, release.sentUs);
    const untilUs = Math.min(entry.untilUs, arrivedUs, fromUs + timeoutUs);
    const reason = `the release that ${nameOf(release.client)} sent to ${nameOf(server)} at ${formatMs(release.sentUs)} was lost or reordered`;
    const faults = injected?.list({
      traits: HINDERS_MESSAGES,
      nodes: [release.client, server],
      types: ['Release'],
      sinceUs: release.sentUs,
      untilUs: release.sentUs + config.nodeTimeoutUs,
    });
    const keys = this.#attempts.keysOf(entry.value);
    return [{ server, keys, fromUs, untilUs, cause: { reason, faults } }];
  }

  #findRelease(server: NodeId, command: readonly string[]): Release | undefined {
    return this.#releases.get(getLockArgument(command))?.[server];
  }
}

/** Joins the retries for the same keys, of which a long wait can have thousands. */
function joinWaits(waits: readonly KeySpan[]): KeySpan[] {
  const joined: KeySpan[] = [];
  for (const wait of waits) {
    const last = joined.at(-1);
    if (last?.untilUs === wait.fromUs && last.keys.join() === wait.keys.join())
      joined[joined.length - 1] = { ...last, untilUs: wait.untilUs };
    else joined.push(wait);
  }
  return joined;
}

/** Lists the parts of a wait in which its keys were blocked on more than `spare` servers. */
function listDenials(wait: KeySpan, all: readonly Blockage[], spare: number): Blockage[] {
  const blockages = all.filter(
    ({ keys, fromUs, untilUs }) =>
      fromUs < wait.untilUs && untilUs > wait.fromUs && keys.some((key) => wait.keys.includes(key)),
  );
  const boundsUs = [wait, ...blockages].flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]);
  const timesUs = [...new Set(boundsUs)]
    .filter((us) => wait.fromUs <= us && us <= wait.untilUs)
    .sort((a, b) => a - b);
  const activeFrom = timesUs.map((): Blockage[] => []);
  for (const one of blockages)
    for (
      let index = firstAtLeast(timesUs, one.fromUs);
      (timesUs[index] ?? Infinity) < one.untilUs;
      index += 1
    )
      activeFrom[index]!.push(one);
  return timesUs.slice(1).flatMap((untilUs, index) => {
    const fromUs = timesUs[index]!;
    const active = activeFrom[index]!;
    const causes = [...new Map(active.map(({ server, cause }) => [server, cause])).values()];
    if (causes.length <= spare && !active.some(({ isVital }) => isVital === true)) return [];
    const cause = {
      reason: causes.map(({ reason }) => reason).join('; '),
      faults: causes.flatMap(({ faults = [] }) => faults),
      ...omitUndefined({ setting: causes.find(({ setting }) => setting !== undefined)?.setting }),
    };
    return { ...active[0]!, keys: wait.keys, fromUs, untilUs, cause };
  });
}

/** Returns the first argument after the keys of a script. In a release, that is the lock's value. */
export function getLockArgument(command: readonly string[]): string {
  return command[3 + Number(command[2])]!;
}
