import {
  findOrigin,
  formatCommand,
  formatSweep,
  tallyCell,
  type SweepCell,
} from '../../report/index.ts';
import {
  DEFAULT_PLAN,
  readSubject,
  SeedRunner,
  withDocument,
  type RunReport,
  type Subject,
} from '../../search/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { prepareScenarios } from '../inputs/campaign-scenarios.ts';
import { listOverrideSets } from '../inputs/changed-scenarios.ts';
import {
  loadScenario,
  printWarnings,
  readSource,
  selectScenarios,
} from '../inputs/find-scenarios.ts';
import { parseGrid } from '../inputs/grid.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { print, printStderr } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';

export interface SweepOptions {
  /** Each key with its values, such as `network.latency=1ms,10ms,100ms`. */
  readonly over: readonly string[];
  readonly metric?: readonly string[];
  readonly seeds: number;
  readonly set?: readonly string[];
  readonly json?: boolean;
}

/** Implements `splitbrain sweep`, which runs a scenario with each combination of some values. */
export async function sweep(name: string, options: SweepOptions): Promise<number> {
  const { metric: metrics = [], seeds } = options;
  const { keys, cells: grid } = parseGrid(options.over);
  for (const key of keys)
    if (options.set?.some((change) => change.startsWith(`${key}=`)) === true)
      printStderr(`warning: --set ${key} has no effect together with --over ${key}: remove it`);
  const entries = selectScenarios([name]);
  if (entries.length > 1)
    throw new CommandError(`"${name}" matches ${entries.length} scenarios; name one of them`);
  const overrides = listOverrideSets(options);
  // An invalid combination is reported before the first run.
  const rows: { file: string; scenario: Scenario }[] = [];
  for (const set of overrides) {
    const [changed] = await prepareScenarios(entries, [], { set });
    rows.push({ file: changed!.file, scenario: loadScenario(changed!.file) });
  }
  const progress = new ProgressPrinter('auto', options.json === true);
  const measure = ({ file, scenario }: (typeof rows)[number], index: number): SweepCell => {
    printWarnings(scenario);
    progress.show(`${grid[index]!.join(', ')}: ${index + 1} of ${grid.length}`);
    const set = findOrigin(file).overrides;
    const subject = readSubject(readSource(file), file);
    return {
      values: Object.fromEntries(keys.map((key, axis) => [key, grid[index]![axis]!])),
      command: formatCommand('run', { target: name, set }),
      ...tallyCell(subject, scenario, runSeeds(subject, seeds), metrics),
    };
  };
  const cells = await onNextMacrotask(() => rows.map(measure));
  progress.clear();
  const measured = new Set(cells.flatMap((cell) => cell.figures.map((metric) => metric.name)));
  const unknown = metrics.find((metric) => !measured.has(metric));
  if (unknown !== undefined)
    throw new CommandError(
      `--metric ${unknown}: no run measured it. \`splitbrain list --metrics\` lists the names`,
    );
  if (options.json === true) {
    const key = keys[0]!;
    const steps = cells.map((cell) => ({ value: cell.values[key], ...cell }));
    print(JSON.stringify({ scenario: name, key, steps }, null, 2));
  } else for (const line of formatSweep({ keys, metrics, seeds, cells })) print(line);
  const verdicts = cells.map(({ verdict }) => verdict);
  if (verdicts.includes('failed')) return EXIT.violated;
  return verdicts.includes('inconclusive') ? EXIT.inconclusive : 0;
}

function* runSeeds(subject: Subject, seeds: number): Generator<RunReport> {
  const whole = withDocument(subject, { ...subject.document, runToEnd: true });
  const runner = new SeedRunner(whole, { ...DEFAULT_PLAN, figures: true });
  for (let seed = 1; seed <= seeds; seed += 1) {
    const report = runner.run(String(seed));
    // Metrics from a run that stopped early would be misleading.
    const [unsupported] = report.result.unsupported;
    if (unsupported !== undefined)
      throw new CommandError(`seed ${seed}: ${unsupported.message}`, EXIT.inconclusive);
    yield report;
  }
}
