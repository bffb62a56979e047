// The rows of the table. `args` takes the size, 1 or 10. `base` names the run that a row is compared with.

const ADAPTER = 'simulation/log/simulation.mjs';
/** `run` writes the scenario that it generates for the adapter here. */
const RESOLVED = '.splitbrain/resolved/my-log-1.yaml';
const SMALL_FAILURE = 'short.yaml --seed 3';

function defineViews(subject, run) {
  const commands = {
    replay: `replay ${run}`,
    report: `report ${run} -o report.html`,
    show: `show ${run}`,
    export: `export ${run} -f perfetto -o trace.json`,
    diff: `diff ${run} --other-seed 2`,
  };
  return Object.entries(commands).map(([command, args]) => ({
    name: `${command}, ${subject}`,
    args: () => args,
    base: `run, ${subject}`,
    codes: command === 'diff' ? [3] : [0],
  }));
}

export const CASES = [
  { name: 'run, Raft', args: () => 'run raft.yaml' },
  {
    name: 'run and explain, Raft',
    args: () => 'run stale.yaml --seed 3',
    base: 'run, Raft',
    codes: [1],
  },
  ...defineViews('Raft', 'raft.yaml'),
  { name: 'run, adapter', args: (size) => `run ${ADAPTER} --set duration=${5 * size}s` },
  ...defineViews('adapter', RESOLVED),
  {
    name: 'fuzz, Raft',
    args: (size) => `fuzz raft.yaml --set duration=2s --seeds ${2 * size} -j 0`,
    codes: [0, 2],
  },
  {
    name: 'fuzz, adapter',
    args: (size) => `fuzz ${ADAPTER} --seeds ${2 * size} -j 0`,
    codes: [0, 2],
  },
  {
    name: 'sweep, Raft',
    args: (size) =>
      `sweep raft.yaml --set duration=2s --over network.latency=1ms,5ms --metric availability --seeds ${size}`,
  },
  {
    name: 'shrink, Raft',
    args: (size) => `shrink ${SMALL_FAILURE} --runs ${5 * size}`,
    codes: [1],
  },
  {
    name: 'likelihood, Raft',
    args: (size) => `likelihood ${SMALL_FAILURE} --points 2 --runs ${size}`,
    codes: [0, 1],
  },
  { name: 'explore, Raft', args: (size) => `explore raft --states ${1000 * size}`, codes: [0, 2] },
  { name: 'check', args: () => 'check history.jsonl --model cas-register' },
  { name: 'report, history', args: () => 'report history.jsonl', base: 'check' },
  ...['runScenario', 'simulate', 'simulateAsync', 'check', 'checkAll'].map((entry) => ({
    name: `${entry}()`,
    script: 'library.mjs',
    args: (size) => `${entry} ${size}`,
  })),
];
