import { choice, count, delay, duration, flag } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { bankRows, clientRows } from '../common/shared-rows.ts';

export const configTable = {
  presume: choice(
    ['abort', 'nothing', 'commit'],
    'What a coordinator without a record of the transaction answers, and so need not log: presumed abort, no presumption, or presumed commit.',
  ),
  coordinators: count(
    1,
    'Servers, the first of the topology, that coordinate: each its own transactions, over the same resource managers.',
    [1],
  ),
  readOnlyVote: flag(
    true,
    'Whether a branch that changed nothing votes read-only, and is over after the first phase.',
  ),
  onePhase: flag(true, 'Whether a transaction with a single branch commits without a prepare.'),
  lastResource: flag(
    false,
    'Whether the last resource manager of a transaction cannot prepare: it commits in one phase once all others have voted, and its commit is the decision.',
  ),
  termination: choice(
    ['inquire', 'wait', 'cooperative'],
    'What a prepared participant does when no decision comes: ask the coordinator, wait, or ask the other participants as well.',
  ),
  heuristic: choice(
    ['none', 'rollback', 'commit'],
    'How a prepared participant ends its branch by itself when no decision comes (a heuristic decision).',
  ),
  heuristicTimeout: duration(
    '60s',
    'How long a prepared participant waits before a heuristic decision.',
  ),
  ...bankRows,
  voteTimeout: delay('300ms', 'How long the coordinator waits for votes before it aborts.'),
  txTimeout: delay('1s', 'Time after which a branch that is not prepared is rolled back.'),
  lockTimeout: delay(
    '100ms',
    'How long a branch waits for a locked row before it fails: the cure for deadlocks across resource managers.',
  ),
  groupCommit: duration(
    '0s',
    'How long decisions are collected to reach the disk with one sync; 0s syncs each by itself.',
  ),
  decisionRetry: delay(
    '100ms',
    'Pause before the coordinator repeats a decision that is not acknowledged; it doubles with each repetition.',
  ),
  decisionRetryMax: duration('800ms', 'Longest pause between two repetitions.'),
  inquiryTimeout: delay('200ms', 'How often a prepared participant asks for a missing decision.'),
  recoveryPeriod: duration(
    '1s',
    'How often the coordinator asks every resource manager for its prepared branches; 0s never.',
  ),
  orphanSafety: duration(
    '2s',
    'How long that recovery leaves a branch alone that the coordinator does not know.',
  ),
  ...clientRows,
};

/** Keys that no other commit protocol has: they are about presumption, blocking, and one coordinator's log. */
export const onlyHere: readonly string[] = [
  'presume',
  'coordinators',
  'lastResource',
  'groupCommit',
  'termination',
  'heuristic',
  'heuristicTimeout',
  'recoveryPeriod',
  'orphanSafety',
];

/** Durations in µs of the node's monotonic clock. */
export type CommitConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: CommitConfig, { serverCount }: ConfigContext): CommitConfig {
  refuseUnworkable(config);
  refuseNoManagers(serverCount);
  if (serverCount <= config.coordinators)
    throw new ConfigError(
      'coordinators',
      `${config.coordinators} coordinators of ${serverCount} servers leave no resource manager`,
      'write fewer coordinators than the topology has servers',
    );
  return config;
}

/** The rules between the keys of {@link configTable}. @throws ConfigError with the reason and the fix */
export function refuseUnworkable(config: CommitConfig): void {
  if (config.decisionRetryMaxUs < config.decisionRetryUs)
    throw new ConfigError(
      'decisionRetryMax',
      'the longest time between two repetitions is shorter than the first',
      'write at least decisionRetry',
    );
  if (config.lastResource && !config.onePhase)
    throw new ConfigError(
      'lastResource',
      'a last resource cannot prepare, and onePhase: false asks it to',
      'leave onePhase on, or lastResource off',
    );
  if (config.lockTimeoutUs >= config.txTimeoutUs)
    throw new ConfigError(
      'lockTimeout',
      'a branch that waits for a row longer than its transaction lives never learns that it waited in vain',
      'write a lockTimeout below txTimeout',
    );
}

/** @throws ConfigError for a coordinator that has nothing to coordinate */
export function refuseNoManagers(serverCount: number): void {
  if (serverCount < 2)
    throw new ConfigError(
      'topology',
      'one server is a coordinator without resource managers',
      'give the topology at least two servers: the first coordinates, the others manage accounts',
    );
}
