import { fact } from '../../../checker/index.ts';
import { AOF_FILE, SNAPSHOT_FILE, type Effect, type StoredValue } from '../../../redis/index.ts';
import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { MonitorContext, ObservedRun } from '../../kit/protocol.ts';
import { aboutLock } from '../../kit/violation-subject.ts';
import { createViolation } from '../../kit/violations.ts';
import { formatMs, type FeatureLog, type HeldLock, type LongHold } from '../common/index.ts';
import type { RedlockConfig } from './config.ts';
import type { Goal } from './goals.ts';
import type { KeyLifetimes } from './key-lifetimes.ts';

const SECOND_US = 1_000_000;
/** Allows for the flush interval of the append-only file, and for clocks that drift. */
const SLACK_FACTOR = 1.5;

interface WallClock {
  readonly env: Pick<NodeEnv, 'wallUs' | 'monotonicUs'>;
  offsetUs: number;
  /** The highest reading before a step. Like Redis, a server saves nothing until it is back there. */
  maxUs: number;
}

/** Returns how soon a single write is saved in the background, or Infinity if a lock expires first. */
export function getSaveDelayUs({ redis, ttlUs }: RedlockConfig, syncUs: number): number {
  const { aof, snapshots, activeExpiryUs } = redis;
  const afterS = Math.min(
    ...snapshots.points.map((point) => (point.changes <= 1 ? point.afterS : Infinity)),
  );
  const periodUs = {
    everysec: SECOND_US,
    off: (afterS + 1) * SECOND_US + activeExpiryUs + 2 * snapshots.writeUs,
    always: Infinity,
    no: Infinity,
  }[aof];
  // A save that misses the write may have just begun, and a snapshot takes two fsyncs.
  const delayUs = Math.ceil(SLACK_FACTOR * periodUs) + 4 * syncUs;
  return delayUs < ttlUs ? delayUs : Infinity;
}

/** Checks on the disks that `aof: everysec` and the save points make a lock durable in time. */
export class BackgroundSaves {
  readonly #context: MonitorContext<RedlockConfig>;
  readonly #keys: KeyLifetimes;
  readonly #features: FeatureLog<Goal>;
  readonly #clocks = new Map<NodeId, WallClock>();
  /** The servers that must save the lock of the current hold. */
  #dueServers: readonly NodeId[] = [];

  constructor(
    context: MonitorContext<RedlockConfig>,
    keys: KeyLifetimes,
    features: FeatureLog<Goal>,
  ) {
    this.#context = context;
    this.#keys = keys;
    this.#features = features;
  }

  started(env: NodeEnv): void {
    this.#clocks.set(env.id, { env, offsetUs: env.wallUs() - env.monotonicUs(), maxUs: -Infinity });
  }

  clockStepped(node: NodeId): void {
    const clock = this.#clocks.get(node);
    if (clock === undefined) return;
    clock.maxUs = Math.max(clock.maxUs, clock.env.monotonicUs() + clock.offsetUs);
    clock.offsetUs = clock.env.wallUs() - clock.env.monotonicUs();
  }

  planHold(run: ObservedRun, syncUs: number): LongHold {
    const durationUs = getSaveDelayUs(this.#context.config, syncUs);
    return {
      client: 0,
      durationUs,
      onBegin: ({ key, grant }) => {
        // An fsync in progress may still be one that a fault slowed down.
        this.#dueServers = [...this.#clocks]
          .filter(
            ([id, { env, maxUs }]) =>
              env.wallUs() >= maxUs && !run.isSyncing(id) && this.#keys.holdsValue(id, key, grant),
          )
          .map(([id]) => id);
      },
      onEnd: (lock, isComplete) => {
        if (isComplete)
          for (const server of this.#dueServers) this.#check(run, server, lock, durationUs);
      },
    };
  }

  #check(run: ObservedRun, server: NodeId, { key, grant }: HeldLock, ageUs: number): void {
    const { nameOf, report } = this.#context;
    if (!this.#keys.holdsValue(server, key, grant)) return;
    const effects = run.readDurable(server, AOF_FILE).flat() as Partial<Effect & StoredValue>[];
    const entries = run.readDurable(server, SNAPSHOT_FILE).flat() as [string, StoredValue?][];
    const isSaved =
      effects.some(({ value }) => value === grant) ||
      entries.some((entry) => entry[1]?.value === grant);
    this.#features.note('lock saved in the background', isSaved);
    if (isSaved) return;
    report(
      createViolation(
        'saved-in-time',
        [server],
        aboutLock(
          key,
          fact`${nameOf(server)} has stored lock ${key} for ${formatMs(ageUs)} on a healthy disk, and a power loss would still lose it.`,
        ),
      ),
    );
  }
}
