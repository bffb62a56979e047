import { Argument, Command, Option } from 'commander';

import { CONSISTENCIES } from '../checker/consistency/lattice/consistency.ts';
import { MODEL_TABLE } from '../checker/model-table.ts';
import { mayMeanCode } from './inputs/code-word.ts';
import type { Shell } from './completion.ts';
import type { BenchOptions } from './commands/bench.ts';
import type { CheckCommandOptions } from './commands/check.ts';
import type { ListOptions } from './commands/list.ts';
import type { SweepOptions } from './commands/sweep.ts';
import type { RunCommandOptions } from './commands/run.ts';
import { inHostTurn } from '../sim/engine/promise-jobs.ts';
import { exitForError } from './io/exit-for-error.ts';
import { checkFlagCombinations } from './inputs/flag-combinations.ts';
import { EXIT } from './io/exit-codes.ts';
import { print, tell } from './io/output.ts';
import { addCampaignCommands } from './registration/campaign.ts';
import {
  jsonOption,
  seedOption,
  setOption,
  wholeNumber,
  type SetExit,
} from './registration/options.ts';
import { addInit } from './registration/init.ts';
import { addReplay } from './registration/replay.ts';
import { addReport } from './registration/report.ts';
import { addSeeingCommands } from './registration/seeing.ts';
import { packageVersion } from '../report/package-version.ts';
import { formatTable } from '../util/text/table.ts';
import { needsCode, OWN_SCENARIOS } from './runs/service-files.ts';

