import type { CampaignHints } from '../../kit/protocol.ts';
import { nearMisses } from './near-misses.ts';

const PARTITIONS = ['isolate-leader', 'halves', 'bridge', 'one-way', 'drop', 'clog'];
const CRASHES = ['kill-leader', 'kill-one', 'power-loss-one', 'power-loss-majority'];

/** What swarm campaigns vary: every feature is on in some runs, and meets the faults that are hard for it in others. */
export const campaign: CampaignHints = {
  small: { sessions: false },
  nearMisses,
  variants: [
    [{}, {}, { reads: 'log' }],
    [{}, { requests: 'forward' }],
    [{}, {}, { sessionExpiry: '1s' }],
    [{}, { window: 2 }],
    [{}, { slotsPerMessage: 1 }],
    [{}, { electionTimeout: ['60ms', '120ms'], heartbeat: '20ms' }],
  ],
  focuses: [
    {
      name: 'ballots x partition x crash',
      config: { electionTimeout: ['60ms', '120ms'], heartbeat: '20ms' },
      kinds: [...PARTITIONS, ...CRASHES],
    },
    {
      name: 'reads x pause',
      config: { reads: 'quorum' },
      kinds: ['pause-leader', 'isolate-leader', 'delay', 'reorder', 'clog'],
    },
    {
      name: 'sync x power loss',
      config: {},
      kinds: ['power-loss-majority', 'power-loss-one', 'slow-disk', 'stalled-disk', 'kill-leader'],
    },
    { name: 'order of messages', config: {}, kinds: ['reorder', 'duplicate', 'delay', 'drop'] },
  ],
};
