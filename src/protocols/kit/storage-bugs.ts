import type { BugDefinition } from './protocol.ts';

type Description = Pick<BugDefinition, 'id' | 'mutation' | 'source' | 'needs' | 'rarity' | 'setup'>;

// Any protocol with a log can have these two bugs.

export const IGNORES_DAMAGE: Description = {
  id: 'ignores-damage',
  mutation: 'Recovery treats a damaged record as a torn write, and continues with a shorter log.',
  source: 'classic',
  needs: ['disk damage'],
  rarity: 'easy',
  setup: {
    faults: [{ id: 'damage', at: '1s', for: '50ms', kind: 'disk-damage', target: 'random 1' }],
    // The correct server stops, and the work that needs it cannot finish.
    breaks: ['liveness', 'termination', 'every-transaction-ends', 'no-lost-reservation'],
  },
};

export const IGNORES_FAILED_FSYNC: Description = {
  id: 'ignores-failed-fsync',
  mutation: 'A failed fsync counts as successful.',
  source: 'classic',
  needs: ['failed fsync', 'power loss'],
  rarity: 'medium',
  setup: {
    faults: [
      { id: 'errors', at: '600ms', for: '300ms', kind: 'failed-sync', target: 'servers' },
      { id: 'outage', at: '1400ms', for: '50ms', kind: 'power-loss', target: 'servers' },
    ],
  },
};
