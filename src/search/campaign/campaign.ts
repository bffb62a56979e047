// Overview: A campaign (fuzz run) runs scenarios with many seeds on a pool of workers.
// `seed-runner.ts` runs a seed, `tally.ts` sums the results in an order-independent way, and
// `verdict.ts` turns the sum into a verdict. `campaign-state.ts` checkpoints progress for
// `--resume`, and `merge.ts` combines shards.

import { once } from 'node:events';

import type { BlockingRunner } from '../../scenario/index.ts';
import { checkOutput, isStream, toError } from '../../util/index.ts';
import { CAMPAIGN_FORMAT } from '../../upgrade/index.ts';
import { compileDocument, type Subject, hasSmallRuns } from '../documents/document.ts';
import type { Omission } from '../documents/omission.ts';
import { getStrategy, resolveStrategy } from '../strategies/catalogue.ts';
import type { WholePlan } from '../strategies/strategy.ts';
import { limitToPlans, requirePlans } from '../strategies/whole-plan.ts';
import { WorkerKilledError } from '../pool/isolated-worker.ts';
import { createPool, workerCount, type Pool } from '../pool/pool.ts';
import type {
  KeptRun,
  PlansPart,
  SeedsPart,
  SeedsTask,
  StalledRun,
  TaskContext,
} from '../pool/tasks.ts';
import { findInputBase, type InputFingerprints } from './campaign-inputs.ts';
import {
  limitToSelection,
  listSelectedRuns,
  type Changes,
  type ChangeSelection,
} from './changed-runs.ts';
import { computeDigest, computeScenarioDigest } from './digest.ts';
import { listOmittedSeeds, omitStalledRun } from './omissions.ts';
import { estimateRemainingMs, type Milestone } from './remaining-time.ts';
import { DEFAULT_PLAN, type RunPlan } from './seed-runner.ts';
import { CampaignState, type CampaignHeader } from './campaign-state.ts';
import type { CampaignPart } from './merged-parts.ts';
import { CampaignError, parseSeeds, shardSeeds, type SeedList, type Shard } from './seeds.ts';
import { listBatches } from './small-run-batches.ts';
import { StateLock } from './state-lock.ts';
import { type Bucket } from './bucket.ts';
import { finishTally, hasFailure, type Tally } from './tally.ts';
import { requireServices } from './campaign-subject.ts';
import { CAMPAIGN_STATE } from './state-kinds.ts';

export interface CampaignOptions {
  readonly subjects: readonly Subject[];
  readonly seeds: SeedList;
  readonly plan?: Partial<RunPlan>;
  /** Number of workers. Null means one per core, and 0 means this thread. */
  readonly workers?: number | null;
  /** Wall-clock time limit, including set-up and planning, or null for none. */
  readonly timeMs?: number | null;
  /** The systematic search tries up to this many faults at each step, and takes no samples. */
  readonly depth?: 1 | 2 | undefined;
  readonly shard?: Shard | null;
  /** With the systematic strategy, only the runs that these changes can affect are numbered. */
  readonly changes?: Changes | null;
  /** The file in which progress is saved, or null for none. */
  readonly stateFile?: string | null;
  /** Continues from the state file. */
  readonly resume?: boolean;
  /** Stops after the first seed that fails, in the order of `seeds`. */
  readonly bail?: boolean;
  readonly version?: string;
  /** Aborting it stops the campaign and keeps the finished results. */
  readonly signal?: AbortSignal;
  /**
   * Wraps blocking work in this thread, so that a signal can interrupt it. By default it cannot.
   */
  readonly hold?: BlockingRunner;
  /** With the strategies `systematic` and `experiments`, called with the length of each plan. */
  readonly onPlanned?: (runCounts: readonly number[]) => void;
  /** Converts failed runs in this thread for {@link CampaignResult.failedRuns}. @internal */
  readonly keepRun?: TaskContext['keepRun'];
  /** Selects the scenarios whose own `seed` runs before the others. @internal */
  readonly startsWithOwnSeed?: (subject: Subject) => boolean;
  /** The tests and hooks that were asked for, and are not among the subjects. @internal */
  readonly omissions?: readonly Omission[];
  /** Ends the campaign as soon as a service fails at start-up. @internal */
  readonly stopsAtStartupFailure?: boolean;
  /** Called with the first run of each distinct failure, unless the campaign ends with it. @internal */
  readonly onFailure?: (bucket: Bucket, plan: RunPlan) => void;
  /** Called a few times per second. */
  readonly onProgress?: (progress: CampaignProgress) => void;
}

