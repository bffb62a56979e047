import {
  formatReplayCommand,
  createCommands,
  createSection,
  formatScreen,
  listRunSections,
  type Section,
  replayStory,
  serializeRun,
  toFailedRun,
} from '../../report/index.ts';
import { getOutcome, runScenario, type RunOptions, type RunResult } from '../../scenario/index.ts';
import { isInspectorOpen, type Fault } from '../../sim/index.ts';
import { CommandError, EXIT, exitFor, formatSummary } from '../io/exit-codes.ts';
import {
  describeUnexpectedHash,
  suggestDiffCommand,
  describeHashMismatch,
} from '../runs/hash-mismatch.ts';
import { openRun, type OpenedRun } from '../runs/open-run.ts';
import { EventBreakpoint } from '../runs/event-breakpoint.ts';
import { RunLogs } from '../runs/run-logs.ts';
import {
  findLinkedRun,
  findShrunkRun,
  listShrunkCandidates,
  preferShrunkRun,
  type LinkedRun,
} from '../runs/shrunk-runs.ts';
import { print, printLines, getStdoutStyle, getStdoutWidth, printStderr } from '../io/output.ts';
import { omitFaults } from '../runs/schedule-without.ts';
import { selectRun } from '../runs/select-run.ts';
import { runSession } from '../step/session.ts';
import { Stepper } from '../step/stepper.ts';
import { recordVerified } from '../runs/verified-run.ts';
import { printRun, type RunCommandOptions } from './run.ts';

export interface ReplayOptions extends RunCommandOptions {
  /** Opens the debugger instead of printing the result. */
  readonly step?: boolean;
  /** The event at which an inspector pauses. */
  readonly break?: number;
  readonly original?: boolean;
  readonly until?: number;
  readonly without?: readonly string[];
  readonly swarm?: boolean;
  /** The expected trace hash, or a prefix of it. */
  readonly expect?: string;
}

/**
 * Implements `splitbrain replay`, which repeats a run and verifies its hash. Returns the exit code.
 */
export function replay(arg: string, options: ReplayOptions): number {
  const { expect, without, until } = options;
  if (expect !== undefined && !/^[0-9a-f]{4,16}$/.test(expect))
    throw new CommandError(`--expect ${expect}: expected 4 to 16 digits of a trace hash`);
  const isDebugged = isInspectorOpen();
  const breakpoint = options.break === undefined ? null : new EventBreakpoint(options.break);
  const named = openRun(arg, options.seed, options);
  const opened = selectReplayedRun(named, options, isDebugged);
  const isChanged = without !== undefined || until !== undefined;
  const recorded = (opened === named ? expect : undefined) ?? (isChanged ? null : opened.hash);
  const runOptions: RunOptions = {
    seed: opened.seed,
    schedule: resolveSchedule(opened, without ?? []),
    trace: options.verbose === true ? 'full' : breakpoint === null ? 'off' : 'events',
    stopAtViolation: options.stopAtViolation ?? false,
    ...(until === undefined ? {} : { untilEvent: until }),
  };
  const logs = new RunLogs(isDebugged && options.json !== true);
  const skippedRuns = { count: 0 };
  const result = runScenario(opened.scenario, {
    ...runOptions,
    ...(isDebugged && { onSkippedRerun: () => void (skippedRuns.count += 1) }),
    prepare: ({ simulation }) => {
      logs.attach(simulation);
      breakpoint?.attach(simulation);
    },
  });
  breakpoint?.finish(result);
  const runAgain = (): string => runScenario(opened.scenario, runOptions).hash;
  const reproduce = formatReplayCommand(selectRun(opened), result.hash, {
    without,
    until,
    'stop-at-violation': options.stopAtViolation,
  });
  const mayHaveShrunkRun =
    !isDebugged &&
    opened === named &&
    options.original !== true &&
    options.json !== true &&
    options.verbose !== true;
  const shrunk = mayHaveShrunkRun ? findShrunkRun(opened, result.hash) : null;
  const isPrinted = shrunk !== null && printShrunkRun(result, shrunk, options, reproduce);
  const story = isDebugged || isPrinted ? null : replayStory(toFailedRun(result, runOptions));
  // Without a recorded hash, a second run must agree. A story or a link comes from such a run.
  const isRepeated = story !== null || isPrinted;
  const expected =
    recorded ?? (isChanged || isDebugged ? null : isRepeated ? result.hash : runAgain());
  if (options.json === true)
    print(
      JSON.stringify(
        { runs: [{ ...serializeRun(result, reproduce, story), expectedHash: expected }] },
        null,
        2,
      ),
    );
  else if (!isPrinted) {
    // The timeline of `-v` has the logs.
    if (options.verbose !== true) logs.print(opened);
    printRun(result, options, reproduce, story);
  }
  if (expected !== null && !result.hash.startsWith(expected)) {
    const run = `${opened.scenario.name} seed ${opened.seed}: expected trace ${expected}, got ${result.hash}`;
    if (isDebugged)
      printStderr(
        `! DIFFERENT RUN  ${run}. Your code or an expression in the debugger has changed it. To see why, replay it without an inspector.`,
      );
    else if (expect === undefined && opened.hash !== null)
      printStderr(describeHashMismatch(opened, result));
    else
      printStderr(
        expect !== undefined && runAgain() === result.hash
          ? `! DIFFERENT RUN  ${run}, twice. ${describeUnexpectedHash(opened, result)}`
          : `! NON-DETERMINISTIC  ${run}. Two runs of the same seed differ. ${suggestDiffCommand(opened)}`,
      );
    return EXIT.nondeterministic;
  }
  const found = getOutcome(result.properties);
  const outcome = found === 'passed' && skippedRuns.count > 0 ? 'inconclusive' : found;
  const skipped = result.scenario.script.filter(({ id }) => !result.world.invokedSteps.has(id));
  if (without !== undefined && skipped.length > 0)
    printStderr(
      `note: these steps of the script never ran: ${skipped.map(({ id }) => id).join(', ')}`,
    );
  if (isDebugged && outcome !== 'passed')
    printStderr(
      `note: under an inspector, replay makes no further runs, so it prints no steps${skippedRuns.count > 0 ? ', and verdicts that need such a run may differ' : ''}.`,
    );
  if (options.json !== true) {
    if (expected !== null) print(`  trace ${result.hash} verified: the runs are identical`);
    print(formatSummary([outcome]));
  }
  return exitFor([outcome]);
}

