// Overview: The command line, built on commander. This file and `registration/` declare the
// commands, and each handler in `commands/` is imported only when it runs, which keeps startup
// fast. `inputs/` resolves arguments to scenarios and user code, `runs/` reads and writes run
// folders, and `io/` handles output, signals and exit codes.

import { Argument, Command, CommanderError, Option } from 'commander';

import { CONSISTENCIES, MODEL_TABLE } from '../checker/index.ts';
import { checkDeclaredFiles } from './inputs/declared-files.ts';
import { listDefaultScenarios } from './inputs/default-scenarios.ts';
import { mayNeedCode } from './inputs/module-argument.ts';
import type { Shell } from './completion.ts';
import type { BenchOptions } from './commands/bench.ts';
import type { CheckCommandOptions } from './commands/check.ts';
import type { ListOptions } from './commands/list.ts';
import type { SweepOptions } from './commands/sweep.ts';
import type { RunCommandOptions } from './commands/run.ts';
import { addHelp, HELP_STYLE } from './help.ts';
import { exitForError } from './io/exit-for-error.ts';
import { checkFlagCombinations, getCommandPath } from './inputs/flag-combinations.ts';
import { setChosenProtocol, suiteLevels, suiteReplacements } from './inputs/protocol-option.ts';
import { EXIT } from './io/exit-codes.ts';
import { print, printStderr } from './io/output.ts';
import { endProgress, ProgressPrinter, type ProgressMode } from './io/progress.ts';
import { addCampaignCommands } from './registration/campaign.ts';
import {
  jsonOption,
  seedOption,
  setOption,
  parsePositiveNumber,
  type SetExit,
} from './registration/options.ts';
import { listCheckOptions } from './registration/check-options.ts';
import { addInit } from './registration/init.ts';
import { addReplay } from './registration/replay.ts';
import { addReport, addUi } from './registration/report.ts';
import { addInspectionCommands } from './registration/inspection.ts';
import { packageVersion } from '../report/index.ts';
import {
  addPublicNames,
  forgetInputs,
  formatTable,
  listGenerated,
  setNoFiles,
} from '../util/index.ts';
import { needsCode, PROJECT_SCENARIOS } from './runs/service-files.ts';

interface ProgressFlags {
  readonly quiet?: boolean;
  readonly json?: boolean;
  readonly progress?: ProgressMode;
}

/**
 * Runs the command line and returns its exit code.
 * @param isDryRun Stops once the arguments have been checked.
 */
export async function runProgram(args: readonly string[], isDryRun = false): Promise<number> {
  let exitCode: number = EXIT.ok;
  const program = createProgram((code) => {
    exitCode = code;
  }, isDryRun);
  try {
    await program.parseAsync(args, { from: 'user' });
    return exitCode;
  } catch (error) {
    return exitForError(error);
  } finally {
    endProgress();
    forgetInputs();
    setNoFiles(false);
  }
}

/** Expands the file patterns of a command that takes several files. */
async function expandArguments(command: Command): Promise<void> {
  const [first] = command.registeredArguments;
  if (first?.variadic !== true || ['command', 'protocol'].includes(first.name())) return;
  if (!command.args.some((arg) => /[*?]/.test(arg))) return;
  const { expandFilePatterns } = await import('./inputs/file-patterns.ts');
  command.args = expandFilePatterns(command.args, !['history', 'result'].includes(first.name()));
  command.processedArgs[0] = command.args;
}

