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
    refuse('ttl', 'the last server is the protected resource; there is no Redis', 'add servers');
  if (!config.failover && !allowEven && (nodes < 3 || nodes % 2 === 0))
    refuse(
      'allowEven',
      nodes < 3
        ? `topology.servers names ${nodes} Redis server${nodes === 1 ? '' : 's'} and, last, the resource: ${nodes} tolerate no failure, since a majority of them is all of them`
        : `topology.servers names ${nodes} Redis servers and, last, the resource: an even number can split its votes in two halves that block each other, and tolerates as few failures as ${nodes - 1} servers`,
      `write servers: ${nodes < 3 ? 4 : nodes + 2} for ${nodes < 3 ? 3 : nodes + 1} Redis servers, or set allowEven: true to show exactly this`,
    );
  for (const [key, others] of Object.entries(config.alsoLocks))
    if (new Set([key, ...others]).size <= others.length)
      refuse('alsoLocks', `"${key}" would be locked twice with itself`, 'name each key once');
  for (const name of Object.entries(config.alsoLocks).flat(2)) {
    const unfit = unfitKey(name);
    if (unfit !== null) refuse('alsoLocks', unfit.reason, unfit.fix);
  }
  if (Object.keys(config.alsoLocks).length > 0 && (config.fair || config.wait === 'notify'))
    refuse(
      'alsoLocks',
      `${config.fair ? 'the queue of a fair lock' : 'what wait: notify listens to'} belongs to one lock, not to several at once`,
      'use fair: false and wait: poll',
    );
  if (config.lockAtLeastUs > 0) refuseKeeping(config, refuse);
  if (config.fair) refuseUnfair(config, refuse);
  refuseShortTtl(config, refuse);
  if (retryJitterUs > retryDelayUs)
    refuse('retryJitter', 'the jitter is above the delay', 'write a jitter up to retryDelay');
  refuseUselessFence(config, ['quorum-max-writeback', 'single-node-incr']);
  if (config.fence === 'single-node-incr' && (config.failover || aofChosen))
    refuseForgottenTokens(config, refuse);
  if (config.extend === 'auto' && config.extendThresholdUs >= config.ttlUs)
    refuse('extendThreshold', 'every lock would be extended at once', 'write less than the ttl');
}

function refuseKeeping({ lockAtLeastUs, ttlUs, fair, wait }: RedlockConfig, refuse: Refuse): void {
  if (lockAtLeastUs > ttlUs)
    refuse(
      'lockAtLeast',
      `a lock lives for ${ttlUs / 1_000} ms, and cannot be kept for ${lockAtLeastUs / 1_000} ms`,
      'write at most the ttl',
    );
  if (fair || wait === 'notify')
    refuse(
      'lockAtLeast',
      'nobody is told when a lock that was kept after its release runs out',
      'use fair: false and wait: poll',
    );
}

function refuseShortTtl(config: RedlockConfig, refuse: Refuse): void {
  const { ttlUs, nodeTimeoutUs } = config;
  if (ttlUs <= nodeTimeoutUs)
    refuse(
      'ttl',
      `a ttl of ${ttlUs / 1_000} ms is over before one silent node is given up after ${nodeTimeoutUs / 1_000} ms`,
      `write a ttl well above it, for example ${(nodeTimeoutUs / 1_000) * 20}ms`,
    );
  if (ttlUs <= driftOf(config))
    refuse('driftPpm', 'the drift margin leaves nothing of the ttl', 'lower it or raise the ttl');
}

function refuseForgottenTokens({ failover, redis }: RedlockConfig, refuse: Refuse): void {
  if (!failover && redis.aof === 'always') return;
  const lostBy = {
    off: 'a restart',
    no: 'a power loss, with what the disk had not got',
    everysec: 'a power loss, with its last second or more',
    always: 'a fail-over',
  } as const;
  const how = failover ? lostBy.always : `${lostBy[redis.aof]} (aof: ${redis.aof})`;
  refuse(
    'fence',
    `the counter of fence: single-node-incr is forgotten by ${how}, and tokens would go back`,
    failover ? 'use independent servers' : 'set aof: always',
  );
}

function refuseUnfair(config: RedlockConfig, refuse: Refuse): void {
  const { nodes, failover, fairWaitUs, retryDelayUs, retryJitterUs, nodeTimeoutUs } = config;
  if (nodes !== 1 || failover)
    refuse(
      'fair',
      `the queue of a fair lock lies on one Redis server, not on ${failover ? 'a pair' : nodes} (the last server is the resource)`,
      'write topology: { servers: [redis, store], ... } with allowEven: true',
    );
  if (fairWaitUs <= retryDelayUs + retryJitterUs + nodeTimeoutUs)
    refuse(
      'fairWait',
      `a waiter that asks again after up to ${(retryDelayUs + retryJitterUs + nodeTimeoutUs) / 1_000} ms would be dropped in between`,
      'write well above retryDelay + retryJitter + nodeTimeout',
    );
}

/** What the clients keep on the servers beside the locks, by the first word of its name. */
const OTHERS: Readonly<Record<string, string>> = {
  'fence:': 'the counters of fencing tokens',
  'queue:': 'the queues of fair locks',
  'timeouts:': 'the timeouts of fair locks',
};

/** A lock of such a name could lie on the same key as what belongs to another lock. */
export function unfitKey(key: string): Unfit | null {
  const prefix = Object.keys(OTHERS).find((word) => key.startsWith(word));
  if (prefix === undefined) return null;
  return {
    reason: `"${key}" cannot name a lock: ${OTHERS[prefix]} are called ${prefix}...`,
    fix: `write a name that does not begin with ${prefix}`,
  };
}
