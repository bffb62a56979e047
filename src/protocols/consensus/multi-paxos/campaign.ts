import type { CampaignHints } from '../../kit/protocol.ts';
import type { NodeProgram } from '../../../sim/engine/env.ts';
import { asServer } from './view.ts';

const PARTITIONS = ['isolate-leader', 'halves', 'bridge', 'one-way', 'drop', 'clog'];
const CRASHES = ['kill-leader', 'kill-one', 'power-loss-one', 'power-loss-majority'];

/** Options that swarm testing varies, and the faults that are most likely to break each feature. */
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

/**
 * Names the legal but risky states that the cluster is in, where a bug would become a violation.
 */
function nearMisses(programs: readonly NodeProgram[]): readonly string[] {
  const servers = programs.map(asServer);
  const near: string[] = [];
  if (servers.filter(({ role }) => role === 'leader').length > 1) near.push('two leaders');
  if (servers.filter(({ role }) => role === 'candidate').length > 1) near.push('two candidates');
  const first = Math.min(...servers.map(({ chosenUpTo }) => chosenUpTo)) + 1;
  const last = Math.max(0, ...servers.map(({ acceptor }) => acceptor.accepted.length - 1));
  for (let slot = first; slot <= last; slot += 1) {
    const made = servers.map(({ acceptor }) => acceptor.accepted[slot]?.value.madeIn);
    if (new Set(made.filter((ballot) => ballot !== undefined)).size > 1)
      near.push('two values accepted for a slot');
    if (made.every((ballot) => ballot === undefined)) near.push('a gap');
  }
  return [...new Set(near)];
}
