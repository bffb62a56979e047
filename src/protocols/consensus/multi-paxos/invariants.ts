import { responseInvariants } from '../key-value/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/**
 * Invariants that `ghost/monitor.ts` checks after every event, even if no client could observe a
 * violation.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'agreement',
    statement: 'At most one value is chosen for each slot.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'validity',
    statement: 'A chosen value is either a client request or a no-op.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'learned-is-chosen',
    statement: 'A server learns a value only if a majority has accepted it in one ballot.',
    source: 'Lamport 2001, §2.1',
  },
  {
    name: 'promise-kept',
    statement:
      'An acceptor never promises or accepts a ballot below its promised ballot, even after a crash.',
    source: 'Lamport 2001, §2.2, P1a',
  },
  {
    name: 'chosen-survives',
    statement: 'Once a value is chosen, every higher ballot proposes that value.',
    source: 'Lamport 2001, §2.2, P2b',
  },
  {
    name: 'one-value-a-ballot',
    statement: 'Each ballot has one proposer, which proposes one value per slot.',
    source: 'Lamport 2001, §2.5',
  },
  {
    name: 'persist-before-send',
    statement: 'An acceptor syncs each promise and acceptance to disk before sending it.',
    source: 'Lamport 2001, §2.5',
  },
  {
    name: 'executed-in-order',
    statement: 'Slots are executed once each, in order and without gaps.',
    source: 'Lamport 2001, §3',
  },
  {
    name: 'state-machines-agree',
    statement: 'The same commands produce the same state and results on every server.',
    source: 'Lamport 2001, §3',
  },
  {
    name: 'exactly-once',
    statement: 'A command that a client retries within its session takes effect only once.',
    source: "Ongaro's dissertation, §6.3",
  },
  {
    name: 'answered-when-chosen',
    statement: 'A command is acknowledged to its client only after it is chosen.',
    source: 'Lamport 2001, §2.1, §3',
  },
  {
    name: 'reads-are-fresh',
    statement:
      'A read reflects every write acknowledged before it arrived, unless the configuration allows stale reads.',
    source: "Ongaro's dissertation, §6.4",
  },
  ...responseInvariants,
  {
    name: 'leader-within-bound',
    from: 'healed',
    statement: 'After the faults are healed, a leader is elected within the liveness bound.',
    source: 'Lamport 2001, §2.4',
  },
  {
    name: 'servers-catch-up',
    from: 'healed',
    statement:
      'After the faults are healed, every proposed slot is chosen and every server learns it.',
    source: 'Lamport 2001, §2.1, §2.3',
  },
];
