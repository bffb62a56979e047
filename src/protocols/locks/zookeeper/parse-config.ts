import type { ConfigOf } from '../../kit/config/config-table.ts';
import {
  coreSection,
  refuseUselessFence,
  refuseWeakEnsemble,
  unfitSlash,
} from '../common/index.ts';
import { ConfigError, type ConfigContext, type Unfit } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { configTable, type ZookeeperConfig } from './config.ts';

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  section: ConfigOf<typeof configTable>,
  { serverCount }: ConfigContext,
): ZookeeperConfig {
  const replicas = serverCount - 1;
  refuseWeakEnsemble('ZooKeeper', replicas, section.weakEnsemble);
  const core = { ...coreSection(section), snapshotEvery: section.snapshotEvery };
  const { firstSequence } = section;
  const config = { ...section, raft: { ...raft.parseConfig(core, replicas), firstSequence } };
  refuseUnworkable(config);
  refuseUncheckable(config);
  refuseForeignOptions(config);
  return config;
}

function refuseUnworkable(config: ZookeeperConfig): void {
  const { tickUs, sessionTimeoutUs } = config;
  if (sessionTimeoutUs < 2 * tickUs || sessionTimeoutUs > 20 * tickUs)
    throw new ConfigError(
      'sessionTimeout',
      `a session timeout of ${sessionTimeoutUs / 1_000} ms is outside [2, 20] ticks of ${tickUs / 1_000} ms; a real server would silently use the nearest`,
      `write between ${(2 * tickUs) / 1_000}ms and ${(20 * tickUs) / 1_000}ms, or change the tick`,
    );
}

function refuseUncheckable(config: ZookeeperConfig): void {
  refuseUselessFence(config, ['czxid']);
  if (config.resourceChecks && config.lock !== 'mutex')
    throw new ConfigError(
      'fence',
      `the resource cannot check the tokens of a ${config.lock} lock: those who share it come in no order`,
      'set lock: mutex, or fence: none',
    );
  if (config.watch === 'all' && config.lock === 'semaphore')
    throw new ConfigError(
      'watch',
      'a semaphore has one contender that waits for leases at a time; there is no herd to show',
      'set watch: predecessor, or lock: mutex',
    );
}

/** Options of one kind of lock, with another. */
function refuseForeignOptions(config: ZookeeperConfig): void {
  if (config.downgrade && config.lock !== 'read-write')
    throw new ConfigError(
      'downgrade',
      `a ${config.lock} has no lock to read that a writer could go on with`,
      'set lock: read-write, or leave downgrade out',
    );
  if (config.downgrade && config.reenter)
    throw new ConfigError(
      'downgrade',
      'the count of a lock that is taken twice knows of one lock a key, and a writer that goes on as a reader has two',
      'leave downgrade or reenter out',
    );
  if (config.reenter && config.lock === 'semaphore')
    throw new ConfigError(
      'reenter',
      'a permit has no owner that could take it again: who asks a semaphore twice has two',
      'set lock: mutex or read-write, or leave reenter out',
    );
  if (config.revokeAfterUs !== null && config.lock === 'semaphore')
    throw new ConfigError(
      'revokeAfter',
      'who waits for a permit waits for any of its holders; there is no one to ask',
      'set lock: mutex or read-write, or revokeAfter: never',
    );
}

/** A semaphore lets several hold at once: what they write, they write over each other by nature. */
export function unfit({ lock, permits }: ZookeeperConfig, operation: string): Unfit | null {
  if (lock !== 'semaphore' || permits === 1 || operation === 'read') return null;
  return {
    reason: `up to ${permits} clients hold this semaphore at once, and of two that ${operation} one would be lost by nature`,
    fix: 'let clients read, or set permits: 1 or lock: mutex',
  };
}

/** A lock's name is one step of a path. */
export function unfitKey(key: string): Unfit | null {
  if (key !== '.' && key !== '..') return unfitSlash(key);
  return {
    reason: `"${key}" cannot name a lock: ZooKeeper knows no relative paths`,
    fix: 'write a name that is more than dots',
  };
}
