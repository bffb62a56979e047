// fuzz.mjs copies this file next to the node that it builds.
import { readFileSync } from 'node:fs';
import { simulation } from 'splitbrain';

const { persistence, snapshots, conditionalInstall } = JSON.parse(
  readFileSync(new URL('./features.json', import.meta.url), 'utf8'),
);

export default simulation({
  name: 'raft-lab',
  adapter: {
    contract: 'store',
    entry: new URL('./node.wasm', import.meta.url),
    maelstrom: { workload: 'lin-kv', keepsState: persistence, faults: 'all' },
    quorum: 'majority',
    timeout: '1s',
    // The lab's Persister cannot fail, and its servers share one clock.
    assumes: ['fsync never fails', 'clocks are accurate'],
    env: { LAB_SNAPSHOTS: `${snapshots}`, LAB_LENIENT: `${conditionalInstall || !snapshots}` },
  },
  // Only faults lose messages, because a lost one blocks its Call for 2.5 s.
  network: { loss: '0%' },
});
