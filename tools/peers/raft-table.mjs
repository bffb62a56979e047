// Compares splitbrain's Raft with etcd's library (Debian package `golang-etcd-server-dev`).
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { commandOf, cost, median, ratio, rounds } from './cost.mjs';

const DEBIANS_GO_PACKAGES = '/usr/share/gocode';

/** The metrics of `splitbrain bench raft`, with their row labels. */
const CLUSTERS = [
  {
    metric: 'messagesPerSecondBare',
    words: 'the same cluster: one client, no faults, no invariants',
  },
  {
    metric: 'messagesPerSecondInvariants',
    words: 'the same cluster with every invariant on',
  },
  {
    metric: 'messagesPerSecond',
    words: 'full runs: five clients, all faults, all invariants, history checked',
  },
];

export const raft = {
  heads: ['splitbrain', "messages per second, relative to etcd's library"],
  async rows({ root, folder }) {
    const program = join(folder, 'raft');
    const env = { ...process.env, GO111MODULE: 'off', GOPATH: DEBIANS_GO_PACKAGES };
    const code = join(root, 'tools', 'peers', 'raft.go');
    execFileSync('go', ['build', '-o', program, code], { env, stdio: 'inherit' });
    const printed = async (command) => JSON.parse((await cost(command, { cwd: folder })).stdout);
    const all = await rounds(3, async () => {
      // Go uses the least CPU time on one processor, because parallel garbage collection costs
      // more.
      const { messagesPerSecond } = await printed(['env', 'GOMAXPROCS=1', program]);
      const { metrics } = await printed(commandOf(root, 'bench', 'raft', '--json'));
      return CLUSTERS.map(({ metric }) => metrics[metric] / messagesPerSecond);
    });
    return CLUSTERS.map(({ words }, which) => [words, ratio(median(all.map((one) => one[which])))]);
  },
};