export function createProgram(setExit: SetExit, isDryRun = false): Command {
  const program = new Command('splitbrain')
    .description(
      'Deterministic simulation testing for distributed systems: inject faults, check the results, and reproduce any failure from its seed.',
    )
    .version(packageVersion(), '-V, --version')
    .configureHelp(HELP_STYLE)
    .addOption(
      new Option(
        '--protocol <file>',
        "load a protocol, or a simulation with an adapter, from a file, and run it in place of the scenario's if no scenario names it",
      )
        .argParser((file: string, before: readonly string[]) => [...before, file])
        .default([], 'none'),
    )
    .hook('preAction', async (_, command) => {
      checkFlagCombinations(command);
      if (isDryRun) throw new CommanderError(EXIT.ok, 'dry-run', '');
      await expandArguments(command);
      checkDeclaredFiles(command);
      // A seed may be the hash of a commit, which the shell has too.
      addPublicNames(listGenerated(command.opts<{ seed?: string }>().seed ?? ''));
      setChosenProtocol(null);
      suiteReplacements.clear();
      suiteLevels.clear();
      // Shows the phases of a command that has no progress of its own.
      const { quiet, json, progress: mode = 'auto' } = command.opts<ProgressFlags>();
      const progress = new ProgressPrinter(quiet === true ? 'none' : mode, json === true);
      // `init` receives the entry file of a service, which must not be loaded here.
      if (command.name() === 'init') return;
      // These commands need none of the user's code, or load it themselves.
      if (['check', 'help', 'ui'].includes(command.name())) return;
      const { protocol } = program.opts<{ readonly protocol: readonly string[] }>();
      if (command.name() === 'merge' && protocol.length === 0) return;
      const runsCorpus = ['verify', 'prune'].includes(command.name());
      const usesDefault = ['run', 'fuzz'].includes(command.name()) && command.args.length === 0;
      const named = usesDefault ? listDefaultScenarios() : command.args;
      const args = runsCorpus ? [command.opts<{ readonly dir: string }>().dir] : named;
      const hasLocalCode = needsCode(PROJECT_SCENARIOS);
      if (protocol.length === 0 && !hasLocalCode && !args.some(mayNeedCode)) return;
      progress.show('loading your code...');
      if (runsCorpus) (await import('./runs/recorded-shell.ts')).restoreCorpusShell(args[0]!);
      const { loadUserCode: loadUserCode } = await import('./inputs/load-user-code.ts');
      await loadUserCode(args, protocol);
      const { loadChangedScenarios: loadChangedScenarios } =
        await import('./inputs/load-changed.ts');
      await loadChangedScenarios(args, command.opts());
      progress.clear();
      if (protocol.length === 0) return;
      const { applyProtocolOption } = await import('./inputs/protocol-use.ts');
      applyProtocolOption(protocol, {
        command: getCommandPath(command),
        args,
        options: command.opts(),
      });
    })
    .exitOverride()
    .configureOutput({
      writeOut: (text) => {
        print(text.trimEnd());
      },
      writeErr: (text) => {
        printStderr(text.trimEnd());
      },
    })
    .showHelpAfterError('(run `splitbrain --help` for usage and examples)');
  addInit(program, setExit);
  addRun(program, setExit);
  addReplay(program, setExit);
  addCheck(program, setExit);
  addInspectionCommands(program, setExit);
  addReport(program, setExit);
  addUi(program, setExit);
  addList(program);
  addScenario(program, setExit);
  addDoctor(program, setExit);
  addSweep(program, setExit);
  addSelfcheck(program, setExit);
  addBench(program);
  addCampaignCommands(program, setExit);
  addCompletion(program);
  addHelp(program);
  for (const command of program.commands) command.exitOverride();
  return program;
}

function addRun(program: Command, setExit: SetExit): void {
  program
    .command('run')
    .description(
      'Run each scenario once and print the results. Two to six runs are also compared in a table.',
    )
    .argument(
      '[scenario...]',
      'scenario names, patterns (raft/*), files or folders (default: splitbrain.sim.js and scenarios/)',
    )
    .addOption(seedOption())
    .addOption(setOption())
    .addOption(jsonOption())
    .option('-v, --verbose', 'print every check and the timeline of the run')
    .option('-q, --quiet', 'print nothing for runs that end as expected')
    .option(
      '--stop-at-violation',
      'check the history during the run and stop at the first violation',
    )
    .option('--no-files', 'write no files: no run folder and no cache')
    .option('--no-color', 'disable colours')
    .option('--ascii', 'print only ASCII characters')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain run showcase
  $ splitbrain run showcase --seed 7 -v          # also print the timeline
  $ splitbrain run cold-cache warmed-cache       # ends with a table of the differences
  $ splitbrain run ./my-scenario.yaml --json
  $ splitbrain run failover-async --set config.replicationDelay=10ms
  $ splitbrain run "raft/*"                      # every Raft scenario`,
    )
    .action(async (names: string[], options: RunCommandOptions) => {
      const { run } = await import('./commands/run.ts');
      setExit(await run(names, options));
    });
}

const MODEL_ROWS = MODEL_TABLE.map(({ name, rule }) => [name, rule]);

function addCheck(program: Command, setExit: SetExit): void {
  const check = program
    .command('check')
    .description('Check a recorded history from any system for consistency.')
    .argument(
      '[history...]',
      'history files: JSON lines, Jepsen EDN or Porcupine logs, optionally gzipped',
    );
  for (const option of listCheckOptions()) check.addOption(option);
  check
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain check history.jsonl --model cas-register
  $ splitbrain check etcd_000.log                       # detects the format and the model
  $ splitbrain check knossos.edn --model cas-register --initial 0
  $ splitbrain check log.csv --field register=key --field trace=ignore
  $ splitbrain check *.jsonl.gz --model kv --json
  $ splitbrain check history.jsonl --model ./account.ts # a user-defined model

Models:
${formatTable(MODEL_ROWS, { indent: 2 }).join('\n')}

Consistency levels:
${CONSISTENCIES.map((name) => `  ${name}`).join('\n')}`,
    )
    .action(async (files: string[], options: CheckCommandOptions) => {
      const { checkFiles, separateFiles: separateFiles } = await import('./commands/check.ts');
      const resolved = separateFiles(files, options);
      setExit(await checkFiles(resolved.files, resolved.options));
    });
}

function addList(program: Command): void {
  program
    .command('list')
    .description(
      'List scenarios. The words protocols, bugs, properties, metrics, faults and presets, or their options, list those instead.',
    )
    .argument(
      '[pattern]',
      'a name, a pattern, or search terms in English or Chinese; with an option, a name or a protocol',
    )
    .argument(
      '[scenario]',
      'list only the faults, metrics, properties or bugs that apply to it; by default, those of your project come first',
    )
    .option('--protocols', 'list protocols, or the config keys of those that match')
    .option('--bugs', 'list planted bugs')
    .option('--properties', 'list the properties that a scenario can check')
    .option('--metrics', 'list the metrics that runs measure, for `require: metrics:`')
    .option(
      '--nemesis',
      'list the fault profiles and fault types of the nemesis (the random fault injector)',
    )
    .option('--presets', 'list simulated servers and product presets, with their limitations')
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain list
  $ splitbrain list "raft/*" --json
  $ splitbrain list "lock after redis restart"
  $ splitbrain list 分布式锁
  $ splitbrain list faults
  $ splitbrain list metrics redlock
  $ splitbrain list --protocols redlock
  $ splitbrain list --bugs zookeeper`,
    )
    .action(
      async (pattern: string | undefined, scenario: string | undefined, options: ListOptions) => {
        const { list } = await import('./commands/list.ts');
        await list(pattern, scenario, options);
      },
    );
}

