import { ConfigError } from '../../kit/protocol.ts';
import type { MessagingConfig } from './config.ts';
import { countServers } from './roles.ts';

/** A validation rule: whether it is violated, and the error to report. */
type Rule = readonly [when: boolean, key: string, reason: string, fix: string];

/** @throws ConfigError for the first violated rule */
export function validateConfig(config: MessagingConfig, serverCount: number): void {
  const rules = [
    ...listDurationRules(config),
    ...listConflictRules(config),
    ...listTopologyRules(config, serverCount),
  ];
  for (const [when, key, reason, fix] of rules) if (when) throw new ConfigError(key, reason, fix);
}

function listDurationRules(config: MessagingConfig): readonly Rule[] {
  const replayUs = config.retryTableUs.reduce((sum, pauseUs) => sum + pauseUs, 0);
  const pairs = [
    {
      key: 'pullTimeout',
      us: config.pullTimeoutUs,
      than: 'pullHold',
      leastUs: config.pullHoldUs,
      why: 'every long poll would time out and be resent',
    },
    {
      key: 'memberTimeout',
      us: config.memberTimeoutUs,
      than: 'pullTimeout',
      leastUs: config.pullTimeoutUs,
      why: 'one lost pull would make a consumer lose its queues',
    },
    {
      key: 'claimLease',
      us: config.claimLeaseUs,
      than: 'sendTimeout',
      leastUs: config.sendTimeoutUs,
      why: 'two relays would constantly send the same rows',
    },
    {
      key: 'inboxRetention',
      us: config.inboxRetentionUs,
      than: 'messageLifetime plus all delays in retryTable',
      leastUs: config.messageLifetimeUs + replayUs,
      why: 'a duplicate could arrive after its inbox row has been deleted',
    },
  ];
  return pairs.map(({ key, us, than, leastUs, why }) => [
    us <= leastUs,
    key,
    `${key} is not longer than ${than}: ${why}`,
    `write more than ${leastUs / 1_000}ms, or reduce the other setting`,
  ]);
}

function listConflictRules(config: MessagingConfig): readonly Rule[] {
  const { mode, producers, instances, relays, replicas, replication, groups, onDead } = config;
  return [
    [
      replication === 'sync' && replicas === 0,
      'replication',
      'replication is sync, but there is no replica',
      'set replicas: 1 and list the replica after the broker, or set replication: async',
    ],
    [
      relays > 0 && mode === 'half',
      'relays',
      'half messages need no relay, because A sends them itself',
      'write mode: outbox, or relays: 0',
    ],
    [
      relays > 0 && producers > 1,
      'relays',
      'relays support only one producer, but there are several',
      'write producers: 1, or relays: 0',
    ],
    [
      instances > 0 && mode === 'outbox',
      'instances',
      "instances do not support the outbox, which A's database node writes",
      'write mode: half, or instances: 0 (relays can still send the rows)',
    ],
    [
      instances > 0 && producers > 1,
      'instances',
      'instances support only one producer, but there are several',
      'write producers: 1, or instances: 0',
    ],
    [
      onDead === 'reverse' && groups > 1,
      'onDead',
      'A could reverse a transfer that one group rejects and another has applied',
      'write onDead: alarm, or groups: 1',
    ],
  ];
}

function listTopologyRules(config: MessagingConfig, serverCount: number): readonly Rule[] {
  const needed = countServers(config);
  return [
    [
      serverCount !== needed,
      'topology',
      `messaging needs ${needed} servers with this configuration, not ${serverCount}`,
      'list them in this order: producers, instances, relays, broker, replica, one consumer per group, workers; with the default config: producer A, broker, consumer B',
    ],
  ];
}
