import { expect, it } from 'vitest';

import { compileDocument, readSubject } from '../../../src/search/index.ts';
import { createFaultMenu } from '../../../src/search/systematic/fault-menu.ts';
import { NEMESIS_KINDS } from '../../../src/sim/index.ts';

function createMenu(keys: string, kinds = NEMESIS_KINDS, hasOwnWeights = false) {
  const scenario = compileDocument(readSubject(`{ duration: 1s, ${keys} }`, 'a.yaml'));
  const weights = Object.fromEntries(kinds.map((kind) => [kind, 1]));
  return createFaultMenu(scenario, { weights, hasOwnWeights, fromUs: 0, untilUs: 1 }, false);
}

it.each(NEMESIS_KINDS)('the search enumerates %s, or names it', (kind) => {
  const { allowed, unenumerated } = createMenu('protocol: raft', [kind], true);
  const isEnumerated = allowed.servers.size + allowed.clients.size > 0;
  expect(unenumerated).toEqual(isEnumerated ? [] : [kind]);
});

it('only these faults have no place in the search', () => {
  expect(createMenu('protocol: raft').unenumerated).toEqual([
    'flapping',
    'stop-one',
    'crash-loop',
    'disk-damage',
    'dns-failure',
    'add-member',
    'remove-member',
    'transfer-leadership',
    'graceful-shutdown',
    'graceful-shutdown-all',
  ]);
});

it('names the groups that are too many to enumerate', () => {
  const menu = createMenu('protocol: raft, topology: { servers: 7 }', ['halves', 'kill-minority']);
  expect(menu).toMatchObject({
    unenumerated: ['partition', 'kill of a minority'],
    cuts: [],
    nodeActions: [],
  });
});

it.each([
  ['protocol: raft', []],
  ['protocol: tcc', ['lost disk']],
  ['protocol: redlock', ['lost disk']],
  [
    'protocol: redlock, config: { aof: always, fence: quorum-max-writeback, checkBelief: false }',
    ['lost disk'],
  ],
  [
    'protocol: redlock, assumes: [pauses are shorter than leases, messages arrive in time, clocks do not jump]',
    ['held connection of clients', 'pause of clients', 'lost disk', 'clock jump'],
  ],
])('%s leaves out %j', (keys, omitted) => {
  expect(createMenu(keys).omitted).toEqual(omitted);
});