function addScenario(program: Command, setExit: SetExit): void {
  const scenario = program
    .command('scenario')
    .description('Validate scenario files or print their JSON Schema.');
  scenario
    .command('validate')
    .description('Check scenario files without running them.')
    .argument('<scenario...>', 'scenario files, folders, names or patterns')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain scenario validate my-scenario.yaml
  $ splitbrain scenario validate scenarios/`,
    )
    .action(async (names: string[]) => {
      const { validate } = await import('./commands/scenario.ts');
      setExit(validate(names));
    });
  scenario
    .command('schema')
    .description('Print the JSON Schema of scenario files, for editors.')
    .addHelpText('after', '\nExample:\n  $ splitbrain scenario schema > scenario.schema.json')
    .action(async () => {
      const { printSchema } = await import('./commands/scenario.ts');
      await printSchema();
    });
  for (const command of scenario.commands) command.exitOverride();
}

function addDoctor(program: Command, setExit: SetExit): void {
  program
    .command('doctor')
    .description(
      'Check that the same seed gives the same run, that non-determinism is detected, and that services run on this Node.js release.',
    )
    .addOption(jsonOption())
    .addHelpText('after', '\nExample:\n  $ splitbrain doctor')
    .action(async (options: { json?: boolean }) => {
      const { doctor } = await import('./commands/doctor.ts');
      setExit(await doctor(options));
    });
}

function addSweep(program: Command, setExit: SetExit): void {
  program
    .command('sweep')
    .description(
      'Run a scenario with each combination of some values, and compare the verdicts and metrics.',
    )
    .argument('<scenario>', 'a scenario name or file')
    .requiredOption(
      '--over <key=values>',
      'a key and its values, such as network.latency=1ms,10ms,100ms (repeatable)',
      (axis: string, others: readonly string[] | undefined) => [...(others ?? []), axis],
    )
    .option('--metric <name...>', 'metrics to compare (see `splitbrain list --metrics`)')
    .option('--seeds <n>', 'runs for each combination', parsePositiveNumber, 5)
    .addOption(setOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Example:
  $ splitbrain sweep inconsistency-window --over config.shipEvery=0s,20ms,100ms --metric window-max stale-reads-share`,
    )
    .action(async (name: string, options: SweepOptions) => {
      const { sweep } = await import('./commands/sweep.ts');
      setExit(await sweep(name, options));
    });
}

function addSelfcheck(program: Command, setExit: SetExit): void {
  program
    .command('selfcheck')
    .description(
      'Compare simulated latencies, loss rates and stale reads with their theoretical values.',
    )
    .addOption(jsonOption())
    .addHelpText('after', '\nExample:\n  $ splitbrain selfcheck')
    .action(async (options: { json?: boolean }) => {
      const { selfcheck } = await import('./commands/selfcheck.ts');
      setExit(selfcheck(options));
    });
}

function addBench(program: Command): void {
  program
    .command('bench')
    .description(
      'Run a benchmark. Results are ratios within one process, or measurements in simulated time.',
    )
    .argument(
      '<bench>',
      'engine, raft, load, services, checker, levels, campaign, shrink, consensus, locks, shootout or stores',
    )
    .addOption(jsonOption())
    .option('--quick', 'do about a tenth of the work')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain bench engine
  $ splitbrain bench raft --json
  $ splitbrain bench campaign
  $ splitbrain bench shrink --json
  $ splitbrain bench shootout                # the cost of each transaction scheme
  $ splitbrain bench stores                  # the consistency levels that each store provides`,
    )
    .action(async (name: string, options: BenchOptions) => {
      const { bench } = await import('./commands/bench.ts');
      await bench(name, options);
    });
}

function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('Print a shell completion script.')
    .addArgument(new Argument('<shell>', 'the shell').choices(['bash', 'zsh', 'fish']))
    .addHelpText(
      'after',
      `
Examples:
  $ eval "$(splitbrain completion bash)"
  $ splitbrain completion fish | source`,
    )
    .action(async (shell: Shell) => {
      const { generateCompletionScript: generateCompletionScript } =
        await import('./completion.ts');
      print(generateCompletionScript(program, shell).trimEnd());
    });
}