export interface CampaignProgress {
  readonly tally: Tally;
  /** Number of finished seeds. `total` is Infinity if only the time is limited. */
  readonly done: number;
  readonly total: number;
  readonly elapsedMs: number;
  readonly workers: number;
  readonly subjects: readonly Subject[];
  /** The wall-clock time limit, or null for none. */
  readonly timeMs: number | null;
  /** The estimated wall-clock time until the campaign ends. Missing while it is unknown. */
  readonly remainingMs?: number | undefined;
  /** Wall-clock time since a run last covered a new pair of outcomes (see `PairCoverage`). */
  readonly sinceNewMs: number;
}

/** The summed results of a campaign, and the reason it ended. */
export interface CampaignResult {
  readonly header: CampaignHeader;
  readonly subjects: readonly Subject[];
  readonly plan: RunPlan;
  readonly tally: Tally;
  /** The planned runs that `changes` selected. */
  readonly selection?: ChangeSelection | undefined;
  readonly seedsDone: number;
  readonly seedsAsked: number;
  readonly ended: 'complete' | 'time' | 'interrupted' | 'state-file' | 'worker-killed' | 'bail';
  readonly elapsedMs: number;
  readonly workers: number;
  /** Number of seeds that were already finished when the campaign resumed. */
  readonly resumed: number;
  /**
   * Wall-clock time since a run last covered a new pair of outcomes. A long time suggests that more
   * seeds will find little.
   */
  readonly sinceNewMs: number;
  /** The error that prevented writing the state file. The tally is complete up to that point. */
  readonly stateError: string | null;
  /** Number of workers that ran out of heap, or were about to. Their results were kept. */
  readonly replacedWorkers?: number;
  /** The user's files that the runs depend on. Missing if no user code ran. */
  readonly inputs?: InputFingerprints;
  /** True if some results come from another version, so that other code may have run. */
  readonly hasUnknownInputs?: boolean;
  /** The runs of services that represent buckets, except for resumed ones. @internal */
  readonly failedRuns?: readonly KeptRun[];
  /** The seeds, shards, files, tests and hooks that did not run. @internal */
  readonly omissions?: readonly Omission[];
  /** The seeds that the workers had been given, and had not reported, at the time limit. @internal */
  readonly cutOffSeeds?: readonly string[];
  /** For a shard, the seeds of all shards together. @internal */
  readonly shardedSeeds?: string;
  /** Set for a merge or a list of seeds, where the header does not say which seeds ran. @internal */
  readonly parts?: readonly CampaignPart[];
  /** A range that does not start at 1, if its numbers are positions in the order of `auto`. @internal */
  readonly positions?: string;
  /** True if the campaign ended because a service throws as soon as it starts. @internal */
  readonly failsAtStartup?: boolean;
}

/** The part of a result that decides its verdict. */
export interface CampaignOutcome extends Pick<
  CampaignResult,
  'subjects' | 'plan' | 'tally' | 'selection' | 'seedsAsked' | 'ended' | 'stateError' | 'omissions'
> {
  readonly header: Pick<CampaignHeader, 'seeds' | 'shard'>;
}

/**
 * Target duration of a task: long enough to hide its overhead, and short enough to keep the
 * campaign responsive.
 */
const TASK_MS = 250;
const MAX_TASK_SEEDS = 256;
const PROGRESS_MS = 250;
/** A worker aborts a stalled event this long before the time limit, so that its report arrives. */
const STALL_REPORT_MS = 500;

/**
 * Runs every scenario with every seed. The result does not depend on the number of workers, or on
 * being interrupted and resumed.
 * @throws ScenarioError if a scenario is invalid, CampaignError if the state file belongs to
 * another campaign, or an error named OutputError if its path is taken or cannot be written.
 */
