import { createHash } from 'node:crypto';
import { join } from 'node:path';

import { readSubject, type Subject } from '../../search/documents/document.ts';
import { runCampaign, type CampaignResult } from '../../search/campaign/campaign.ts';
import { compareCampaigns } from '../../search/campaign/compare.ts';
import { readTally } from '../../search/campaign/ledger.ts';
import {
  endlessSeeds,
  parseSeeds,
  parseShard,
  seedsOfLines,
  type Strategy,
  type SeedList,
} from '../../search/campaign/seeds.ts';
import { bucketsOf } from '../../search/campaign/tally.ts';
import { judgeCampaign } from '../../search/campaign/verdict.ts';
import { fileOfProtocol } from '../../scenario/registry.ts';
import { runScenarioInTurns, type Hold } from '../../scenario/run/run.ts';
import { campaignJson } from '../../report/campaign/campaign-json.ts';
import { progressDisplay, progressLine } from '../../report/campaign/campaign-progress.ts';
import { campaignSummary, campaignText } from '../../report/campaign/campaign-text.ts';
import { sharedPath } from '../../report/reproduce.ts';
import { shellWord } from '../../report/reproduce-words.ts';
import { drawnConfiguration } from '../../report/text/drawn-configuration.ts';
import { githubAnnotations, githubSummary } from '../../report/export/github.ts';
import { junitXml } from '../../report/export/junit.ts';
import { shrinkText } from '../../report/campaign/shrink-text.ts';
import { Background } from '../background/background.ts';
import { exitForCampaign } from '../io/campaign-exit.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { knownFailures } from '../inputs/corpus-files.ts';
import { loadScenario, readText, selectScenarios } from '../inputs/find-scenarios.ts';
import { printRun } from './run.ts';
import { drawnFor, keepFailure, type KeptFailure } from '../runs/keep-failure.ts';
import { isStdoutClosed, print, printLines, stdoutStyle, tell, tellCommand } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { OWN_SCENARIOS, yamlFiles } from '../runs/service-files.ts';
import { appendSummary, writeResolved, writeWhole } from '../runs/scenario-files.ts';
import { packageVersion } from '../../report/package-version.ts';
import { EventStream } from '../io/event-stream.ts';
import { catchSignals } from '../io/signals.ts';
import { shrunkWords } from './shrink.ts';
import { SHRINK_TIME_MS, shrinkBuckets, type ShrunkBucket } from './shrink-buckets.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { displayName } from '../../util/aliases.ts';

export interface FuzzOptions {
  /** Overrides of scenario keys, as `key=value`. */
  readonly set?: readonly string[];
  readonly seeds?: string;
  readonly time?: number;
  readonly workers?: number;
  readonly shard?: string;
  readonly swarm?: boolean;
  readonly strategy: Strategy;
  readonly verifyDeterminism?: number | true;
  readonly requireCoverage?: boolean;
  readonly metrics?: boolean;
  /** The folder of a corpus whose expected failures are ignored. */
  readonly known?: string;
  readonly state?: string | false;
  readonly resume?: boolean;
  readonly shrink: boolean;
  readonly shrinkTime?: number;
  readonly files: boolean;
  readonly junit?: string;
  readonly jsonl?: string;
  readonly json?: boolean;
  readonly progress: 'auto' | 'line' | 'none';
  readonly color?: boolean;
  readonly ascii?: boolean;
}

const DEFAULT_SEEDS = '100';

/** Falls back to the project's `scenarios/` folder if no scenario is named. */
function namesOrOwn(names: readonly string[]): readonly string[] {
  if (names.length > 0) return names;
  if (yamlFiles(OWN_SCENARIOS).length > 0) return [OWN_SCENARIOS];
  throw new CommandError(
    `no scenario was named and ${OWN_SCENARIOS}/ contains none. Create one for your service with \`splitbrain init ./server.js\`, or see the built-in ones with \`splitbrain list\``,
  );
}

