import type { InvariantDefinition } from '../kit/protocol.ts';

export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'one-fate',
    statement: 'A service answers each request that it has taken once, unless it goes down.',
    source: 'conservation of requests',
  },
  {
    name: 'one-cause',
    statement:
      'Each read of the data has one cause: a question before which no cache stands, a look-up that found nothing, or a read that asks once more, or others, too.',
    source: 'conservation of requests',
  },
  {
    name: 'essentials-served',
    statement: 'A service that does without something leaves out nothing essential.',
    source: 'degradation by levels',
  },
  {
    name: 'kept-order',
    statement:
      'A queue passes the writes of a key on in the order in which it has answered them, unless it puts some back.',
    source: 'order within a partition',
  },
  {
    name: 'promises-kept',
    from: 'healed',
    statement:
      'Each write that a queue or a cache has answered is done in the end, or put aside for people to look at.',
    source: 'delivery at least once',
  },
];