export async function runCampaign(options: CampaignOptions): Promise<CampaignResult> {
  const { subjects } = options;
  if (subjects.length === 0) throw new CampaignError('a campaign needs at least one scenario');
  requireDistinctNames(subjects);
  for (const subject of subjects) compileDocument(subject);
  if (options.plan?.errorHandlers === true) requireServices(subjects);
  if (options.depth !== undefined) requireSmallRuns(options);
  const strategy = resolveStrategy(options.plan ?? {}, subjects, options.seeds);
  const plan: RunPlan = { ...DEFAULT_PLAN, ...options.plan, strategy };
  const stateFile = options.stateFile ?? null;
  if (stateFile !== null) checkOutput(stateFile, CAMPAIGN_STATE);
  // A device such as /dev/null can have many writers, so it is not locked.
  const lock = stateFile === null || isStream(stateFile) ? null : StateLock.take(stateFile);
  const limit = new TimeLimit(options.timeMs ?? null);
  let pool: Pool | undefined;
  try {
    pool = createPool(
      { subjects, plan, keepRun: options.keepRun },
      chooseWorkerCount(options),
      options.hold,
    );
    return await runOnPool(options, plan, pool, limit);
  } finally {
    limit.cancel();
    await pool?.close();
    lock?.release();
  }
}

/** The clock of a campaign. Its signal is aborted when the time is up. */
class TimeLimit {
  readonly startMs = performance.now();
  readonly #controller = new AbortController();
  readonly signal = this.#controller.signal;
  /** In milliseconds since the epoch, which all processes share. */
  readonly endMs: number = Infinity;
  readonly #timer: NodeJS.Timeout | undefined;

  constructor(timeMs: number | null) {
    if (timeMs === null) return;
    this.endMs = performance.timeOrigin + this.startMs + timeMs;
    this.#timer = setTimeout(() => {
      this.#controller.abort();
    }, timeMs);
  }

  cancel(): void {
    clearTimeout(this.#timer);
  }
}

async function runOnPool(
  options: CampaignOptions,
  plan: RunPlan,
  pool: Pool,
  limit: TimeLimit,
): Promise<CampaignResult> {
  const strategy = getStrategy(plan.strategy);
  const all =
    strategy.wholePlan === undefined
      ? { seeds: options.seeds }
      : await planRuns(options, strategy.wholePlan, pool, limit);
  const shard = options.shard ?? null;
  const { seeds: numbered, selection, lastBatch }: PlannedSeeds = all ?? { seeds: options.seeds };
  const seeds =
    lastBatch === undefined
      ? selectSeeds(numbered, selection, shard)
      : listBatches(lastBatch, shard);
  const selectedRuns = selection?.plans.map(listSelectedRuns);
  // Stored states identify planned runs by their numbers.
  const identity = {
    ...plan,
    selectedRuns: selection?.plans.map(({ runs, experiments = [] }) => [
      ...runs,
      ...experiments.map((number) => `e${number}`),
    ]),
  };
  const header = createHeader(options, identity, seeds, shard);
  // Without its seeds, an interrupted campaign must not replace the state of an earlier one.
  const stateFile = all === null ? null : (options.stateFile ?? null);
  const stateStore = new CampaignState(stateFile, header, options.resume ?? false, {
    documents: options.subjects.map(({ document }) => document),
    plan: identity,
  });
  const dispatcher = new Dispatcher(options, seeds, stateStore, pool, limit);
  dispatcher.selectedRuns = selectedRuns;
  dispatcher.ownSeeds = listOwnSeeds(options, plan);
  dispatcher.samplesSmallRuns = samplesSmallRuns(options);
  dispatcher.onFailure = (bucket) => options.onFailure?.(bucket, plan);
  await dispatcher.run().finally(() => {
    stateStore.close();
  });
  const sharded = shard !== null && { shardedSeeds: describeSeeds(options.seeds) };
  const { runs } = stateStore.tally;
  return {
    header,
    subjects: options.subjects,
    plan,
    tally: finishTally(stateStore.tally),
    selection,
    seedsDone: stateStore.done.size,
    seedsAsked: seeds.count,
    ended: dispatcher.ended,
    elapsedMs: dispatcher.elapsedMs(),
    workers: pool.size,
    resumed: dispatcher.resumed,
    sinceNewMs: dispatcher.sinceNewMs(),
    stateError: dispatcher.stateError,
    replacedWorkers: pool.replacedWorkers,
    ...(header.inputBase === undefined ? {} : { inputs: stateStore.inputs }),
    hasUnknownInputs: stateStore.hasUnknownInputs,
    failedRuns: dispatcher.failedRuns,
    omissions: [
      ...(options.omissions ?? []),
      ...listOmittedSeeds(seeds.text, dispatcher.ended, seeds.count - stateStore.done.size),
      ...dispatcher.stalls.map((stall) => omitStalledRun(stall, stateStore.tally.runs)),
    ],
    cutOffSeeds: dispatcher.listCutOffSeeds(),
    ...sharded,
    ...(options.seeds.isNumbered !== true && {
      parts: [
        {
          seedRange: header.seeds,
          shard: header.shard,
          ...sharded,
          seedList: toArray(seeds),
          runs,
        },
      ],
    }),
    ...(strategy.mixesPlans && options.seeds.at(0) !== '1' && { positions: options.seeds.text }),
    failsAtStartup: dispatcher.failsAtStartup,
  };
}

