// `fuzz --changed` runs the part of each plan that changed files can affect. A file whose effect is
// unknown selects the whole plan, so that no change passes untested.

import { dirname, extname, join } from 'node:path';

import {
  formatPlanRunName,
  getProtocolFile,
  PLAN_SEED,
  REQUESTS_ATOMIC,
  type Experiment,
  type Scenario,
} from '../../scenario/index.ts';
import { getInputs } from '../../sim/index.ts';
import type { Subject } from '../documents/document.ts';
import { hasExperimentPlan } from '../strategies/experiments.ts';
import {
  CampaignError,
  listedSeeds,
  parseSeeds,
  shardSeeds,
  type SeedList,
  type Shard,
} from './seeds.ts';

export interface ChangedFile {
  /** Relative to the root of the repository, with forward slashes. */
  readonly path: string;
  readonly renamedFrom?: string;
  readonly isUntracked?: boolean;
}

/** The differences between a revision and the working tree. */
export interface Changes {
  readonly revision: string;
  /** The merge base of the revision and HEAD, which the files were compared with. */
  readonly commit: string;
  /** The real path of the repository's root. */
  readonly root: string;
  readonly files: readonly ChangedFile[];
}

/** The part of one scenario's plan that the changes select. Paths are as in {@link ChangedFile}. */
export interface PlanSelection {
  readonly scenario: string;
  readonly faultPoints: number;
  /** The numbers of the selected runs, in ascending order. */
  readonly runs: readonly number[];
  /** The length of the plan of experiments. Missing if their checks are off. */
  readonly experimentCount?: number | undefined;
  /** The numbers of the selected experiments, in ascending order. Missing if their checks are off. */
  readonly experiments?: readonly number[] | undefined;
  /** The files that select call sites. */
  readonly attributed: readonly string[];
  /** The files that select the whole plan. */
  readonly unattributed: readonly string[];
  readonly ignored: readonly string[];
}

export interface ChangeSelection extends Pick<Changes, 'revision' | 'commit'> {
  readonly plans: readonly PlanSelection[];
}

const DOCUMENTATION = /\.(md|mdx|rst|adoc)$|(^|\/)(LICEN[CS]E|NOTICE|AUTHORS|CHANGELOG)(\.txt)?$/;
const TEST = /\.(test|spec)\.[cm]?[jt]sx?$/;
/** A CI job creates such files, as in `fuzz --json > shard-1.json`. */
const OUTPUT = /(?<!package-lock|npm-shrinkwrap)\.(json|jsonl|xml|log|txt)$/;

/** Runs the baseline, and selects the planned runs and experiments that the changes can affect. */
export function selectChangedRuns(
  { document }: Subject,
  scenario: Scenario,
  { root, files }: Changes,
): PlanSelection {
  const planner = scenario.subject.planner!;
  const findAffected = planner.attributeFiles(scenario, PLAN_SEED);
  const { runCount } = planner.getPlan(scenario, PLAN_SEED);
  const isRead = createInputTest();
  const runs = new Set<number>();
  const routes = new Set<string>();
  const [attributed, unattributed, ignored]: [string[], string[], string[]] = [[], [], []];
  const classify = ({ path, isUntracked = false }: ChangedFile): string[] => {
    const file = join(root, path);
    const found = file === getProtocolFile(document.protocol) ? null : findAffected(file);
    if (found !== null && found.runs.length > 0) {
      for (const number of found.runs) runs.add(number);
      for (const route of found.routes) routes.add(route);
      return attributed;
    }
    const isInert =
      DOCUMENTATION.test(path) || TEST.test(path) || (isUntracked && OUTPUT.test(path));
    return isInert && !isRead(file) ? ignored : unattributed;
  };
  for (const file of files) {
    const { path, renamedFrom } = file;
    const list = classify(file);
    list.push(path);
    // Code that was only moved is tested under its new name. Any other old name counts as deleted.
    const isMoved = list === attributed && extname(path) === extname(renamedFrom ?? '');
    if (renamedFrom !== undefined && !isMoved) classify({ path: renamedFrom }).push(renamedFrom);
  }
  const all = Array.from({ length: runCount }, (_, index) => index + 1);
  const planned = hasExperimentPlan(scenario) ? planner.listExperiments(scenario) : null;
  const isSelected = (experiment: Experiment): boolean =>
    unattributed.length > 0 || listRoutes(experiment).some((route) => routes.has(route));
  return {
    scenario: document.name,
    faultPoints: runCount,
    runs: unattributed.length > 0 ? all : all.filter((number) => runs.has(number)),
    ...(planned !== null && {
      experimentCount: planned.length,
      experiments: planned.flatMap((experiment, index) =>
        isSelected(experiment) ? index + 1 : [],
      ),
    }),
    attributed,
    unattributed,
    ignored,
  };
}

function listRoutes(experiment: Experiment): string[] {
  const requests =
    experiment.check === REQUESTS_ATOMIC ? [experiment.request] : experiment.requests;
  // The call log has one route for all WebSocket messages.
  return requests.map(({ route }) => (route.startsWith('SEND ') ? 'send *' : route));
}

/** Tests whether the simulation has read a file, looked for it, or listed its folder. */
function createInputTest(): (file: string) => boolean {
  const paths = new Set(getInputs().map(({ path }) => path));
  const listed = new Set(getInputs().flatMap(({ kind, path }) => (kind === 'listing' ? path : [])));
  return (file) => paths.has(file) || listed.has(dirname(file));
}

/** Lists the names of the selected runs. Planned runs and experiments take turns. */
export function listSelectedRuns({ runs, experiments = [] }: PlanSelection): string[] {
  const lists = [
    runs.map((number) => formatPlanRunName('planned', number)),
    experiments.map((number) => formatPlanRunName('experiment', number)),
  ];
  const rounds = Math.max(runs.length, experiments.length);
  return Array.from({ length: rounds }, (_, round) =>
    lists.flatMap((names) => names[round] ?? []),
  ).flat();
}

/** Returns the number of selected runs of the scenario that has the most. */
export function countSelectedRuns({ plans }: ChangeSelection): number {
  return Math.max(...plans.map((plan) => listSelectedRuns(plan).length));
}

/**
 * Cuts a range of run numbers to the selection, whose runs are numbered from 1, and then to a shard.
 * The result may be empty, because the number of shards is fixed before the changes are known.
 * @throws CampaignError if the range starts outside the selection.
 */
export function limitToSelection(
  seeds: SeedList,
  selection: ChangeSelection,
  shard: Shard | null,
): SeedList {
  const { index, of } = shard ?? { index: 1, of: 1 };
  // `merge` takes equal texts for overlapping shards.
  const none = listedSeeds([], shard === null ? 'none' : `none (${index}/${of})`);
  const [first, last] = [Number(seeds.at(0)), countSelectedRuns(selection)];
  if (last === 0) return none;
  if (first < 1 || first > last)
    throw new CampaignError(`--seeds ${seeds.text}: the selected runs are numbered 1..${last}`);
  const all = parseSeeds(`${first}..${Math.min(last, first + seeds.count - 1)}`);
  return index > all.count ? none : shardSeeds(all, { index, of: Math.min(of, all.count) });
}
