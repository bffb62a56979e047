import { describe, expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

const TEXT = `protocol: percolator
topology: { servers: [tso, s1], clients: [c1, c2] }
network: { latency: 5ms }
disk: { sync: 50ms, unsynced: none }
duration: 3s
script:
  - { at: 200ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { when: { message: Commit, on: delivered }, client: c2, do: read, key: x }
faults:
  - { id: dies, when: { message: Commit, on: delivered }, kind: kill, target: c1, for: 100ms }
  - { id: off, when: { message: GetReply, to: c2, on: sent }, kind: power-loss, target: s1, for: 100ms }`;

describe('a read during the sync of a commit, followed by a power loss', () => {
  it('returns a balance that survives', () => {
    const result = runText(TEXT);
    expect(violatedOf(result)).toEqual([]);
    const reads = result.history.operations().filter(({ f }) => f === 'read');
    expect(new Set(reads.map(({ output }) => output))).toEqual(new Set([70]));
  });

  it('sees a transfer that is rolled back, if it does not wait for the sync', () => {
    expect(violatedOf(runText(`${TEXT}\nbug: reads-unsynced-commit`))).toEqual(['linearizable']);
  });
});
