import {
  compareText,
  HANDLER_KINDS,
  type BranchKind,
  type BranchShape,
  type RunBranches,
} from '../../util/index.ts';
import { compareSeeds } from './seeds.ts';

interface BranchRun {
  readonly scenario: string;
  readonly seed: string;
  /** The number in the campaign's range of seeds. Missing for a seed that is not a number. */
  readonly number?: number;
}

/** The counts of releases up to 0.6.0 have only `runs`. */
interface BranchCount extends Partial<BranchShape> {
  runs: number;
  /** The earliest run that reached the branch. */
  first?: BranchRun;
}

export interface BranchTally {
  /** By file, and then by id. Missing unless some run recorded its branches. @internal */
  branches?: Record<string, Record<string, BranchCount>>;
  /** The number of runs that recorded their branches. @internal */
  branchRuns?: number;
}

export interface Branch
  extends Readonly<BranchShape>, Readonly<Pick<BranchCount, 'runs' | 'first'>> {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly kind: BranchKind;
  /** True if the branch around this one never ran either. */
  readonly isInUnreached: boolean;
}

/** Adds one run. A branch counts once, even if several services or bundles contain it. */
export function addBranches(tally: BranchTally, scripts: RunBranches, run: BranchRun): void {
  const files = (tally.branches ??= {});
  tally.branchRuns = (tally.branchRuns ?? 0) + 1;
  const reached = new Set<BranchCount>();
  for (const [sites, counters] of scripts)
    for (const [index, { file, id, shape }] of sites.entries()) {
      const count = ((files[file] ??= {})[id] ??= { ...shape, runs: 0 });
      if (counters[index] !== 0) reached.add(count);
    }
  for (const count of reached) addRuns(count, 1, run);
}

export function mergeBranches(total: BranchTally, { branches, branchRuns = 0 }: BranchTally): void {
  if (branches === undefined) return;
  const files = (total.branches ??= {});
  total.branchRuns = (total.branchRuns ?? 0) + branchRuns;
  for (const [file, counts] of Object.entries(branches)) {
    const sums = (files[file] ??= {});
    for (const [id, count] of Object.entries(counts)) {
      const sum = sums[id];
      if (sum?.priority === undefined) sums[id] = { ...count, runs: count.runs + (sum?.runs ?? 0) };
      else addRuns(sum, count.runs, count.first);
    }
  }
}

function addRuns(count: BranchCount, runs: number, run: BranchRun | undefined): void {
  count.runs += runs;
  if (run !== undefined && (count.first === undefined || compareRuns(run, count.first) < 0))
    count.first = run;
}

function compareRuns(a: BranchRun, b: BranchRun): number {
  return (
    (a.number ?? Number.MAX_VALUE) - (b.number ?? Number.MAX_VALUE) ||
    compareSeeds(a.seed, b.seed) ||
    compareText(a.scenario, b.scenario)
  );
}

/** Lists the branches by file and position. */
export function listBranches({ branches = {} }: BranchTally): Branch[] {
  return Object.entries(branches)
    .flatMap(([file, counts]) =>
      Object.entries(counts).map(([id, count]): Branch => {
        const [lineText, column, kind] = id.split(':') as [string, string, BranchKind];
        const line = Number(lineText);
        const { parent = id } = count;
        return {
          firstLine: line,
          lastLine: line,
          priority: 0,
          ...count,
          file,
          line,
          column: Number(column),
          kind,
          isInUnreached: parent !== id && counts[parent]?.runs === 0,
        };
      }),
    )
    .sort(
      (a, b) =>
        compareText(a.file, b.file) ||
        a.line - b.line ||
        a.column - b.column ||
        compareText(a.kind, b.kind),
    );
}

export function isErrorHandler({ kind }: Branch): boolean {
  return (HANDLER_KINDS as readonly string[]).includes(kind);
}
