import { describe, expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

/** Runs a disk fault on the leader, and expects `leaders` elections in total. */
function runWith(fault: string, leaders: number): readonly string[] {
  return violatedOf(
    runText(`protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
network: { latency: [1ms, 2ms], fifo: true }
duration: 15s
script:
  - { id: a, at: 5s, client: c1, do: increment, key: x }
faults:
  - { id: disk, at: 3s, ${fault}, target: leader, for: 8s }
require: { outcomes: { a: ok }, events: [{ mark: leader, times: ${leaders} }] }`),
  );
}

describe('the disk of an etcd leader', () => {
  it('causes a new election if it hangs, because it blocks the heartbeats', () => {
    expect(runWith('kind: stalled-disk', 2)).toEqual([]);
  });

  it('causes no election if it is only slow', () => {
    expect(runWith('kind: slow-disk, factor: 10', 1)).toEqual([]);
  });
});
