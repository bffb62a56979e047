import type { InvariantDefinition } from '../../kit/protocol.ts';

/** What `monitor.ts` judges at every event; the last two are asked when the time after the heal is up. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'one-outcome',
    statement: 'No transaction takes effect by Confirm at one branch and by Cancel at another.',
    source: 'Pardon & Pautasso 2014',
  },
  {
    name: 'idempotence',
    statement: 'Try, Confirm and Cancel of a branch each change amounts at most once.',
    source: 'Seata TCC fence',
  },
  {
    name: 'no-suspension',
    statement: 'After a Cancel, even an empty one, no Try of that branch reserves.',
    source: 'Seata TCC fence',
  },
  {
    name: 'no-empty-effect',
    statement: 'Confirm and Cancel change amounts only where a Try has reserved.',
    source: 'Seata TCC fence',
  },
  {
    name: 'conservation',
    statement:
      'Available and reserved amounts, with what confirmed transactions still have to move, are constant; nothing is overdrawn.',
    source: 'bank transfer invariant',
  },
  {
    name: 'decision-once',
    statement:
      'The durable status leaves Trying once, to Confirm only when every branch has reserved.',
    source: 'apache/incubator-seata#5404',
  },
  {
    name: 'registered-first',
    statement: 'No Try leaves before its branch is registered on disk.',
    source: 'dtm, Seata',
  },
  {
    name: 'durable-before-talk',
    statement: 'Decisions and answers leave only when what they say is on disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'every-transaction-ends',
    from: 'healed',
    statement: 'When all is healed, every transaction is confirmed or cancelled at every branch.',
    source: 'Pardon & Pautasso 2014',
  },
  {
    name: 'no-lost-reservation',
    from: 'healed',
    statement: 'When all is healed, nothing stays reserved.',
    source: 'Pardon & Pautasso 2014',
  },
];