/**
 * Returns the shrunk run if the options refer to its events or faults. A plain replay verifies the
 * named run first, and then prints the shrunk one.
 */
function selectReplayedRun(
  named: OpenedRun,
  options: ReplayOptions,
  isDebugged: boolean,
): OpenedRun {
  const { expect, without, until, original, verbose } = options;
  const isChanged = without !== undefined || until !== undefined;
  // Such a hash is that of the changed run, so the command names it exactly.
  if (original === true || (isChanged && expect !== undefined)) return named;
  if (!isDebugged && !isChanged && options.step !== true && verbose !== true) return named;
  const hash = expect ?? named.hash;
  // A planned run is derived from a run without faults, which its file makes unnecessary.
  const linked = isDebugged && hash !== null ? findLinkedRun(named, hash) : null;
  if (linked?.isSameRun === true) return linked.opened;
  if (hash !== null || !isDebugged) return preferShrunkRun(named, options, hash);
  // Finding the hash would take a run, in which the breakpoints would stop too.
  for (const file of listShrunkCandidates(named.scenario.name, named.seed))
    printStderr(`note: this is the run as it was found. To debug the shrunk run, replay ${file}`);
  return named;
}

/** Prints the verdict of a failure and the steps of its shrunk run. Returns false if that differs now. */
function printShrunkRun(
  result: RunResult,
  { file, opened }: LinkedRun,
  options: ReplayOptions,
  reproduce: string,
): boolean {
  const logs = new RunLogs(false);
  const { seed } = opened;
  const shrunk = runScenario(opened.scenario, {
    seed,
    prepare: ({ simulation }) => {
      logs.attach(simulation);
    },
  });
  if (shrunk.hash !== opened.hash) return false;
  const steps = replayStory(toFailedRun(shrunk, { seed }));
  const style = getStdoutStyle(options);
  const isVerdict = ({ role }: Section): boolean => role === 'headline' || role === 'verdicts';
  const sections = [
    ...listRunSections(result, style, false, null).filter(isVerdict),
    createSection('headline', [`  In the shrunk run, ${file}:`]),
    ...listRunSections(shrunk, style, false, steps).filter((one) => !isVerdict(one)),
    createCommands([`  Reproduce   ${reproduce}`]),
  ];
  logs.print(opened);
  printLines(formatScreen(sections, style, false));
  return true;
}

function resolveSchedule(opened: OpenedRun, without: readonly string[]): readonly Fault[] | null {
  if (without.length === 0) return opened.schedule;
  // The nemesis generates its schedule when the world is built, so start a run and stop it at once.
  const schedule =
    opened.schedule ?? runScenario(opened.scenario, { seed: opened.seed, untilEvent: 1 }).schedule;
  return omitFaults(schedule, without, '--without');
}

/**
 * Implements `splitbrain replay --step`, which verifies the hash and opens the debugger in
 * `cli/step`.
 */
export async function stepThrough(arg: string, options: ReplayOptions): Promise<number> {
  const named = openRun(arg, options.seed, options);
  const opened = selectReplayedRun(named, options, isInspectorOpen());
  const schedule = resolveSchedule(opened, options.without ?? []);
  const changed = options.without !== undefined;
  const { run, verified } = recordVerified({
    ...opened,
    schedule,
    hash: changed ? null : opened.hash,
  });
  const stepper = new Stepper(run, {
    style: getStdoutStyle(options),
    width: getStdoutWidth(undefined),
    whole: false,
  });
  if (options.until !== undefined) printLines(stepper.goto(String(options.until)));
  const code = await runSession(stepper);
  return verified ? code : EXIT.nondeterministic;
}