/** Runs the command line and returns its exit code. */
export async function runProgram(args: readonly string[]): Promise<number> {
  let exitCode: number = EXIT.ok;
  const program = createProgram((code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync(args, { from: 'user' });
    return exitCode;
  } catch (error) {
    return exitForError(error);
  }
}

const GLOBAL_EXAMPLES = `
Examples:
  $ splitbrain init ./server.js                      a first scenario of your service
  $ splitbrain init                                  a first test of your own nodes
  $ splitbrain list                                  what can be run
  $ splitbrain run showcase                          one scenario, its verdict
  $ splitbrain run 'raft/*' --json                   many, as data
  $ splitbrain replay last-failed                    the same run again, hash verified
  $ splitbrain show last-failed --why violation      what led to it
  $ splitbrain fuzz default-faults --seeds 1000      many seeds, failures in buckets
  $ splitbrain shrink last-failed                    the smallest story that still fails
  $ splitbrain check history.jsonl --model register  judge any history

Exit codes: 0 as declared, 1 violated, 2 inconclusive or vacuous, 3 not the recorded run, or non-deterministic,
            4 no scenario or file of that name, 64 a mistake in the command or in a file, 70 internal error`;

export function createProgram(setExit: SetExit): Command {
  const program = new Command('splitbrain')
    .description(
      'Runs distributed protocols in a simulated world, breaks them from a seed, and judges what clients saw.',
    )
    .version(packageVersion(), '-V, --version')
    .addHelpText('after', GLOBAL_EXAMPLES)
    .addOption(
      new Option('--protocol <file>', 'a TypeScript or JavaScript file that adds a protocol')
        .argParser((file: string, before: readonly string[]) => [...before, file])
        .default([], 'none'),
    )
    .hook('preAction', async (_, command) => {
      checkFlagCombinations(command);
      // It writes about a service's file, which must not be started here.
      if (command.name() === 'init') return;
      // It adds up what was run elsewhere, and runs nothing.
      if (command.name() === 'merge') return;
      const runsCorpus = ['verify', 'prune'].includes(command.name());
      const args = runsCorpus ? [command.opts<{ readonly dir: string }>().dir] : command.args;
      const { protocol } = program.opts<{ readonly protocol: readonly string[] }>();
      // It judges recorded histories: no scenario of one's own has a say in that.
      if (command.name() === 'check' && protocol.length === 0) return;
      const here = needsCode(OWN_SCENARIOS);
      if (protocol.length === 0 && !here && !args.some(mayMeanCode)) return;
      const { loadOwnCode } = await import('./inputs/load-own-code.ts');
      await loadOwnCode(args, protocol);
      const { loadChanged } = await import('./inputs/load-changed.ts');
      await loadChanged(args, command.opts());
    })
    .exitOverride()
    .configureOutput({
      writeOut: (text) => {
        print(text.trimEnd());
      },
      writeErr: (text) => {
        tell(text.trimEnd());
      },
    })
    .showHelpAfterError('(splitbrain --help shows examples)');
  addInit(program);
  addRun(program, setExit);
  addReplay(program, setExit);
  addCheck(program, setExit);
  addSeeingCommands(program, setExit);
  addReport(program, setExit);
  addList(program);
  addScenario(program, setExit);
  addDoctor(program, setExit);
  addSweep(program, setExit);
  addSelfcheck(program, setExit);
  addBench(program);
  addCampaignCommands(program, setExit);
  addCompletion(program);
  for (const command of program.commands) command.exitOverride();
  return program;
}

function addRun(program: Command, setExit: SetExit): void {
  program
    .command('run')
    .description('run scenarios, one run each, and print their verdicts')
    .argument('<scenario...>', 'names, patterns (raft/*), files or folders')
    .addOption(seedOption())
    .addOption(setOption())
    .addOption(jsonOption())
    .option('-v, --verbose', 'all properties and the story of the run')
    .option('-q, --quiet', 'nothing for runs that end as declared')
    .option(
      '--stop-at-violation',
      'judge the history while it grows; end at the first wrong answer',
    )
    .option('--no-files', 'leave no files under .splitbrain/')
    .option('--no-color', 'no colours')
    .option('--ascii', 'only ASCII characters')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain run showcase
  $ splitbrain run showcase --seed 7 -v          with the story of the run
  $ splitbrain run ./my-scenario.yaml --json
  $ splitbrain run failover-async --set config.replicationDelay=10ms   what if?
  $ splitbrain run 'raft/*'                      every Raft scenario`,
    )
    .action(async (names: string[], options: RunCommandOptions) => {
      const { run } = await import('./commands/run.ts');
      setExit(await run(names, options));
    });
}

const MODEL_ROWS = MODEL_TABLE.map(({ name, rule }) => [name, rule]);

function addCheck(program: Command, setExit: SetExit): void {
  program
    .command('check')
    .description('check a recorded history of any system for consistency')
    .argument('[history...]', 'files: JSON lines, Jepsen EDN, Porcupine logs; gzip too')
    .option(
      '-c, --consistency <model...>',
      'all, or names of the list below (default: linearizable; of transactions serializable)',
    )
    .option(
      '-m, --model <type>',
      'what is judged: a name of the list below, or a file with a specification of your own (default: told by the operations)',
    )
    .option(
      '--format <format>',
      'auto, jsonl, json, edn, jepsen-text, porcupine, porcupine-json or kv',
      'auto',
    )
    .option('--initial <value>', 'the state before the first operation, as JSON')
    .addOption(
      new Option('--nil-read <meaning>', 'what a read of null saw').choices(['value', 'unknown']),
    )
    .addOption(
      new Option('--cas-fail <meaning>', 'what a failed cas means').choices([
        'no-effect',
        'compare-failed',
        'compare-if-said',
      ]),
    )
    .option('--independent', 'values are [key, value] pairs (default: told from the values)')
    .option('--no-independent', 'a value that is a pair is one value')
    .option('--allow-negative', 'the accounts of a bank may be below zero')
    .addOption(
      new Option('--order <by>', 'real-time order').choices(['line', 'time']).default('line'),
    )
    .option('--budget <configurations>', 'work before the verdict is inconclusive', wholeNumber)
    .option('--witness', 'print an order that explains every answer')
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain check history.jsonl --model cas-register
  $ splitbrain check etcd_000.log                       (format and data type are recognised)
  $ splitbrain check knossos.edn --model cas-register --initial 0
  $ splitbrain check *.jsonl.gz --model kv --json
  $ splitbrain check history.jsonl --model ./account.ts (a data type of your own)

Models:
${formatTable(MODEL_ROWS, { indent: 2 }).join('\n')}

Consistencies:
${CONSISTENCIES.map((name) => `  ${name}`).join('\n')}`,
    )
    .action(async (files: string[], options: CheckCommandOptions) => {
      const { checkFiles, filesAmong } = await import('./commands/check.ts');
      const asked = filesAmong(files, options);
      setExit(await checkFiles(asked.files, asked.options));
    });
}

