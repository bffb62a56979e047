import type { InvariantDefinition } from '../../kit/protocol.ts';

/** What `monitor.ts` judges at every event; the last three are asked when the time after the heal is up. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'no-phantom',
    statement: 'A message is visible to B only when A has committed its local transaction.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'effectively-once',
    statement: 'A takes, and B gives, the amount of a key at most once.',
    source: 'RocketMQ asks consumers for idempotence',
  },
  {
    name: 'no-means-no',
    statement: 'A transfer whose client was refused is not made, then or later.',
    source: 'AC3 of Babaoglu and Toueg 1993, for the one transaction of A',
  },
  {
    name: 'half-ends-once',
    statement:
      'A half message that has become a message is never rolled back; with `lateCommit: refused` the other way round, too.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'message-once',
    statement: 'A half message whose end the broker has noted becomes no second message.',
    source: 'apache/rocketmq#5574',
  },
  {
    name: 'offset-behind-work',
    statement:
      'A group reports a queue as finished only below its first message that is neither carried out on disk nor sent back.',
    source: 'RocketMQ consumers: at least once',
  },
  {
    name: 'queue-order',
    statement: 'With `ordered: true` the messages of a queue have their effects in its order.',
    source: 'RocketMQ MessageListenerOrderly',
  },
  {
    name: 'retry-spacing',
    statement:
      'A message that came back is not delivered again before its pause in the retry table is over.',
    source: 'RocketMQ TransactionalMessageServiceImpl',
  },
  {
    name: 'sent-back-when-failed',
    statement: 'A consumer sends back only what has failed: all else is redelivered by its queue.',
    source: 'apache/rocketmq#7182',
  },
  {
    name: 'checked-in-full',
    statement: 'A half message is discarded only after all the checks it is entitled to.',
    source: 'apache/rocketmq#8311',
  },
  {
    name: 'conservation',
    statement:
      'Debits at A are credits at B, what is under way, and what was taken back: at every instant.',
    source: 'bank transfer invariant',
  },
  {
    name: 'durable-before-talk',
    statement: 'Ends, answers and acknowledgements leave only when what they say is on disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'outbox-order',
    statement:
      'Outbox mode: the messages of an account reach the broker in the order in which A committed them.',
    source: 'outbox pattern',
  },
  {
    name: 'one-receipt',
    statement: 'A books one receipt for each message that B has carried out.',
    source: 'derived: a consumer that publishes in turn does so once',
  },
  {
    name: 'every-row-sent',
    from: 'healed',
    statement: 'Outbox mode, when all is healed: every committed row is a message B can see.',
    source: 'outbox pattern',
  },
  {
    name: 'no-loss',
    from: 'healed',
    statement:
      'When all is healed, every committed debit is a message B can see, or a person was alarmed.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'consumed-in-the-end',
    from: 'healed',
    statement:
      'When all is healed, every message has its effect, was taken back, or a person was alarmed.',
    source: 'RocketMQ consumers: at least once',
  },
];
