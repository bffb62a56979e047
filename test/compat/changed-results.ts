import { upgradeName } from '../../src/upgrade/index.ts';

interface Result {
  readonly exitCode: number | null;
  readonly verdicts: Readonly<Record<string, string | number>>;
}

type Differences = Readonly<Record<string, unknown>>;

const PASSES = { exitCode: 0, history: 'holds' };
const AFTER_TWO_VOTES = {
  'election-quorum': 'violated',
  'election-safety': 'violated',
  'log-matching': 'violated',
  'state-machine-safety': 'violated',
};

/** The wrong results of releases, with the reason. Nothing else may differ from a record. */
const CORRECTIONS: readonly { command: string; releases: string[]; now: Differences }[] = [
  // The name `consume` made the reader require a result, which this model does not have.
  { command: 'check jobs.jsonl --model ./jobs.mjs', releases: ['c1f4d9f7'], now: PASSES },
  // The name `take` made the reader pass the argument to this model as a result.
  {
    command: 'check stock.csv --model ./stock.mjs',
    releases: ['b83f6145', 'ad21711c', '3cc5bcb3', '5b020928', 'c1f4d9f7'],
    now: PASSES,
  },
  // This release said that the property held, although its check does not run with local reads.
  {
    command: 'replay .splitbrain/runs/showcase/ff9d442b-1',
    releases: ['08bc4fa1'],
    now: { 'reads-are-fresh': null },
  },
  // These releases stopped the run at its first violation, and said that the other properties held.
  {
    command: 'replay .splitbrain/runs/votes-twice/6097f3b1-12',
    releases: ['e8ba7c0', '08bc4fa1', 'b83f6145', 'ad21711c'],
    now: AFTER_TWO_VOTES,
  },
  {
    command: 'replay .splitbrain/runs/votes-twice/164ec715-12',
    releases: ['3cc5bcb3', '5b020928'],
    now: AFTER_TWO_VOTES,
  },
];

/** `replay` exits with this if the trace hash has changed, which the promise allows. */
const TRACE_DIFFERS = 3;

export function findCorrection(release: string, command: string): Differences {
  const found = CORRECTIONS.find(
    (one) => one.command === command && one.releases.includes(release),
  );
  return found?.now ?? {};
}

/** Returns the current value of each recorded one that differs. More properties may be checked now. */
export function listDifferences(before: Result, now: Result): Differences {
  if (Object.keys(before.verdicts).length === 0) throw new Error('the record has no verdict');
  const hasFailed = before.exitCode === 1;
  const verdicts = Object.entries(before.verdicts)
    .map(([name, verdict]) => [name.replace(/\S+$/, upgradeName), verdict] as const)
    // Releases up to 0.5.0 printed `holds` for a skipped property.
    .filter(([name, verdict]) => !(verdict === 'holds' && now.verdicts[name] === 'skipped'))
    // A run that a violation ends early no longer claims that its other properties hold.
    .filter(([name, verdict]) => !(hasFailed && verdict === 'holds' && !(name in now.verdicts)))
    .filter(([name, verdict]) => now.verdicts[name] !== verdict)
    .map(([name]) => [name, now.verdicts[name] ?? null]);
  const isSameCode = now.exitCode === before.exitCode || now.exitCode === TRACE_DIFFERS;
  return { ...(!isSameCode && { exitCode: now.exitCode }), ...Object.fromEntries(verdicts) };
}
