import type { InvariantDefinition } from '../../kit/protocol.ts';
import { balancesExplained } from '../../transactions/common/bank-checks.ts';

/**
 * The invariants that `monitor.ts` checks at every event. The last three are checked at the
 * liveness bound.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'no-phantom',
    statement: 'A message is visible to B only after A has committed its local transaction.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'effectively-once',
    statement: 'Each key is debited at A and credited at B at most once.',
    source: 'RocketMQ requires idempotent consumers',
  },
  {
    name: 'no-means-no',
    statement: 'A transfer that was reported to its client as failed never takes effect.',
    source: "AC3 of Babaoglu and Toueg 1993, applied to A's local transaction",
  },
  {
    name: 'half-ends-once',
    statement:
      'A committed half message is never rolled back; with `lateCommit: refused`, the reverse also holds.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'message-once',
    statement: 'A half message that is recorded as committed is not queued a second time.',
    source: 'apache/rocketmq#5574',
  },
  {
    name: 'offset-behind-work',
    statement:
      'A group never commits an offset past a message that is neither durably processed nor sent back.',
    source: 'RocketMQ consumers: at least once',
  },
  {
    name: 'queue-order',
    statement: 'With `ordered: true`, the messages of a queue take effect in queue order.',
    source: 'RocketMQ MessageListenerOrderly',
  },
  {
    name: 'retry-spacing',
    statement:
      'A failed message is not redelivered before its delay in the retry table has passed.',
    source: 'RocketMQ TransactionalMessageServiceImpl',
  },
  {
    name: 'sent-back-when-failed',
    statement: 'A consumer sends back only messages that have failed.',
    source: 'apache/rocketmq#7182',
  },
  {
    name: 'checked-in-full',
    statement: 'A half message is discarded only after checkMax checks.',
    source: 'apache/rocketmq#8311',
  },
  {
    name: 'conservation',
    statement: 'Debits at A always equal credits at B plus transfers in flight plus reversals.',
    source: 'bank transfer invariant',
  },
  {
    name: 'persist-before-send',
    statement: 'Commits, responses and acknowledgements are sent only after their data is durable.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'outbox-order',
    statement: "In outbox mode, the messages of an account reach the broker in A's commit order.",
    source: 'outbox pattern',
  },
  {
    name: 'one-receipt',
    statement: 'A records one receipt for each message that B has processed.',
    source: 'derived: a consumer that also publishes must do so once',
  },
  {
    name: 'every-row-sent',
    from: 'healed',
    statement: 'In outbox mode, every committed row becomes visible to B after the faults end.',
    source: 'outbox pattern',
  },
  {
    name: 'no-loss',
    from: 'healed',
    statement:
      'After the faults end, every committed debit is visible to B or has raised an alert.',
    source: 'RocketMQ transactional messages',
  },
  {
    name: 'consumed-in-the-end',
    from: 'healed',
    statement:
      'After the faults end, every message has taken effect, been reversed or raised an alert.',
    source: 'RocketMQ consumers: at least once',
  },
  balancesExplained,
];
