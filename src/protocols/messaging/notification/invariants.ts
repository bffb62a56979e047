import type { InvariantDefinition } from '../../kit/protocol.ts';
import { balancesExplained } from '../../transactions/common/bank-checks.ts';

/**
 * The invariants that `monitor.ts` checks at every event. `converges` is checked at the liveness
 * bound.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'committed-facts-only',
    statement: 'Only facts that A has committed are published.',
    source: 'derived',
  },
  {
    name: 'schedule-kept',
    statement:
      'B is called at most once per schedule entry, and no earlier than jitter and clock drift allow.',
    source: 'WeChat Pay, notification of payment: a schedule of calls',
  },
  {
    name: 'success-is-acknowledged',
    statement: 'A notification counts as delivered only after B has acknowledged it.',
    source: 'WeChat Pay, notification of payment: the receiver responds',
  },
  {
    name: 'success-is-final',
    statement: 'A notification that is recorded as delivered is not sent again.',
    source: 'derived: a notifier with an expired claim overwrites a result',
  },
  {
    name: 'one-sender-per-attempt',
    statement:
      'Each attempt is made by one notifier, and not after another notifier has taken over the claim.',
    source: 'Kleppmann 2016, How to do distributed locking, for the lease of a row',
  },
  {
    name: 'none-held-up',
    statement: 'A due call is made at the next poll, regardless of other receivers.',
    source: 'derived: one receiver that hangs must not delay the others',
  },
  {
    name: 'never-back',
    statement: 'B never goes back to an older version.',
    source: 'derived: notifications may overtake each other',
  },
  {
    name: 'effect-once',
    statement: 'B applies each version once, even if it is delivered several times.',
    source: 'WeChat Pay requires idempotent receivers',
  },
  {
    name: 'persist-before-send',
    statement: 'An acknowledgement is sent only after its data is durable.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'conservation',
    statement:
      'Everything that A has debited is either credited at B or pending delivery, at all times.',
    source: 'bank transfer invariant',
  },
  {
    name: 'converges',
    from: 'healed',
    statement:
      'After the faults end, B learns every fact or an alert is raised; with reconciliation, B always learns it.',
    source: 'WeChat Pay and Alipay: order query and daily bill',
  },
  balancesExplained,
];
