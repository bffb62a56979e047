import type { ConfigOf } from '../../kit/config/config-table.ts';
import { validateFencing } from '../common/index.ts';
import { ConfigError, type ConfigContext, type OperationProblem } from '../../kit/protocol.ts';
import { configTable, getDriftMarginUs, type RedlockConfig } from './config.ts';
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
    retryCount: section.retryCount === -1 ? Infinity : section.retryCount,
  };
  validateConfig(config, serverCount, input['aof'] !== undefined);
  return config;
}

type Reject = (key: string, reason: string, fix: string) => never;

function validateConfig(config: RedlockConfig, serverCount: number, aofChosen: boolean): void {
  const { allowEven, nodes, retryDelayUs, retryJitterUs } = config;
  const reject: Reject = (key, reason, fix) => {
    throw new ConfigError(key, reason, fix);
  };
  if (config.failover && serverCount !== 3)
    reject(
      'replication',
      `asynchronous replication needs a primary, a replica and the resource, not ${serverCount} servers`,
      'write topology: { servers: [primary, replica, resource], ... }',
    );
  if (serverCount < 2)
    reject(
      'ttl',
      'the topology has no Redis server, because its last server is the protected resource',
      'add servers',
    );
  if (!config.failover && !allowEven && (nodes < 3 || nodes % 2 === 0))
    reject(
      'allowEven',
      nodes < 3
        ? `topology.servers lists ${nodes} Redis server${nodes === 1 ? '' : 's'} and the resource: ${nodes} cannot tolerate a failure, because a majority is all of them`
        : `topology.servers lists ${nodes} Redis servers and the resource: an even number can split its votes evenly, and tolerates no more failures than ${nodes - 1} servers`,
      `write servers: ${nodes < 3 ? 4 : nodes + 2} for ${nodes < 3 ? 3 : nodes + 1} Redis servers, or set allowEven: true if this is intended`,
    );
  for (const [key, others] of Object.entries(config.alsoLocks))
    if (new Set([key, ...others]).size <= others.length)
      reject(
        'alsoLocks',
        `the keys that are locked with "${key}" contain a duplicate`,
        'list each key once',
      );
  for (const name of Object.entries(config.alsoLocks).flat(2)) {
    const problem = validateLockKey(name);
    if (problem !== null) reject('alsoLocks', problem.reason, problem.fix);
  }
  if (Object.keys(config.alsoLocks).length > 0 && (config.fair || config.wait === 'notify'))
    reject(
      'alsoLocks',
      `${config.fair ? 'the queue of a fair lock' : 'the channel of wait: notify'} belongs to one lock and cannot cover several`,
      'use fair: false and wait: poll',
    );
  if (config.lockAtLeastUs > 0) validateLockAtLeast(config, reject);
  if (config.fair) validateFairLock(config, reject);
  validateTtl(config, reject);
  if (retryJitterUs > retryDelayUs)
    reject(
      'retryJitter',
      'retryJitter is greater than retryDelay',
      'set retryJitter to at most retryDelay',
    );
  validateFencing(config, ['quorum-max-writeback', 'single-node-incr']);
  if (config.fence === 'single-node-incr' && (config.failover || aofChosen))
    validateTokenDurability(config, reject);
  if (config.extend === 'auto' && config.extendThresholdUs >= config.ttlUs)
    reject(
      'extendThreshold',
      'extendThreshold is not below the ttl, so every lock would be extended immediately',
      'write less than the ttl',
    );
}

function validateLockAtLeast(
  { lockAtLeastUs, ttlUs, fair, wait }: RedlockConfig,
  reject: Reject,
): void {
  if (lockAtLeastUs > ttlUs)
    reject(
      'lockAtLeast',
      `a lock with a ttl of ${ttlUs / 1_000} ms cannot stay set for ${lockAtLeastUs / 1_000} ms`,
      'write at most the ttl',
    );
  if (fair || wait === 'notify')
    reject(
      'lockAtLeast',
      'waiters are not notified when a lock expires after lockAtLeast',
      'use fair: false and wait: poll',
    );
}

function validateTtl(config: RedlockConfig, reject: Reject): void {
  const { ttlUs, nodeTimeoutUs } = config;
  if (ttlUs <= nodeTimeoutUs)
    reject(
      'ttl',
      `a ttl of ${ttlUs / 1_000} ms expires before an unresponsive node times out after ${nodeTimeoutUs / 1_000} ms`,
      `set the ttl well above nodeTimeout, for example ${(nodeTimeoutUs / 1_000) * 20}ms`,
    );
  if (ttlUs <= getDriftMarginUs(config))
    reject(
      'driftPpm',
      'the drift margin is at least as long as the ttl',
      'lower the drift margin or raise the ttl',
    );
}

function validateTokenDurability({ failover, redis }: RedlockConfig, reject: Reject): void {
  if (!failover && redis.aof === 'always') return;
  const lostBy = {
    off: 'a restart',
    no: 'a power loss before the write reaches the disk',
    everysec: 'a power loss within a second or more of the write',
    always: 'a failover',
  } as const;
  const how = failover ? lostBy.always : `${lostBy[redis.aof]} (aof: ${redis.aof})`;
  reject(
    'fence',
    `the counter of fence: single-node-incr can be lost in ${how}, so tokens could decrease`,
    failover ? 'use independent servers' : 'set aof: always',
  );
}

function validateFairLock(config: RedlockConfig, reject: Reject): void {
  const { nodes, failover, fairWaitUs, retryDelayUs, retryJitterUs, nodeTimeoutUs } = config;
  if (nodes !== 1 || failover)
    reject(
      'fair',
      `a fair lock needs exactly one Redis server for its queue, not ${failover ? 'a failover pair' : nodes} (the last server is the resource)`,
      'write topology: { servers: [redis, store], ... } with allowEven: true',
    );
  if (fairWaitUs <= retryDelayUs + retryJitterUs + nodeTimeoutUs)
    reject(
      'fairWait',
      `a waiter may take up to ${(retryDelayUs + retryJitterUs + nodeTimeoutUs) / 1_000} ms to retry, so it would be dropped from the queue`,
      'set fairWait well above retryDelay + retryJitter + nodeTimeout',
    );
}

/** The key prefixes that clients use for data other than locks. */
const RESERVED_PREFIXES: Readonly<Record<string, string>> = {
  'fence:': 'fencing token counters',
  'queue:': 'fair lock queues',
  'timeouts:': 'fair lock timeouts',
};

/** Rejects a lock name that could collide with the auxiliary keys of another lock. */
export function validateLockKey(key: string): OperationProblem | null {
  const prefix = Object.keys(RESERVED_PREFIXES).find((reserved) => key.startsWith(reserved));
  if (prefix === undefined) return null;
  return {
    reason: `"${key}" is not a valid lock name: the prefix ${prefix} is reserved for ${RESERVED_PREFIXES[prefix]}`,
    fix: `use a name that does not start with ${prefix}`,
  };
}
