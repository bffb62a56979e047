import type { SkippedCheck } from '../../kit/definition/checks.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/** Invariants that `Witness` checks. */
export const responseInvariants: readonly InvariantDefinition[] = [
  {
    name: 'values-were-written',
    statement: 'A read returns only a value that some client has tried to write.',
    source: 'Herlihy & Wing 1990: a register returns what was written to it',
  },
  {
    name: 'answers-follow-the-log',
    statement: 'Every response matches the log order, unless the configuration allows stale reads.',
    source: 'Herlihy & Wing 1990, with the log as the order',
  },
  {
    name: 'failures-have-no-effect',
    statement: 'An operation that was reported as failed never takes effect.',
    source: 'RedisRaft Jepsen report, aborted reads',
  },
];

/** The check that does not apply if servers answer reads from their local state. */
export const STALE_READS_SKIPPED: SkippedCheck = {
  property: 'reads-are-fresh',
  reason: 'the configuration allows stale reads (reads)',
};
