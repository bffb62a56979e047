// Measures start-up, campaigns and exploration of the built package.
import { join } from 'node:path';

import { commandOf, cost, median, memory, ratio, rounds } from './cost.mjs';

const SEEDS = 1000;
const CAMPAIGNS = ['default-faults', '2pc-nemesis', 'tcc-nemesis', 'redlock-faults', 'zk-faults'];

const STATES = 30_000;
const FEW = ['--bounds', 'timeouts=2,requests=1'];
const EXPLORATIONS = [
  ['default-faults', '--servers', '3', ...FEW],
  ['2pc-nemesis', '--servers', '3', ...FEW],
];

export const start = {
  heads: ['command', 'CPU time, relative to `node -e 0`'],
  async rows({ root, folder }) {
    const importing = `import ${JSON.stringify(join(root, 'dist', 'index.js'))}`;
    const programs = {
      "`import 'splitbrain'`": [process.execPath, '--input-type=module', '-e', importing],
      '`splitbrain --help`': commandOf(root, '--help'),
      '`splitbrain run showcase`': commandOf(root, 'run', 'showcase', '--no-files'),
    };
    // GNU time has a resolution of 10 ms, so each command runs five times.
    const seconds = async (command) => (await cost(command, { cwd: folder, times: 5 })).seconds;
    const rows = [];
    for (const [name, command] of Object.entries(programs)) {
      const ratios = await rounds(
        3,
        async () => (await seconds(command)) / (await seconds([process.execPath, '-e', '0'])),
      );
      rows.push([name, ratio(median(ratios))]);
    }
    return rows;
  },
};

export const campaigns = {
  heads: ['scenario', 'seeds per CPU second', 'memory'],
  async rows({ root, folder }) {
    const rows = [];
    for (const name of CAMPAIGNS) {
      const args = ['fuzz', name, '--workers', '1', '--no-state', '--seeds', String(SEEDS)];
      const { seconds, mebibytes } = await cost(commandOf(root, ...args), { cwd: folder });
      rows.push([`\`${name}\``, String(Math.round(SEEDS / seconds / 10) * 10), memory(mebibytes)]);
    }
    return rows;
  },
};

export const explore = {
  heads: ['`splitbrain explore`', 'states', 'states per CPU second'],
  async rows({ root, folder }) {
    const rows = [];
    for (const words of EXPLORATIONS) {
      const args = ['explore', ...words, '--states', String(STATES), '--time', '10m', '--json'];
      const command = commandOf(root, ...args);
      const { seconds, stdout } = await cost(command, { cwd: folder, codes: [0, 2] });
      const { states } = JSON.parse(stdout);
      const counts = [states, Math.round(states / seconds / 100) * 100];
      rows.push([`\`${words.join(' ')}\``, ...counts.map((count) => count.toLocaleString('en'))]);
    }
    return rows;
  },
};
