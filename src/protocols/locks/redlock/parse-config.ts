import type { ConfigOf } from '../../kit/config/config-table.ts';
import { refuseUselessFence } from '../common/index.ts';
import { ConfigError, type ConfigContext, type Unfit } from '../../kit/protocol.ts';
import { configTable, driftOf, type RedlockConfig } from './config.ts';
import { redisOptions } from './server-rows.ts';

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  section: ConfigOf<typeof configTable>,
  { input, serverCount }: ConfigContext,
): RedlockConfig {
  const failover = section.replication === 'async';
  const config: RedlockConfig = {
    ...section,
    nodes: failover ? 1 : serverCount - 1,
    failover,
    redis: redisOptions(section),
    persistenceChosen: input['aof'] !== undefined || input['save'] !== undefined,
    retryCount: section.retryCount === -1 ? Infinity : section.retryCount,
  };
  refuseUnworkable(config, serverCount, input['aof'] !== undefined);
  return config;
}

type Refuse = (key: string, reason: string, fix: string) => never;

function refuseUnworkable(config: RedlockConfig, serverCount: number, aofChosen: boolean): void {
  const { allowEven, nodes, retryDelayUs, retryJitterUs } = config;
  const refuse: Refuse = (key, reason, fix) => {
    throw new ConfigError(key, reason, fix);
  };
  if (config.failover && serverCount !== 3)
    refuse(
      'replication',
      `asynchronous replication needs a primary, a replica and the resource, not ${serverCount} servers`,
      'write topology: { servers: [primary, replica, resource], ... }',
    );
  if (serverCount < 2)
    refuse(
      'ttl',
      'the topology has no Redis server, because its last server is the protected resource',
      'add servers',
    );
  if (!config.failover && !allowEven && (nodes < 3 || nodes % 2 === 0))
    refuse(
      'allowEven',
      nodes < 3
        ? `topology.servers lists ${nodes} Redis server${nodes === 1 ? '' : 's'} and the resource: ${nodes} cannot tolerate a failure, because a majority is all of them`
        : `topology.servers lists ${nodes} Redis servers and the resource: an even number can split its votes evenly, and tolerates no more failures than ${nodes - 1} servers`,
      `write servers: ${nodes < 3 ? 4 : nodes + 2} for ${nodes < 3 ? 3 : nodes + 1} Redis servers, or set allowEven: true if this is intended`,
    );
  for (const [key, others] of Object.entries(config.alsoLocks))
    if (new Set([key, ...others]).size <= others.length)
      refuse(
        'alsoLocks',
        `the keys that are locked with "${key}" contain a duplicate`,
        'list each key once',
      );
  for (const name of Object.entries(config.alsoLocks).flat(2)) {
    const unfit = unfitKey(name);
    if (unfit !== null) refuse('alsoLocks', unfit.reason, unfit.fix);
  }
  if (Object.keys(config.alsoLocks).length > 0 && (config.fair || config.wait === 'notify'))
    refuse(
      'alsoLocks',
      `${config.fair ? 'the queue of a fair lock' : 'the channel of wait: notify'} belongs to one lock and cannot cover several`,
      'use fair: false and wait: poll',
    );
  if (config.lockAtLeastUs > 0) refuseKeeping(config, refuse);
  if (config.fair) refuseUnfair(config, refuse);
  refuseShortTtl(config, refuse);
  if (retryJitterUs > retryDelayUs)
    refuse(
      'retryJitter',
      'retryJitter is greater than retryDelay',
      'set retryJitter to at most retryDelay',
    );
  refuseUselessFence(config, ['quorum-max-writeback', 'single-node-incr']);
  if (config.fence === 'single-node-incr' && (config.failover || aofChosen))
    refuseForgottenTokens(config, refuse);
  if (config.extend === 'auto' && config.extendThresholdUs >= config.ttlUs)
    refuse(
      'extendThreshold',
      'extendThreshold is not below the ttl, so every lock would be extended immediately',
      'write less than the ttl',
    );
}

function refuseKeeping({ lockAtLeastUs, ttlUs, fair, wait }: RedlockConfig, refuse: Refuse): void {
  if (lockAtLeastUs > ttlUs)
    refuse(
      'lockAtLeast',
      `a lock with a ttl of ${ttlUs / 1_000} ms cannot stay set for ${lockAtLeastUs / 1_000} ms`,
      'write at most the ttl',
    );
  if (fair || wait === 'notify')
    refuse(
      'lockAtLeast',
      'waiters are not notified when a lock expires after lockAtLeast',
      'use fair: false and wait: poll',
    );
}

function refuseShortTtl(config: RedlockConfig, refuse: Refuse): void {
  const { ttlUs, nodeTimeoutUs } = config;
  if (ttlUs <= nodeTimeoutUs)
    refuse(
      'ttl',
      `a ttl of ${ttlUs / 1_000} ms expires before an unresponsive node times out after ${nodeTimeoutUs / 1_000} ms`,
      `set the ttl well above nodeTimeout, for example ${(nodeTimeoutUs / 1_000) * 20}ms`,
    );
  if (ttlUs <= driftOf(config))
    refuse(
      'driftPpm',
      'the drift margin is at least as long as the ttl',
      'lower the drift margin or raise the ttl',
    );
}

function refuseForgottenTokens({ failover, redis }: RedlockConfig, refuse: Refuse): void {
  if (!failover && redis.aof === 'always') return;
  const lostBy = {
    off: 'a restart',
    no: 'a power loss before the write reaches the disk',
    everysec: 'a power loss within a second or more of the write',
    always: 'a failover',
  } as const;
  const how = failover ? lostBy.always : `${lostBy[redis.aof]} (aof: ${redis.aof})`;
  refuse(
    'fence',
    `the counter of fence: single-node-incr can be lost in ${how}, so tokens could decrease`,
    failover ? 'use independent servers' : 'set aof: always',
  );
}

function refuseUnfair(config: RedlockConfig, refuse: Refuse): void {
  const { nodes, failover, fairWaitUs, retryDelayUs, retryJitterUs, nodeTimeoutUs } = config;
  if (nodes !== 1 || failover)
    refuse(
      'fair',
      `a fair lock needs exactly one Redis server for its queue, not ${failover ? 'a failover pair' : nodes} (the last server is the resource)`,
      'write topology: { servers: [redis, store], ... } with allowEven: true',
    );
  if (fairWaitUs <= retryDelayUs + retryJitterUs + nodeTimeoutUs)
    refuse(
      'fairWait',
      `a waiter may take up to ${(retryDelayUs + retryJitterUs + nodeTimeoutUs) / 1_000} ms to retry, so it would be dropped from the queue`,
      'set fairWait well above retryDelay + retryJitter + nodeTimeout',
    );
}

/** The key prefixes that clients use for data other than locks. */
const OTHERS: Readonly<Record<string, string>> = {
  'fence:': 'fencing token counters',
  'queue:': 'fair lock queues',
  'timeouts:': 'fair lock timeouts',
};

/** Rejects a lock name that could collide with the auxiliary keys of another lock. */
export function unfitKey(key: string): Unfit | null {
  const prefix = Object.keys(OTHERS).find((word) => key.startsWith(word));
  if (prefix === undefined) return null;
  return {
    reason: `"${key}" is not a valid lock name: the prefix ${prefix} is reserved for ${OTHERS[prefix]}`,
    fix: `use a name that does not start with ${prefix}`,
  };
}