/** With swarm testing or a whole plan, such a seed would not give the run of its scenario. */
function listOwnSeeds(
  { subjects, seeds, startsWithOwnSeed }: CampaignOptions,
  { swarm, strategy }: RunPlan,
): SeedsTask['ownSeeds'] {
  if (swarm || getStrategy(strategy).wholePlan !== undefined) return undefined;
  return subjects.map((subject) => {
    const { seed } = subject.document;
    return seed !== seeds.at(0) && startsWithOwnSeed?.(subject) === true ? seed : undefined;
  });
}

function toArray(seeds: SeedList): string[] {
  return Array.from({ length: seeds.count }, (_, position) => seeds.at(position));
}

/** Leaves out the path of a file of seeds, which may differ between machines. */
function describeSeeds({ isNumbered, text, count }: SeedList): string {
  return isNumbered === true ? text : `a list of ${count}`;
}

/** The tally is keyed by name, so the runs of one scenario would count for the other. */
function requireDistinctNames(subjects: readonly Subject[]): void {
  for (const [name, [first, second]] of Map.groupBy(subjects, ({ document }) => document.name))
    if (second !== undefined)
      throw new CampaignError(
        `${first!.file} and ${second.file} are both named ${name}, so their results would be mixed up. Change one \`name\`, or run them separately`,
      );
}

/** Returns the run that represents a bucket, if the campaign has kept it. */
export function findKeptRun(
  { failedRuns = [] }: CampaignResult,
  bucket: Bucket,
): KeptRun | undefined {
  return failedRuns.find(
    ({ scenarioName, seed }) => scenarioName === bucket.scenario && seed === bucket.seed,
  );
}

/** Returns the seeds that remain after `--changed` and `--shard`. */
function selectSeeds(
  all: SeedList,
  selection: ChangeSelection | undefined,
  shard: Shard | null,
): SeedList {
  if (selection !== undefined) return limitToSelection(all, selection, shard);
  return shard === null ? all : shardSeeds(all, shard);
}

interface PlannedSeeds {
  readonly seeds: SeedList;
  readonly selection?: ChangeSelection;
  /** Present if the campaign runs the batches of small runs from the first. It may be Infinity. */
  readonly lastBatch?: number;
}

/** Whether the enumeration decides where a systematic campaign ends. It then takes no samples. */
function endsWithPlan({ seeds, timeMs = null, depth }: CampaignOptions): boolean {
  return seeds.count === Infinity && (timeMs === null || depth !== undefined);
}

/** The strategy that was asked for decides, because a suite has samples without having a plan. */
function samplesSmallRuns(options: CampaignOptions): boolean {
  const { smallRuns } = getStrategy(options.plan?.strategy ?? 'auto');
  if (smallRuns === 'enumerates') return !endsWithPlan(options);
  return smallRuns === 'samples' && options.seeds.isNumbered === true;
}

