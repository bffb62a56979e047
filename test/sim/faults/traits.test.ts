import { expect, it } from 'vitest';
import { deriveTraits } from '../../../src/sim/faults/traits.ts';
import {
  getFaultDefinition,
  PLAIN_KILL,
  RANDOM_SERVER,
  selectFaults,
  type FaultSelector,
} from '../../../src/sim/index.ts';

it.each<[FaultSelector, string]>([
  [PLAIN_KILL, 'kill-leader kill-one kill-minority'],
  [['restarts', 'hits-clients'], 'kill-client long-kill-client'],
  [['loses-unsynced-data', 'hits-many'], 'power-loss-majority power-loss-all failed-sync'],
  [['loses-synced-data', '!hits-one', '!hits-leader'], 'disk-loss'],
  [['jumps-clock'], 'clock-jump clock-jump-all'],
  [['duplicates-messages', 'hits-servers'], 'duplicate late-copy late-reply'],
  [['pauses', 'hits-leader'], 'pause-leader'],
])('%j selects %s', (selector, names) => {
  expect(selectFaults(selector).join(' ')).toBe(names);
});

it('presumes that a new kind of crash loses unsynced data', () => {
  const definition = { ...getFaultDefinition('kill'), traits: undefined };
  expect(deriveTraits(definition, [{ kind: 'kill', target: RANDOM_SERVER }], false)).toEqual(
    new Set(['restarts', 'loses-unsynced-data', 'hits-servers', 'hits-one', 'short']),
  );
});
