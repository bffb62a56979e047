import {
  buildCounterexample,
  compileDocument,
  createSmallWorld,
  describeBounds,
  explore,
  parseBounds,
  readSubject,
  type ExploredViolation,
  type ExploreEnd,
  type ExploreProgress,
  type SearchOrder,
  type SmallWorld,
  type Subject,
} from '../../search/index.ts';
import {
  createViolationNotes,
  formatCommand,
  formatExploration,
  selectScenario,
  getExplorationOutcome,
  serializeExploration,
  replayStory,
  toFailedRun,
} from '../../report/index.ts';
import { addInputs, checkOutput, OWN_FILE, slugify } from '../../util/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { CommandError, exitFor } from '../io/exit-codes.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import {
  loadScenario,
  printWarnings,
  selectScenarios,
  readSource,
} from '../inputs/find-scenarios.ts';
import { print, printLines, printStderr, getStdoutStyle } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { writeScenarioFile } from '../runs/scenario-files.ts';
import { catchSignals } from '../io/signals.ts';
import { formatContractLimit, runScenario } from '../../scenario/index.ts';
import { prepareOutputPath } from '../io/output-path.ts';
import { COUNTEREXAMPLE } from '../io/output-kinds.ts';

export interface ExploreCommandOptions {
  readonly bounds: string;
  readonly servers?: number;
  readonly clients: number;
  readonly bug?: string;
  readonly order: 'bfs' | 'dfs';
  readonly all?: boolean;
  readonly states?: number;
  readonly time?: number;
  readonly seed?: string;
  readonly out?: string;
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

const MAX_SERVERS = 7;
const ORDERS: Readonly<Record<ExploreCommandOptions['order'], SearchOrder>> = {
  bfs: 'breadth-first',
  dfs: 'depth-first',
};

/**
 * Implements `splitbrain explore`. The exit code is 0 if no state within the bounds violates a
 * property, 1 if one does, and 2 if the state or time limit was reached first. After a signal it
 * prints the progress so far and returns 130 or 143.
 */
export async function exploreCommand(
  name: string,
  options: ExploreCommandOptions,
): Promise<number> {
  const world = createWorld(name, options);
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const { end, reached, elapsedMs } = await runExploration(
    world,
    options,
    progress,
    signals.signal,
  );
  progress.clear();
  signals.release();
  const files = await onNextMacrotask(() =>
    reached.violations.map((violation, index) =>
      writeCounterexample(world, violation, index, options),
    ),
  );
  const command = options.out === undefined ? formatExploreCommand(world, options) : undefined;
  const summary = { world, end, reached, elapsedMs, files, command };
  if (options.json === true) print(JSON.stringify(serializeExploration(summary), null, 2));
  else {
    const stories = await onNextMacrotask(() =>
      reached.violations.map(({ path, property }) => {
        const document = buildCounterexample(world.subject.document, world.exploration, path);
        const scenario = compileDocument({ ...world.subject, document });
        const runOptions = { seed: scenario.defaultSeed };
        const failed = toFailedRun(runScenario(scenario, runOptions), runOptions);
        return replayStory(failed && { ...failed, property });
      }),
    );
    printLines(
      formatExploration({ ...summary, stories }, getStdoutStyle(options), options.verbose),
    );
  }
  if (end === 'interrupted') return signals.exitCode();
  return exitFor([getExplorationOutcome(summary)]);
}

function formatExploreCommand(
  { subject: { document, file } }: SmallWorld,
  { bounds, servers, clients, bug, order, all, states, time, seed }: ExploreCommandOptions,
): string {
  // `explore` has no `--set`. `--protocol` implies the only override that it can have.
  const scenario = { ...selectScenario(document.name, file, document.protocol), set: [], seed };
  return formatCommand('explore', scenario, {
    bounds,
    servers,
    clients: clients !== 1 && clients,
    bug,
    order: order !== 'bfs' && order,
    ...(all === true && { all, states, time: time && `${time}ms` }),
  });
}

function createWorld(name: string, options: ExploreCommandOptions): SmallWorld {
  const entries = selectScenarios([name]);
  if (entries.length > 1)
    throw new CommandError(`"${name}" matches ${entries.length} scenarios; name one of them`);
  // A name or a folder may select the file that is also the output.
  addInputs([entries[0]!.file]);
  if (options.out !== undefined) checkOutput(options.out, COUNTEREXAMPLE);
  const { file } = withChanges(entries)[0]!;
  const loaded = loadScenario(file);
  if (loaded.subject.isOpaque === true)
    throw new CommandError(
      formatContractLimit('explore', loaded.name, `use \`splitbrain fuzz ${entries[0]!.file}\``),
    );
  printWarnings(loaded);
  const read = readSubject(readSource(file), file);
  const subject: Subject =
    options.bug === undefined
      ? read
      : { ...read, document: { ...read.document, bug: options.bug } };
  const world = createSmallWorld(subject, parseBounds(options.bounds), {
    servers: options.servers ?? null,
    clients: options.clients,
    seed: options.seed ?? read.document.seed ?? '1',
  });
  const { scenario } = world.exploration;
  const { servers } = scenario;
  if (
    options.servers !== undefined &&
    options.servers !== servers.length &&
    scenario.subject.selfDriven
  )
    printStderr(
      `warning: --servers has no effect on ${read.document.name}, which defines its own nodes: remove it`,
    );
  if (options.clients > Math.max(1, scenario.clients.length))
    printStderr(
      `warning: --clients ${options.clients}: only ${scenario.clients.length} will run. Each needs a request in --bounds and a client in the scenario`,
    );
  if (servers.length > MAX_SERVERS)
    throw new CommandError(
      `${read.document.name} has ${servers.length} servers, which is too many to explore. ${scenario.subject.selfDriven ? `Use at most ${MAX_SERVERS}` : 'Pass --servers 3'}`,
    );
  return world;
}

/** The reason why an exploration ended. */
type Ending = ExploreEnd | 'time' | 'interrupted';

async function runExploration(
  { exploration }: SmallWorld,
  options: ExploreCommandOptions,
  progress: ProgressPrinter,
  signal: AbortSignal,
): Promise<{ end: Ending; reached: ExploreProgress; elapsedMs: number }> {
  const startMs = performance.now();
  const elapsedMs = (): number => performance.now() - startMs;
  const search = explore(exploration, {
    order: ORDERS[options.order],
    stopAtFirst: options.all !== true,
    maxStates: options.states ?? null,
    prune: true,
  });
  let reached: ExploreProgress | null = null;
  for (;;) {
    // Yielding to the event loop lets signal handlers and the promises of async nodes run.
    const step = await onNextMacrotask(() => search.next());
    if (step.done === true) return { end: step.value, reached: reached!, elapsedMs: elapsedMs() };
    reached = step.value;
    const { states, depth, frontier } = reached;
    progress.show(
      `${states} states, depth ${depth}, ${frontier} queued; ${Math.round((reached.transitions * 1_000) / elapsedMs())} steps/s`,
    );
    if (signal.aborted) return { end: 'interrupted', reached, elapsedMs: elapsedMs() };
    if (options.time !== undefined && elapsedMs() >= options.time)
      return { end: 'time', reached, elapsedMs: elapsedMs() };
  }
}

/** Writes the path to a violation as a scenario file and returns the file's path. */
function writeCounterexample(
  { subject, exploration }: SmallWorld,
  violation: ExploredViolation,
  index: number,
  { out }: ExploreCommandOptions,
): string {
  const { property, path } = violation;
  const name = slugify(`${subject.document.name}-${property}`, 80);
  const file =
    out !== undefined && index === 0 ? out : prepareOutputPath('explored', `${name}.yaml`);
  const document = {
    ...buildCounterexample(subject.document, exploration, path),
    name,
    title: `${property} violated in ${path.length} steps`,
  };
  writeScenarioFile(
    file,
    document,
    createViolationNotes(violation, describeBounds(exploration.bounds)),
    file === out ? COUNTEREXAMPLE : OWN_FILE,
  );
  return file;
}
