import { Option, type Command } from 'commander';

import type { DiffCommandOptions } from '../commands/diff.ts';
import type { ExportCommandOptions } from '../commands/export.ts';
import type { LikelihoodCommandOptions } from '../commands/likelihood.ts';
import type { ShowCommandOptions } from '../commands/show.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import {
  jsonOption,
  originalOption,
  seedOption,
  setOption,
  parseWholeNumber,
  type SetExit,
} from './options.ts';

/** Registers the commands that inspect a run. */
export function addInspectionCommands(program: Command, setExit: SetExit): void {
  addShow(program, setExit);
  addDiff(program, setExit);
  addExport(program, setExit);
  addLikelihood(program, setExit);
}

function addShow(program: Command, setExit: SetExit): void {
  program
    .command('show')
    .description('Print a run event by event, with a lane for each node and a band for each fault.')
    .argument('<run>', 'last, last-failed, a run folder, or a scenario')
    .addOption(seedOption())
    .addOption(setOption())
    .addOption(originalOption())
    .option(
      '--timeline',
      'show only faults, role changes, crashes and client operations, and count the rest',
    )
    .option(
      '-e, --event <place>',
      'show the events around an event number, "violation", an operation (#3) or a fault ID',
    )
    .option(
      '--around <events>',
      'number of events before and after --event (default: 10)',
      parseWholeNumber,
    )
    .option(
      '--why <place>',
      'show the causes of an event, back to the nearest fault or client operation',
    )
    .option('--op <number>', 'show only the events that belong to this client operation')
    .option('--from <event>', 'first event to show', parseWholeNumber)
    .option('--to <event>', 'last event to show', parseWholeNumber)
    .option('-n, --node <name...>', 'show only the events of these nodes')
    .option(
      '-k, --kind <kind...>',
      'show only these event kinds: deliver, send, drop, timer, mark, crash, invoke, state, ...',
    )
    .option('--full', 'do not abbreviate message fields')
    .option(
      '--width <columns>',
      "wrap lines at this width; 0 disables it (default: the terminal's width)",
      parseWholeNumber,
    )
    .option('--no-color', 'disable colours')
    .option('--ascii', 'print only ASCII characters')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain show showcase --timeline
  $ splitbrain show last-failed --event violation --around 20
  $ splitbrain show last-failed --why violation
  $ splitbrain show last --op 3 --node n1 n3
  $ splitbrain show last --kind drop crash mark state | less`,
    )
    .action(async (run: string, options: ShowCommandOptions) => {
      const { show } = await import('../commands/show.ts');
      setExit(await onNextMacrotask(() => show(run, options)));
    });
}

function addDiff(program: Command, setExit: SetExit): void {
  program
    .command('diff')
    .description('Compare two runs: show the first difference and its consequences.')
    .argument('<run>', 'last, last-failed, a run folder, or a scenario')
    .argument('[other]', 'the second run (default: the first run, changed by the options)')
    .addOption(seedOption())
    .option('--other-seed <seed>', 'seed of the second run')
    .option('--without <id...>', 'omit these faults from the second run')
    .addOption(setOption('override a scenario key in the second run'))
    .addOption(originalOption())
    .option(
      '--lines <count>',
      'number of rows to show after the first difference',
      parseWholeNumber,
      30,
    )
    .option(
      '--width <columns>',
      "wrap lines at this width (default: the terminal's width, or 200)",
      parseWholeNumber,
    )
    .addOption(jsonOption())
    .option('--no-color', 'disable colours')
    .option('--ascii', 'print only ASCII characters')
    .addHelpText(
      'after',
      `
Exit codes: 0 identical, 3 different

Examples:
  $ splitbrain diff leader-read-local leader-read-quorum
  $ splitbrain diff showcase --without cut
  $ splitbrain diff failover-async --set config.replicationDelay=10ms
  $ splitbrain diff default-faults --other-seed 2 --json`,
    )
    .action(async (run: string, other: string | undefined, options: DiffCommandOptions) => {
      const { diff } = await import('../commands/diff.ts');
      setExit(await onNextMacrotask(() => diff(run, other, options)));
    });
}

const FORMATS = [
  'shiviz',
  'perfetto',
  'edn',
  'porcupine',
  'mermaid',
  'markdown',
  'dot',
  'itf',
  'otlp',
  'csv',
  'jsonl',
];

function addExport(program: Command, setExit: SetExit): void {
  program
    .command('export')
    .description("Rerun a run, verify its trace hash, and write it in another tool's format.")
    .argument('<run>', 'last, last-failed, a run folder, or a scenario')
    .addOption(
      new Option('-f, --format <format>', 'output format').choices(FORMATS).makeOptionMandatory(),
    )
    .option('-o, --out <file>', 'output file (default: stdout)')
    .addOption(seedOption())
    .addOption(setOption())
    .option(
      '-e, --event <place>',
      'the event to focus on: an event number, "violation", an operation (#3) or a fault ID (default: the violation)',
    )
    .option(
      '--max <count>',
      'maximum number of events (shiviz, itf), messages (mermaid) or nodes (dot)',
      parseWholeNumber,
    )
    .addOption(
      new Option('--graph <what>', "dot only: the graph to write; cone is an event's causal past")
        .choices(['cone', 'anomaly', 'states'])
        .default('cone'),
    )
    .addOption(
      new Option('--table <which>', 'csv only: the table to write')
        .choices(['events', 'history', 'metrics', 'states', 'faults'])
        .default('events'),
    )
    .option(
      '--compare-without <id...>',
      'shiviz only: add a second run without these faults, for comparison',
    )
    .addHelpText(
      'after',
      `
Formats:
  shiviz     a log with vector clocks, for ShiViz
  perfetto   Chrome trace JSON, for ui.perfetto.dev
  edn        the client history, for Jepsen, Knossos and Elle
  porcupine  the client history, in the shape of Porcupine's Go structs
  mermaid    a sequence diagram that GitHub can render
  markdown   a bug report that includes the sequence diagram
  dot        a Graphviz graph of an event's causes, the anomaly, or the servers' roles
  itf        the global state after every event, for Apalache and Quint
  otlp       OpenTelemetry JSON
  csv        one table, selected with --table
  jsonl      one JSON object per trace row

Examples:
  $ splitbrain export last-failed --format markdown -o report.md
  $ splitbrain export showcase --format shiviz --compare-without cut -o showcase.log
  $ splitbrain export last --format perfetto -o trace.json
  $ splitbrain export last-failed --format dot --graph anomaly | dot -Tsvg > anomaly.svg
  $ splitbrain export last --format csv --table metrics`,
    )
    .action(async (run: string, options: ExportCommandOptions) => {
      const { exportRun } = await import('../commands/export.ts');
      setExit(await onNextMacrotask(() => exportRun(run, options)));
    });
}

function addLikelihood(program: Command, setExit: SetExit): void {
  program
    .command('likelihood')
    .description(
      'Find when a failure became likely, by branching from many events of the run with new random choices.',
    )
    .argument('<run>', 'last-failed, a run folder, or a failing scenario')
    .addOption(seedOption())
    .option('--points <count>', 'number of events to branch from', parseWholeNumber, 30)
    .option('--runs <count>', 'number of runs from each point', parseWholeNumber, 20)
    .addOption(jsonOption())
    .option('--no-color', 'disable colours')
    .option('--ascii', 'print only ASCII characters')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain likelihood showcase
  $ splitbrain likelihood last-failed --points 60 --runs 200 --json`,
    )
    .action(async (run: string, options: LikelihoodCommandOptions) => {
      const { likelihood } = await import('../commands/likelihood.ts');
      setExit(await onNextMacrotask(() => likelihood(run, options)));
    });
}
