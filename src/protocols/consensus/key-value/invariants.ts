import type { InvariantDefinition } from '../../kit/protocol.ts';

/** What the witness judges. */
export const answerInvariants: readonly InvariantDefinition[] = [
  {
    name: 'values-were-written',
    statement: 'A read returns only what some client began to write.',
    source: 'Herlihy & Wing 1990: a register returns what was written to it',
  },
  {
    name: 'answers-follow-the-log',
    statement: 'Every answer is the one that the order of the log gives (where promised).',
    source: 'Herlihy & Wing 1990, with the log as the order',
  },
  {
    name: 'failures-have-no-effect',
    statement: 'An operation that was told to have failed never takes effect.',
    source: 'RedisRaft Jepsen report, aborted reads',
  },
];