/** Implements `splitbrain fuzz`, which runs a campaign. Returns the exit code. */
export async function fuzz(names: readonly string[], options: FuzzOptions): Promise<number> {
  const entries = withChanges(selectScenarios(namesOrOwn(names)), options.set);
  const subjects = entries.map(({ file }) => readSubject(readText(file), file));
  if (options.json !== true)
    for (const { document, file, protocols } of subjects) {
      if (protocols[document.protocol]?.asksForCauses !== true) continue;
      const dead = await neverStarts(loadScenario(file));
      if (dead === null) continue;
      printRun(dead, options, `npx splitbrain run ${shellWord(sharedPath(file))}`);
      return EXIT.violated;
    }
  const signals = catchSignals();
  const progress = new ProgressPrinter(options.progress, options.json === true);
  const events = options.jsonl === undefined ? null : new EventStream(options.jsonl);
  events?.start(subjects);
  const requireCoverage = options.requireCoverage ?? false;
  const { env } = process;
  const file = stateFile(options, subjects);
  const previous = file === null || options.resume === true ? null : readTally(file);
  const result = await runCampaign({
    subjects,
    seeds: seedsFor(options),
    plan: {
      swarm: options.swarm ?? false,
      strategy: options.strategy,
      verifyPercent: verifyPercent(options),
      ...(options.metrics === true ? { figures: true } : {}),
      ...(options.known === undefined ? {} : { known: knownFailures(options.known) }),
    },
    workers: options.workers ?? null,
    timeMs: options.time ?? null,
    shard: options.shard === undefined ? null : parseShard(options.shard, env),
    stateFile: file,
    resume: options.resume ?? false,
    version: packageVersion(),
    signal: signals.signal,
    hold: signals.hold,
    onProgress: (state) => {
      progress.show(progressLine(state), () => progressDisplay(state));
      events?.progress(state);
    },
  });
  progress.clear();
  events?.end(result, judgeCampaign(result, requireCoverage).verdict);
  const comparison = previous === null ? null : compareCampaigns(previous, result);
  const isText = options.json !== true;
  // Print the results first, because shrinking is slow and may be interrupted.
  if (isText)
    printLines(
      campaignText(
        result,
        stdoutStyle(options),
        requireCoverage,
        comparison,
        options.state !== false,
      ),
    );
  reportToCi(result, options, requireCoverage);
  const background = new Background(signals.signal);
  const kept = options.files ? await keptFailure(result, background, signals.hold) : null;
  const hasKept = kept !== null && !(kept instanceof CommandError);
  if (isText && hasKept) {
    print('');
    print(`  last-failed is now ${kept.scenario} seed ${kept.seed}   ${kept.folder}`);
  }
  if (isText && result.plan.swarm) await printDrawn(result, background);
  const shrunk: ShrunkBucket[] = [];
  const isExplained =
    options.shrink && result.ended !== 'interrupted' && result.tally.divergenceCount === 0;
  if (isExplained && !isStdoutClosed())
    for await (const one of shrinkBuckets(
      result,
      background,
      options.shrinkTime ?? SHRINK_TIME_MS,
      progress,
    )) {
      shrunk.push(one);
      if (isText) printShrunk(one, options);
    }
  await background.close();
  signals.release();
  if (options.json === true)
    print(
      JSON.stringify(
        {
          ...campaignJson(result, requireCoverage, comparison),
          shrunk: shrunk.map(({ json }) => json),
          lastFailed: hasKept ? kept.folder : null,
        },
        null,
        2,
      ),
    );
  else if (hasKept || shrunk.length > 0) {
    print('');
    print(campaignSummary(result));
  }
  const unwritten = events?.error ?? (kept instanceof CommandError ? kept.message : null);
  if (unwritten !== null) tell(`error: ${unwritten}`);
  if (signals.signal.aborted) {
    if (result.ended !== 'interrupted')
      tell('interrupted while shrinking; all seeds had already run');
    return signals.exitCode();
  }
  return result.stateError === null && unwritten === null
    ? exitForCampaign(result, requireCoverage)
    : EXIT.internal;
}

/** After a signal, saving the failing run gets only this much time. */
const LAST_MOMENT_MS = 500;

/**
 * Saves a failing run as `last-failed`. A write error is returned instead of thrown, so that the
 * campaign's results are still printed.
 */