function addList(program: Command): void {
  program
    .command('list')
    .description(
      'list scenarios; with options: protocols, planted bugs, properties, figures, kinds of fault that a nemesis draws, presets',
    )
    .argument(
      '[pattern]',
      'names that match, or words to find scenarios by, also in Chinese; of the other lists names, or a protocol',
    )
    .option('--protocols', 'protocols, their config keys and operations')
    .option('--bugs', 'planted bugs')
    .option('--properties', 'properties a scenario can declare')
    .option('--figures', 'what runs measure, for `require: figures:`')
    .option('--nemesis', 'the profiles and words of a nemesis, which draws faults from the seed')
    .option(
      '--presets',
      'products and servers that can be named, and what of each is not simulated',
    )
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain list
  $ splitbrain list 'raft/*' --json
  $ splitbrain list "lock after redis restart"
  $ splitbrain list 分布式锁
  $ splitbrain list --protocols redlock
  $ splitbrain list --bugs zookeeper`,
    )
    .action(async (pattern: string | undefined, options: ListOptions) => {
      const { list } = await import('./commands/list.ts');
      list(pattern, options);
    });
}

function addScenario(program: Command, setExit: SetExit): void {
  const scenario = program.command('scenario').description('work with scenario files');
  scenario
    .command('validate')
    .description('check scenario files without running them')
    .argument('<scenario...>', 'files, folders, names or patterns')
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
    .description('print the JSON Schema of scenario files, for editors')
    .addHelpText('after', '\nExample:\n  $ splitbrain scenario schema > scenario.schema.json')
    .action(async () => {
      const { schema } = await import('./commands/scenario.ts');
      schema();
    });
  for (const command of scenario.commands) command.exitOverride();
}

function addDoctor(program: Command, setExit: SetExit): void {
  program
    .command('doctor')
    .description(
      'check that equal seeds give equal runs, that leaks are found, and that services run on this Node.js release',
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
    .description('run one scenario with a key at several values, and say where figures change')
    .argument('<scenario>', 'its name or file')
    .requiredOption('--over <key=values>', 'as network.latency=1ms,10ms,100ms')
    .requiredOption('--figure <name...>', 'what to compare; `list --figures` has the names')
    .option('--seeds <n>', 'runs for each value; the median counts', wholeNumber, 5)
    .addOption(setOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Example:
  $ splitbrain sweep inconsistency-window --over config.shipEvery=0s,20ms,100ms --figure window-max stale-reads-share`,
    )
    .action(async (name: string, options: SweepOptions) => {
      const { sweep } = await import('./commands/sweep.ts');
      setExit(await inHostTurn(() => sweep(name, options)));
    });
}

function addSelfcheck(program: Command, setExit: SetExit): void {
  program
    .command('selfcheck')
    .description('compare simulated waiting times, losses and stale reads with their formulas')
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
    .description('run a benchmark: ratios within one process, or figures in virtual time')
    .argument(
      '<bench>',
      'engine, raft, load, services, checker, campaign, shrink, consensus, locks, shootout or stores',
    )
    .addOption(jsonOption())
    .option('--quick', 'a tenth of the work, for a first look')
    .option('--histories <folder>', "with checker: also measure the folder's Jepsen etcd logs")
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain bench engine
  $ splitbrain bench raft --json
  $ splitbrain bench campaign
  $ splitbrain bench shrink --json
  $ splitbrain bench shootout                # what each transaction scheme costs
  $ splitbrain bench stores                  # which store keeps which level of consistency`,
    )
    .action(async (name: string, options: BenchOptions) => {
      const { bench } = await import('./commands/bench.ts');
      await bench(name, options);
    });
}

function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('print a completion script for a shell')
    .addArgument(new Argument('<shell>', 'which').choices(['bash', 'zsh', 'fish']))
    .addHelpText(
      'after',
      `
Examples:
  $ eval "$(splitbrain completion bash)"
  $ splitbrain completion fish | source`,
    )
    .action(async (shell: Shell) => {
      const { completionScript } = await import('./completion.ts');
      print(completionScript(program, shell).trimEnd());
    });
}
