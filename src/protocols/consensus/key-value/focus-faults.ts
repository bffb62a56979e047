import { PLAIN_KILL, PLAIN_POWER_LOSS, selectFaults } from '../../../sim/index.ts';

/** The faults that are most likely to break each part of a protocol with a leader and a log. */
export const FOCUS_FAULTS = {
  elections: selectFaults(
    ['isolates', 'hits-leader'],
    ['splits-servers'],
    ['cuts-one-way', 'hits-servers'],
    ['drops-messages', 'hits-servers'],
    ['holds-messages', 'hits-servers'],
    [...PLAIN_KILL, '!hits-many'],
    PLAIN_POWER_LOSS,
  ),
  reads: selectFaults(
    ['pauses', 'hits-leader'],
    ['isolates', 'hits-leader'],
    ['delays-messages', 'hits-servers'],
    ['reorders-messages', 'hits-servers', 'short'],
    ['holds-messages', 'hits-servers'],
  ),
  durability: selectFaults(PLAIN_POWER_LOSS, ['delays-fsync'], [...PLAIN_KILL, 'hits-leader']),
  messageOrder: selectFaults(
    ['drops-messages', 'hits-servers', 'short'],
    ['delays-messages', 'hits-servers', 'short'],
    ['duplicates-messages', 'hits-servers', 'short'],
    ['reorders-messages', 'hits-servers', 'short'],
  ),
};
