import { describe, expect, it } from 'vitest';

import { matchMessage } from '../../message.ts';
import { scenarioText, listWarnings } from './marked-file.ts';

describe('a key without effect gets a warning with its path', () => {
  it.each([
    ['network: { reorderBy: 5ms }', matchMessage('network.reorderBy:', 'reorder')],
    ['network: { queueBytes: 900 }', matchMessage('network.queueBytes:', 'bytesPerSecond')],
    [
      'network: { links: [{ from: n1, to: n2, reorderBy: 5ms }] }',
      matchMessage('network.links[0].reorderBy', 'reorder'),
    ],
    ['workload: { mix: { read: 1 }, values: 3 }', matchMessage('workload.values:')],
  ])('%s', (line, said) => {
    const warnings = listWarnings(scenarioText(line));
    expect(warnings).toHaveLength(1);
    expect(warnings[0]).toEqual(said);
  });

  it('including `values` for a protocol that generates its own', () => {
    const text = `name: bank\ntitle: t\nprotocol: commit\ntopology: { servers: 3, clients: 1 }\nduration: 1s\n`;
    const mix = 'workload: { mix: { transfer: 1 }, values: 3 }';
    expect(listWarnings(text + mix)).toHaveLength(1);
  });

  it.each([
    'network: { reorder: 10%, reorderBy: 5ms }',
    'network: { reorder: 10%, links: [{ from: n1, to: n2, reorderBy: 5ms }] }',
    'workload: { mix: { write: 1, read: 1 }, values: 3 }',
  ])('but not if it has an effect: %s', (line) => {
    expect(listWarnings(scenarioText(line))).toEqual([]);
  });
});
