// Our Raft beside etcd's library, which Debian has as `golang-etcd-server-dev`.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { commandOf, cost, median, ratio, rounds } from './cost.mjs';

const DEBIANS_GO_PACKAGES = '/usr/share/gocode';

/** What `splitbrain bench raft` measures, in our words. */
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
    words: 'whole runs: five clients, every fault, all invariants, the history judged',
  },
];

export const raft = {
  heads: ['splitbrain', "messages a second, of those of etcd's library"],
  async rows({ root, folder }) {
    const program = join(folder, 'raft');
    const env = { ...process.env, GO111MODULE: 'off', GOPATH: DEBIANS_GO_PACKAGES };
    const code = join(root, 'tools', 'peers', 'raft.go');
    execFileSync('go', ['build', '-o', program, code], { env, stdio: 'inherit' });
    const printed = async (command) => JSON.parse((await cost(command, { cwd: folder })).stdout);
    const all = await rounds(3, async () => {
      // With one processor Go takes the least time of it: its garbage collector takes more on several.
      const { messagesPerSecond } = await printed(['env', 'GOMAXPROCS=1', program]);
      const { metrics } = await printed(commandOf(root, 'bench', 'raft', '--json'));
      return CLUSTERS.map(({ metric }) => metrics[metric] / messagesPerSecond);
    });
    return CLUSTERS.map(({ words }, which) => [words, ratio(median(all.map((one) => one[which])))]);
  },
};
