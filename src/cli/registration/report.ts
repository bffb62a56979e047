import { Option, type Command } from 'commander';

import type { ReportCommandOptions } from '../commands/report.ts';
import type { UiOptions } from '../commands/ui.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { listCheckOptions } from './check-options.ts';
import {
  parseWholeNumber,
  originalOption,
  seedOption,
  setOption,
  strategyOption,
  swarmOption,
  type SetExit,
} from './options.ts';

export function addReport(program: Command, setExit: SetExit): void {
  const command = program
    .command('report')
    .description('Write a self-contained HTML report of a run.')
    .argument(
      '[run...]',
      'last, last-failed, a run folder, a scenario, a history file, or the output of `fuzz --json`; two runs are compared side by side',
    )
    .addOption(seedOption())
    .addOption(setOption())
    .addOption(swarmOption())
    .addOption(strategyOption())
    .option('-o, --out <file>', 'output file (default: in the run folder or .splitbrain/reports/)')
    .option(
      '--live',
      'embed the simulator, so that the report can rerun with other seeds and faults',
    )
    .option('--shrink', 'also find the smallest failing fault schedule (takes up to a minute)')
    .addOption(originalOption())
    .option('--open', 'open the report in a browser');
  for (const option of listCheckOptions())
    command.addOption(option.helpGroup('Options for a history, as in `check`:'));
  command
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain report showcase
  $ splitbrain report last-failed --shrink --open
  $ splitbrain report default-faults --seed 17 --live -o run.html
  $ splitbrain report leader-read-local leader-read-quorum     # compare two runs
  $ splitbrain fuzz default-faults --seeds 200 --json > fuzz.json; splitbrain report fuzz.json
  $ splitbrain report jepsen.edn                               # a history from another system`,
    )
    .action(async (runs: string[], options: ReportCommandOptions) => {
      const { report } = await import('../commands/report.ts');
      setExit(await onNextMacrotask(() => report(runs, options)));
    });
}

export function addUi(program: Command, setExit: SetExit): void {
  program
    .command('ui')
    .description('Open a playground in which you watch the built-in protocols and inject faults.')
    .argument(
      '[files...]',
      'a run to open (last, last-failed, a run folder, a bundled scenario, or a file with --seed or --set), or scenario files and folders to list in addition to those in scenarios/',
    )
    .addOption(seedOption())
    .addOption(setOption())
    .option('--port <n>', 'port on 127.0.0.1 (default: 7480, or a free one)', parseWholeNumber)
    .addOption(originalOption())
    .option('--no-open', 'do not open a browser')
    .addOption(
      new Option('--export <dir>', 'write the playground as a static site').conflicts([
        'port',
        'open',
      ]),
    )
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain ui
  $ splitbrain ui last-failed
  $ splitbrain ui default-faults --seed 27 --set config.reads=leaderLocal
  $ splitbrain ui --export site`,
    )
    .action(async (files: string[], options: UiOptions) => {
      const { ui } = await import('../commands/ui.ts');
      setExit(await onNextMacrotask(() => ui(files, options)));
    });
}
