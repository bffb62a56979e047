import type { InvariantDefinition } from '../../kit/protocol.ts';

/** What `monitor.ts` judges at every event; the last is asked when the time after the heal is up. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'committed-facts-only',
    statement: 'Only what A has committed is told.',
    source: 'derived',
  },
  {
    name: 'schedule-kept',
    statement:
      'B is called no more often than the schedule is long, and not sooner than its jitter and wrong clocks allow, in true time.',
    source: 'WeChat Pay, notification of payment: a schedule of calls',
  },
  {
    name: 'success-is-acknowledged',
    statement: 'A notification has succeeded only when B has said so.',
    source: 'WeChat Pay, notification of payment: the receiver answers',
  },
  {
    name: 'success-is-final',
    statement: 'What the table has as delivered is not told again.',
    source: 'derived: a notifier whose claim is over writes over a result',
  },
  {
    name: 'one-sender-per-attempt',
    statement:
      'An attempt is made by one notifier, and by none whose claim another one has taken over.',
    source: 'Kleppmann 2016, How to do distributed locking, for the lease of a row',
  },
  {
    name: 'none-held-up',
    statement:
      'A call that is due is made at the next look at the table, whatever becomes of other receivers.',
    source: 'derived: one receiver that hangs must not delay the others',
  },
  {
    name: 'never-back',
    statement: 'The state of B never goes back to an older version.',
    source: 'derived: notifications may overtake each other',
  },
  {
    name: 'effect-once',
    statement: 'B applies a version once, however often it is told.',
    source: 'WeChat Pay asks receivers for idempotence',
  },
  {
    name: 'durable-before-talk',
    statement: 'Acknowledgements leave only when what they say is on disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'conservation',
    statement: 'What A has given, B has, or will have when it is told: at every instant.',
    source: 'bank transfer invariant',
  },
  {
    name: 'converges',
    from: 'healed',
    statement:
      'When all is healed, B knows every fact, or a person was alarmed; with reconciliation, B knows it in any case.',
    source: 'WeChat Pay and Alipay: order query and daily bill',
  },
];
