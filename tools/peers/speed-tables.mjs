// Today's product beside the first release, on the same scenario files.
import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';

import { commandOf, cost, median, memory, ratio, rounds } from './cost.mjs';

/** In the short campaign the start and the compiler take half of the time. */
const [FEW_SEEDS, MANY_SEEDS] = [500, 2500];
const CAMPAIGNS = [
  'default-faults',
  '2pc-nemesis',
  '3pc-crashes',
  'paxos-commit-nemesis',
  'percolator-nemesis',
  'tcc-nemesis',
  'saga-nemesis',
  'mq-nemesis',
  'notify-nemesis',
  'redlock-faults',
  'zk-faults',
  'etcd-faults',
];
/** Today's file says `aof: always`, which the release took for granted. */
const TODAYS_FILE = 'redlock-faults';

const LIMIT_S = 1800;

const STATES = 30_000;
const FEW = ['--bounds', 'timeouts=2,requests=1'];
const EXPLORATIONS = [
  ['default-faults', '--servers', '3', ...FEW],
  ['2pc-nemesis', '--servers', '3', ...FEW],
  ...['3pc-crashes', 'paxos-commit-nemesis', 'percolator-nemesis'].map((name) => [name, ...FEW]),
  ...['tcc-nemesis', 'saga-nemesis', 'mq-nemesis'].map((name) => [name, ...FEW]),
  ['notify-nemesis', '--bounds', 'timeouts=4,requests=2,crashes=1'],
  ...['redlock-faults', 'zk-faults', 'etcd-faults'].map((name) => [name, '--servers', '4', ...FEW]),
];
/** One that is followed to its end. */
const WHOLE = ['2pc-nemesis', '--servers', '2', '--bounds', 'timeouts=1,requests=1,crashes=1'];

function fileOf({ root, release }, name) {
  const folder = join(name === TODAYS_FILE ? root : release, 'scenarios');
  const files = readdirSync(folder, { recursive: true });
  return join(
    folder,
    files.find((file) => basename(file) === `${name}.yaml`),
  );
}

export const start = {
  needs: 'release',
  heads: ['time, of that of `node -e 0`', 'first release', 'today'],
  async rows({ root, release, folder }) {
    const importing = (checkout) => `import ${JSON.stringify(join(checkout, 'dist', 'index.js'))}`;
    const programs = {
      "`import 'splitbrain'`": (of) => [
        process.execPath,
        '--input-type=module',
        '-e',
        importing(of),
      ],
      '`splitbrain --help`': (of) => commandOf(of, '--help'),
      '`splitbrain run showcase`': (of) => commandOf(of, 'run', 'showcase', '--no-files'),
    };
    // GNU time counts hundredths of seconds.
    const seconds = async (command) => (await cost(command, { cwd: folder, times: 5 })).seconds;
    const rows = [];
    for (const [words, command] of Object.entries(programs)) {
      const all = await rounds(5, async () => {
        const node = await seconds([process.execPath, '-e', '0']);
        return [(await seconds(command(release))) / node, (await seconds(command(root))) / node];
      });
      rows.push([words, ...[0, 1].map((which) => ratio(median(all.map((one) => one[which]))))]);
    }
    return rows;
  },
};

/** Both at the same time: a machine whose speed changes then changes it for both. `before`: what starts each command. */
const sideBySide = ({ root, release, folder }, args, codes, before = []) =>
  Promise.all(
    [release, root].map((of) =>
      cost([...before, ...commandOf(of, ...args)], { cwd: folder, codes, limitS: LIMIT_S }),
    ),
  );

export const campaigns = {
  needs: 'release',
  heads: [
    'seeds a second, of those of the first release',
    ...[FEW_SEEDS, MANY_SEEDS].map((seeds) => `${seeds.toLocaleString('en')} seeds`),
    'its memory',
    "today's",
  ],
  async rows(places) {
    const rows = new Map();
    // The longest first.
    const left = [...CAMPAIGNS];
    const work = async (processor) => {
      for (let name = left.pop(); name !== undefined; name = left.pop())
        rows.set(name, await campaignRow(places, name, processor));
    };
    await Promise.all([0, 1].slice(0, availableParallelism()).map(work));
    return CAMPAIGNS.map((name) => rows.get(name));
  },
};

/** Both on one processor: two processors of one machine may differ by a fifth for minutes. */
async function campaignRow(places, name, processor) {
  const args = ['fuzz', fileOf(places, name), '--workers', '1', '--no-state', '--seeds'];
  const pinned = ['taskset', '-c', String(processor)];
  const many = await sideBySide(places, [...args, String(MANY_SEEDS)], [0], pinned);
  const few = await sideBySide(places, [...args, String(FEW_SEEDS)], [0], pinned);
  return [
    `\`${name}\``,
    ...[few, many].map(([then, now]) => ratio(then.seconds / now.seconds)),
    ...many.map(({ mebibytes }) => memory(mebibytes)),
  ];
}

export const explore = {
  heads: ['`splitbrain explore`', 'states', 'states per CPU second'],
  async rows({ root, folder }) {
    const rows = [];
    for (const words of [...EXPLORATIONS, WHOLE]) {
      const limit = words === WHOLE ? [] : ['--states', String(STATES)];
      const args = ['explore', ...words, ...limit, '--time', '10m', '--json'];
      const command = commandOf(root, ...args);
      const { seconds, stdout } = await cost(command, { cwd: folder, codes: [0, 2] });
      const { states } = JSON.parse(stdout);
      const counts = [states, Math.round(states / seconds / 100) * 100];
      rows.push([`\`${words.join(' ')}\``, ...counts.map((count) => count.toLocaleString('en'))]);
    }
    return rows;
  },
};