function requireSmallRuns({ subjects, plan, seeds }: CampaignOptions): void {
  const other = subjects.find((subject) => !hasSmallRuns(subject));
  if (other !== undefined)
    throw new CampaignError(
      `--depth applies to a protocol or an adapter, but ${other.document.name} has services. Use --strategy systematic without it`,
    );
  if (getStrategy(plan?.strategy ?? 'auto').smallRuns !== 'enumerates')
    throw new CampaignError('--depth needs --strategy systematic. Remove the other strategy');
  if (seeds.count !== Infinity)
    throw new CampaignError('--depth and --seeds both select runs. Remove one of them');
}

/**
 * Returns the numbers of the planned runs, or null if the campaign is aborted first. Every worker
 * needs the plans, so they all compute them now.
 */
async function planRuns(
  options: CampaignOptions,
  wholePlan: WholePlan,
  pool: Pool,
  limit: TimeLimit,
): Promise<PlannedSeeds | null> {
  const { changes = null } = options;
  const signals = [limit.signal, options.signal ?? []].flat();
  const parts: PlansPart[] = [];
  const tasks = Array.from({ length: pool.size }, () =>
    pool.perform(
      { kind: 'plans', changes, depth: endsWithPlan(options) ? options.depth : 1 },
      (part) => {
        parts.push(part as PlansPart);
      },
    ),
  );
  const aborted = signals.map((signal) => signal.aborted || once(signal, 'abort'));
  await Promise.race([Promise.all(tasks), ...aborted]);
  if (signals.some((signal) => signal.aborted)) return null;
  const { runCounts, selections: plans, problem } = parts[0]!;
  if (problem !== undefined) throw new CampaignError(problem);
  // One run repeats the error of the baseline, and reports it as any campaign does.
  if (runCounts === null) return { seeds: parseSeeds(String(options.shard?.of ?? 1)) };
  requirePlans(options.subjects, runCounts, wholePlan);
  const isEndless = options.subjects.some(hasSmallRuns);
  const seeds =
    changes === null && !isEndless
      ? limitToPlans(options.seeds, runCounts, wholePlan)
      : options.seeds;
  options.onPlanned?.(runCounts);
  if (isEndless && seeds.at(0) === '0')
    throw new CampaignError(`--seeds ${seeds.text}: the batches are numbered from 1`);
  if (isEndless && seeds.count === Infinity)
    return { seeds, lastBatch: endsWithPlan(options) ? Math.max(...runCounts) : Infinity };
  if (changes === null) return { seeds };
  return { seeds, selection: { revision: changes.revision, commit: changes.commit, plans } };
}

function chooseWorkerCount({ workers, seeds }: CampaignOptions): number {
  return workers === 0 ? 0 : Math.min(workerCount(workers ?? null), Math.max(1, seeds.count));
}

function createHeader(
  options: CampaignOptions,
  plan: RunPlan,
  seeds: SeedList,
  shard: Shard | null,
): CampaignHeader {
  const inputBase = findInputBase(options.subjects);
  const documents = options.subjects.map(({ document }) => document);
  return {
    format: CAMPAIGN_FORMAT,
    splitbrain: options.version ?? '',
    digest: computeDigest(documents, plan),
    scenarios: documents.map(({ name }) => name),
    scenarioDigests: documents.map(computeScenarioDigest),
    seeds: seeds.text,
    shard: shard === null ? null : `${shard.index}/${shard.of}`,
    ...(inputBase === null ? {} : { inputBase }),
  };
}

/**
 * Hands seeds to the pool until they run out, the time limit is reached, or the user interrupts.
 */
class Dispatcher {
  readonly #options: CampaignOptions;
  readonly #seeds: SeedList;
  readonly #state: CampaignState;
  readonly #pool: Pool;
  readonly #limit: TimeLimit;
  readonly resumed: number;
  ended: CampaignResult['ended'] = 'complete';
  stateError: string | null = null;
  failedRuns: readonly KeptRun[] = [];
  failsAtStartup = false;
  readonly stalls: StalledRun[] = [];
  selectedRuns: SeedsTask['selectedRuns'];
  ownSeeds: SeedsTask['ownSeeds'];
  samplesSmallRuns = false;
  onFailure: (bucket: Bucket) => void = () => undefined;
  /** With `bail`, the parts that wait for those of earlier seeds, by their first position. */
  readonly #waiting = new Map<number, SeedsPart>();
  #next = 0;
  /** The progress at the first result, which had to wait for the set-up and the plan. */
  #first: Milestone | null = null;
  #millisecondsPerSeed = TASK_MS;
  #progressAtMs = 0;
  #newAtMs = performance.now();
  #stop: () => void = () => undefined;

