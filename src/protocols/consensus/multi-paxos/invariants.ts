import { answerInvariants } from '../key-value/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/** What `ghost/monitor.ts` judges at every event, whether or not a fault makes it visible to a client. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'agreement',
    statement: 'No two values are ever chosen for one slot.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'validity',
    statement: 'Only what a client asked for is chosen, or a no-op.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'learned-is-chosen',
    statement:
      'A server takes a value for chosen only if a majority has accepted it in one ballot.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'promise-kept',
    statement:
      'Who has promised a ballot promises and accepts nothing below it any more, crashes or not.',
    source: 'Lamport 2001, §2.2, P1a',
  },
  {
    name: 'chosen-survives',
    statement: 'Where a value is chosen, every higher ballot proposes that value.',
    source: 'Lamport 2001, §2.2, P2b',
  },
  {
    name: 'one-value-a-ballot',
    statement: 'A ballot has one proposer, and that proposes one value for a slot.',
    source: 'Lamport 2001, §2.5',
  },
  {
    name: 'durable-before-talk',
    statement: 'What an acceptor promises and accepts is on its disk before it is told.',
    source: 'Lamport 2001, §2.5',
  },
  {
    name: 'executed-in-order',
    statement: 'Each slot is executed once, right after the one before it.',
    source: 'Lamport 2001, §3',
  },
  {
    name: 'state-machines-agree',
    statement: 'The same commands bring every server to the same state and answers.',
    source: 'Lamport 2001, §3',
  },
  {
    name: 'exactly-once',
    statement: 'A command that a client repeats within its session takes effect once.',
    source: "Ongaro's dissertation, §6.3",
  },
  {
    name: 'answered-when-chosen',
    statement: 'A client is told of success only when its own command is chosen.',
    source: 'Lamport 2001, §2.1, §3',
  },
  {
    name: 'reads-are-fresh',
    statement: 'A read reflects everything acknowledged before it arrived (where promised).',
    source: "Ongaro's dissertation, §6.4",
  },
  ...answerInvariants,
  {
    name: 'leader-within-bound',
    from: 'healed',
    statement: 'Ten election timeouts after the heal some server leads.',
    source: 'Lamport 2001, §2.4',
  },
  {
    name: 'servers-catch-up',
    from: 'healed',
    statement: 'After the heal every slot that was begun is decided, and every server knows it.',
    source: 'Lamport 2001, §2.1, §2.3',
  },
];
