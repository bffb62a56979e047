import { fact } from '../../../util/index.ts';
import { describeProblem } from '../../kit/operation-values.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import {
  createRaftSection,
  validateFencing,
  validateEnsembleSize,
  validateLockName,
} from '../common/index.ts';
import { ConfigError, type ConfigContext, type OperationProblem } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { configTable, type ZookeeperConfig } from './config.ts';

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  section: ConfigOf<typeof configTable>,
  { serverCount }: ConfigContext,
): ZookeeperConfig {
  const replicas = serverCount - 1;
  validateEnsembleSize('ZooKeeper', replicas, section.weakEnsemble);
  const core = { ...createRaftSection(section), snapshotEvery: section.snapshotEvery };
  const { firstSequence, syncLimit, tickUs, electionTimeoutUs } = section;
  const syncLimitUs = Math.max(syncLimit * tickUs, electionTimeoutUs[0]);
  const config = {
    ...section,
    raft: { ...raft.parseConfig(core, replicas), firstSequence, syncLimitUs },
  };
  validateSessionTimeout(config);
  validateChecks(config);
  validateRecipeOptions(config);
  return config;
}

function validateSessionTimeout(config: ZookeeperConfig): void {
  const { tickUs, sessionTimeoutUs } = config;
  if (sessionTimeoutUs < 2 * tickUs || sessionTimeoutUs > 20 * tickUs)
    throw new ConfigError(
      'sessionTimeout',
      `a session timeout of ${sessionTimeoutUs / 1_000} ms is outside [2, 20] ticks of ${tickUs / 1_000} ms; a real server would silently clamp it`,
      `write between ${(2 * tickUs) / 1_000}ms and ${(20 * tickUs) / 1_000}ms, or change the tick`,
    );
}

function validateChecks(config: ZookeeperConfig): void {
  validateFencing(config, ['czxid']);
  if (config.resourceChecks && config.lock !== 'mutex')
    throw new ConfigError(
      'fence',
      `the resource cannot check the tokens of a ${config.lock} lock, because its concurrent holders arrive in any order`,
      'set lock: mutex, or fence: none',
    );
  if (config.watch === 'all' && config.lock === 'semaphore')
    throw new ConfigError(
      'watch',
      'watch: all has no effect on a semaphore, where only one contender waits for leases at a time',
      'set watch: predecessor, or lock: mutex',
    );
}

/** Rejects options that do not apply to the selected kind of lock. */
function validateRecipeOptions(config: ZookeeperConfig): void {
  if (config.downgrade && config.lock !== 'read-write')
    throw new ConfigError(
      'downgrade',
      `a ${config.lock} has no read lock to downgrade to`,
      'set lock: read-write, or remove downgrade',
    );
  if (config.downgrade && config.reenter)
    throw new ConfigError(
      'downgrade',
      'a reentrant lock tracks one lock per key, but a downgrade holds two',
      'remove downgrade or reenter',
    );
  if (config.reenter && config.lock === 'semaphore')
    throw new ConfigError(
      'reenter',
      'a semaphore is not reentrant: acquiring it twice takes two permits',
      'set lock: mutex or read-write, or remove reenter',
    );
  if (config.revokeAfterUs !== null && config.lock === 'semaphore')
    throw new ConfigError(
      'revokeAfter',
      'a semaphore is not revocable, because a waiter waits for any holder rather than a specific one',
      'set lock: mutex or read-write, or revokeAfter: never',
    );
}

/** Rejects writes under a semaphore, whose concurrent holders would overwrite each other. */
export function validateOperation(
  { lock, permits }: ZookeeperConfig,
  operation: string,
): OperationProblem | null {
  if (lock !== 'semaphore' || permits === 1 || operation === 'read') return null;
  return {
    reason: `up to ${permits} clients hold this semaphore at once, so concurrent ${operation} operations would lose updates`,
    fix: 'use read operations, or set permits: 1 or lock: mutex',
  };
}

/** A lock name must be a valid path segment. */
export function validateLockKey(key: string): OperationProblem | null {
  if (key !== '.' && key !== '..') return validateLockName(key);
  return describeProblem(
    fact`"${key}" is not a valid lock name: ZooKeeper has no relative paths`,
    fact`use a name other than . or ..`,
  );
}