  constructor(
    options: CampaignOptions,
    seeds: SeedList,
    stateStore: CampaignState,
    pool: Pool,
    limit: TimeLimit,
  ) {
    this.#options = options;
    this.#seeds = seeds;
    this.#state = stateStore;
    this.#pool = pool;
    this.#limit = limit;
    this.resumed = stateStore.done.size;
  }

  elapsedMs(): number {
    return performance.now() - this.#limit.startMs;
  }

  sinceNewMs(): number {
    return performance.now() - this.#newAtMs;
  }

  listCutOffSeeds(): string[] {
    const seeds: string[] = [];
    if (this.ended !== 'time') return seeds;
    for (let from = 0; ;) {
      const gap = this.#state.done.findGap(from, Infinity, this.#next);
      if (gap === null) return seeds;
      for ([from] = gap; from < gap[1]; from += 1) seeds.push(this.#seeds.at(from));
    }
  }

  async run(): Promise<void> {
    const { signal } = this.#options;
    const stopped = new Promise<void>((resolve) => {
      this.#stop = resolve;
    });
    const end = (reason: CampaignResult['ended']): void => {
      this.ended = reason;
      this.#stop();
    };
    const onAbort = (): void => {
      end('interrupted');
    };
    const onTime = (): void => {
      end('time');
    };
    const ticker = setInterval(() => {
      this.#reportProgress();
    }, PROGRESS_MS);
    this.#limit.signal.addEventListener('abort', onTime);
    if (this.#limit.signal.aborted) onTime();
    signal?.addEventListener('abort', onAbort);
    if (signal?.aborted === true) onAbort();
    try {
      this.#write(() => {
        this.#state.open();
      });
      this.#bailIfFailed();
      const workerLoops = Array.from({ length: this.#pool.size }, () =>
        this.#feedWorker().catch((error: unknown) => {
          if (!(error instanceof WorkerKilledError)) throw error;
          if (this.ended === 'complete') end('worker-killed');
        }),
      );
      await Promise.race([Promise.all(workerLoops), stopped]);
      if (this.ended === 'complete' && this.stalls.length > 0) this.ended = 'time';
      // A failure must not be lost because the earlier seeds had no time to finish.
      if (this.ended !== 'bail') for (const part of this.#waiting.values()) this.#add(part);
      this.#write(() => {
        this.#state.flush();
      });
    } finally {
      clearInterval(ticker);
      this.#limit.signal.removeEventListener('abort', onTime);
      signal?.removeEventListener('abort', onAbort);
    }
  }

  /** Feeds one worker with tasks until none is left. */
  async #feedWorker(): Promise<void> {
    for (;;) {
      const isFailing = [...this.#waiting.values()].some(({ tally }) => hasFailure(tally));
      const continues = this.ended === 'complete' && !isFailing && this.stalls.length === 0;
      const range = continues ? this.#takeRange() : null;
      if (range === null) return;
      const [from, to] = range;
      const seeds = Array.from({ length: to - from }, (_, offset) => this.#seeds.at(from + offset));
      const startMs = performance.now();
      await this.#pool.perform(
        {
          kind: 'seeds',
          from,
          seeds,
          selectedRuns: this.selectedRuns,
          ownSeeds: this.ownSeeds,
          isLaterShard: (this.#options.shard?.index ?? 1) > 1,
          samplesSmallRuns: this.samplesSmallRuns,
          bail: this.#options.bail,
          deadlineMs: this.#limit.endMs - STALL_REPORT_MS,
        },
        (part) => {
          this.#onPart(part as SeedsPart);
        },
      );
      const tookMs = (performance.now() - startMs) / (to - from);
      this.#millisecondsPerSeed = 0.5 * this.#millisecondsPerSeed + 0.5 * tookMs;
    }
  }

  #takeRange(): readonly [number, number] | null {
    const left = this.#seeds.count - this.#next;
    const fairCount = Math.ceil(left / (2 * this.#pool.size));
    const count = Math.max(
      1,
      Math.min(MAX_TASK_SEEDS, fairCount, Math.floor(TASK_MS / this.#millisecondsPerSeed)),
    );
    const range = this.#state.done.findGap(this.#next, count, this.#seeds.count);
    this.#next = range === null ? this.#seeds.count : range[1];
    return range;
  }

  #onPart(part: SeedsPart): void {
    if (this.ended !== 'complete') return;
    if (part.stall !== undefined) {
      this.stalls.push(part.stall);
      return;
    }
    if (part.failsAtStartup === true && this.#options.stopsAtStartupFailure === true) {
      this.failsAtStartup = true;
      this.ended = 'bail';
      this.#add(part);
      this.#stop();
      return;
    }
    if (this.#options.bail === true) this.#addInOrder(part);
    else this.#add(part);
    this.#reportProgress();
  }

  /** Counts the seeds in order, so that the first failure does not depend on the workers. */
  #addInOrder(part: SeedsPart): void {
    this.#waiting.set(part.from, part);
    while (this.ended === 'complete') {
      const [first = -1] = this.#state.done.findGap(0, 1, this.#seeds.count) ?? [];
      const next = this.#waiting.get(first);
      if (next === undefined) return;
      this.#waiting.delete(first);
      this.#add(next);
      this.#bailIfFailed();
    }
  }

  #bailIfFailed(): void {
    const { tally, done } = this.#state;
    if (this.#options.bail !== true || this.ended !== 'complete') return;
    if (!hasFailure(tally) || done.size === this.#seeds.count) return;
    this.ended = 'bail';
    this.#stop();
  }

  #add({ from, to, tally, inputs, failedRuns = [] }: SeedsPart): void {
    const { pairs, buckets: known } = this.#state.tally;
    const found = Object.entries(tally.buckets).filter(([key]) => !Object.hasOwn(known, key));
    if (Object.keys(tally.pairs).some((pair) => pairs[pair] === undefined))
      this.#newAtMs = performance.now();
    this.#write(() => {
      this.#state.add(from, to, tally, inputs);
    });
    this.#first ??= this.#getMilestone();
    const continues =
      this.ended === 'complete' &&
      this.#options.bail !== true &&
      this.#state.done.size < this.#seeds.count;
    if (continues) for (const [, bucket] of found) this.onFailure(bucket);
    const buckets = Object.values(this.#state.tally.buckets);
    this.failedRuns = [...this.failedRuns, ...failedRuns].filter((run) =>
      buckets.some(({ scenario, seed }) => scenario === run.scenarioName && seed === run.seed),
    );
  }

  #getMilestone(): Milestone {
    return { done: this.#state.done.size - this.resumed, elapsedMs: this.elapsedMs() };
  }

  /** A timer also calls this, so that progress is reported during a long run. */
  #reportProgress(): void {
    const { onProgress } = this.#options;
    const nowMs = performance.now();
    if (onProgress === undefined || nowMs < this.#progressAtMs) return;
    this.#progressAtMs = nowMs + PROGRESS_MS;
    onProgress({
      tally: finishTally(this.#state.tally),
      done: this.#state.done.size,
      total: this.#seeds.count,
      elapsedMs: this.elapsedMs(),
      workers: this.#pool.size,
      subjects: this.#options.subjects,
      timeMs: this.#options.timeMs ?? null,
      remainingMs: estimateRemainingMs(this.#first, this.#getMilestone(), {
        seeds: this.#seeds.count - this.resumed,
        timeMs: this.#options.timeMs ?? Infinity,
        workers: this.#pool.size,
      }),
      sinceNewMs: this.sinceNewMs(),
    });
  }

  /** A write error, such as a full disk, ends the campaign but keeps its results in memory. */
  #write(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.stateError = toError(toError(error).cause ?? error).message;
      this.ended = 'state-file';
      this.#stop();
    }
  }
}
