import type { NodeEnv } from '../../src/sim/engine/env.ts';
import { RedisNode } from '../../src/redis/node.ts';
import type { RedisOptions } from '../../src/redis/node.ts';
import type { Published, RedisReply } from '../../src/redis/messages.ts';
import { buildWorld, exposeEnv, type BuiltWorld } from '../sim/support/build-world.ts';

const SILENT_US = 20_000_000;

/**
 * A simulated Redis server and one client, which a test drives step by step. Each message takes 1
 * ms.
 */
export class OneRedis {
  readonly world: BuiltWorld;
  /** The pub/sub messages that the client has received. */
  readonly received: Published[] = [];
  #client!: NodeEnv;

  constructor(
    options: Partial<RedisOptions> = {},
    unsynced: 'none' | 'prefix' = 'none',
    syncMs = 2,
  ) {
    this.world = buildWorld({
      nodes: {
        redis: (env) =>
          new RedisNode(
            env,
            {
              aof: 'always',
              snapshots: { points: [{ afterS: 3600, changes: 1 }], writeUs: 10_000 },
              memory: { maxBytes: 0, policy: 'noeviction' },
              neighbour: null,
              restartDelayUs: 0,
              replication: null,
              activeExpiryUs: 100_000,
              expiryClock: 'wall',
              ...options,
            },
            null,
          ),
        client: exposeEnv(
          (env) => {
            this.#client = env;
          },
          { onMessage: (_from, message) => this.received.push(message as Published) },
        ),
      },
      // Tests advance a millisecond at a time, and each step would install the guard again.
      guard: false,
      disk: { syncLatency: { kind: 'constant', us: syncMs * 1_000 }, unsynced },
    });
    this.wait(1);
  }

  get node(): RedisNode {
    return this.world.hosts[0]!.program as RedisNode;
  }

  wait(ms: number): void {
    const { simulation } = this.world;
    const untilUs = simulation.nowUs + Math.round(ms * 1_000);
    simulation.control(untilUs, 'waited', () => undefined);
    simulation.run({ untilUs });
  }

  /** Returns the reply, or undefined if the server does not respond. */
  send(line: string | readonly string[]): unknown {
    const replies = this.start(line);
    while (replies.length === 0) this.wait(1);
    return replies[0];
  }

  /** Sends a command without waiting. The reply is appended to the returned array. */
  start(line: string | readonly string[]): readonly unknown[] {
    const command = typeof line === 'string' ? line.split(' ') : line;
    const { simulation } = this.world;
    const replies: unknown[] = [];
    simulation.control(simulation.nowUs, 'send', () => {
      const env = this.#client;
      env.spawn(
        (function* () {
          const result = yield* env.call<RedisReply>(
            0,
            { type: 'Set', command } as never,
            SILENT_US,
          );
          replies.push(result.ok ? result.message.reply : undefined);
        })(),
      );
    });
    return replies;
  }

  kill(): void {
    this.world.hosts[0]!.crash('process-kill');
  }

  /** Sends SIGTERM. */
  stop(): void {
    this.world.hosts[0]!.askToStop();
  }

  powerLoss(): void {
    this.world.disks.powerLoss(0);
  }

  restart(): void {
    this.world.simulation.start(0);
    this.wait(1);
  }

  /** Makes every fsync fail until the returned function is called. */
  failSyncs(): () => void {
    const { disks } = this.world;
    const effect = { count: 0 };
    const trouble = { slowdown: 1, failSyncPpm: 1_000_000, stalled: false, effect };
    disks.addTrouble(0, trouble);
    return () => {
      disks.removeTrouble(0, trouble);
    };
  }

  stepClock(byMs: number): void {
    this.world.hosts[0]!.clock.step(byMs * 1_000);
  }
}