async function keptFailure(
  result: CampaignResult,
  background: Background,
  hold: Hold,
): Promise<KeptFailure | CommandError | null> {
  // A non-deterministic run cannot be reproduced, so saving a rerun would be misleading.
  if (result.tally.divergenceCount > 0) return null;
  const startMs = performance.now();
  try {
    return await keepFailure(
      result,
      background,
      () => !background.interrupted || performance.now() - startMs < LAST_MOMENT_MS,
      hold,
    );
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

function printShrunk({ shrunk, file }: ShrunkBucket, options: FuzzOptions): void {
  print('');
  printLines(shrinkText(shrunk, stdoutStyle(options), '--shrink-time'));
  print(`  Written to  ${file}`);
  if (fileOfProtocol(shrunk.document.protocol) !== null)
    print(`  Reproduce   npx splitbrain replay ${shrunkWords(shrunk, file)}`);
}

function reportToCi(result: CampaignResult, options: FuzzOptions, requireCoverage: boolean): void {
  const { env } = process;
  if (options.junit !== undefined) writeWhole(options.junit, junitXml(result, requireCoverage));
  if (env['GITHUB_ACTIONS'] !== 'true') return;
  for (const line of githubAnnotations(result, requireCoverage)) tellCommand(line);
  if (env['GITHUB_STEP_SUMMARY'] !== undefined)
    appendSummary(env['GITHUB_STEP_SUMMARY'], githubSummary(result, requireCoverage));
}

/**
 * Maximum number of failures whose swarm configuration is printed. `replay --swarm` writes any of
 * the others.
 */
const MAX_DRAWN = 3;

/** Prints the configuration that each failing seed generated, and writes it as a scenario file. */
async function printDrawn(result: CampaignResult, background: Background): Promise<void> {
  for (const bucket of bucketsOf(result.tally).slice(0, MAX_DRAWN)) {
    const document = await drawnFor(result, bucket, background);
    if (document === null) return;
    const { seed, signature } = bucket;
    print('');
    print(
      `  Configuration generated by seed ${seed} (${displayName(signature)})   ${writeResolved(document)}`,
    );
    for (const line of drawnConfiguration(document)) print(`    ${line}`);
  }
}

function seedsFor({ seeds, time }: FuzzOptions): SeedList {
  if (seeds === undefined) return time === undefined ? parseSeeds(DEFAULT_SEEDS) : endlessSeeds();
  if (!seeds.startsWith('@')) return parseSeeds(seeds);
  return seedsOfLines(readText(seeds.slice(1)), seeds.slice(1));
}

function verifyPercent({ verifyDeterminism }: FuzzOptions): number {
  if (typeof verifyDeterminism === 'number') return verifyDeterminism;
  const inCi = process.env['CI'] === 'true' || process.env['CI'] === '1';
  return verifyDeterminism === true || inCi ? 100 : 1;
}

function stateFile(
  { state, ...options }: FuzzOptions,
  subjects: readonly Subject[],
): string | null {
  if (state === false) return null;
  if (state !== undefined) return state;
  const about = [
    subjects.map(({ file }) => file),
    options.seeds,
    options.shard,
    options.swarm,
    ...(options.metrics === true ? ['figures'] : []),
  ];
  const digest = createHash('sha256').update(JSON.stringify([about, options.strategy]));
  const name = subjects.length === 1 ? subjects[0]!.document.name : `${subjects.length}-scenarios`;
  return join('.splitbrain', 'campaigns', `${name}-${digest.digest('hex').slice(0, 8)}.jsonl`);
}

/**
 * Starts a scenario's services once without faults. Returns the run if one of them throws at
 * startup, because every seed would then fail in the same way. Otherwise returns null.
 */
async function neverStarts(scenario: Scenario): Promise<RunResult | null> {
  const { servers, clients, defaultSeed } = scenario;
  const untilEvent = servers.length + clients.length;
  const options = { seed: defaultSeed, schedule: [], untilEvent };
  const result = await runScenarioInTurns(scenario, options, () => true);
  return result !== null && result.failures.length > 0 ? result : null;
}
