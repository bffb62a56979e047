import { Help, type Command, type HelpConfiguration } from 'commander';

import { CommandError, EXIT_MEANINGS } from './io/exit-codes.ts';

/** The headings of `splitbrain help --all`, each with its commands and their one-line summaries. */
const GROUPS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Getting started:': {
    init: 'write a simulation of your project, or an example',
    run: 'run scenarios once and print the results',
    fuzz: 'run scenarios with many seeds and shrink the failures',
    replay: 'reproduce a run exactly from its seed or saved files',
    report: 'write a self-contained HTML report of a run',
    ui: 'play with the built-in protocols in a browser',
    list: 'list scenarios, protocols, properties, metrics or faults',
  },
  'Debugging a failure:': {
    shrink: 'reduce a failing run to a minimal scenario',
    show: 'print the events of a run, or the causes of one event',
    diff: 'compare two runs and show where they diverge',
    likelihood: 'find the point at which a failure became likely',
    export: 'convert a run for ShiViz, Perfetto, Jepsen and other tools',
  },
  'Regression tests and CI:': {
    corpus: 'save failing runs as regression tests and verify them',
    merge: 'combine the results of sharded fuzz runs',
  },
  'Analysis:': {
    check: 'check a history from any system for consistency',
    explore: 'model-check a small cluster within bounds',
    sweep: 'vary settings and compare metrics',
    mutants: 'run mutation tests against planted protocol bugs',
  },
  'Maintenance:': {
    scenario: 'validate scenario files or print their JSON Schema',
    doctor: 'check that this installation runs deterministically',
    selfcheck: 'compare simulated measurements with theory',
    bench: 'run a benchmark',
    completion: 'print a shell completion script',
    help: 'print the help of a command, or list all commands (--all)',
  },
};

/** The commands that `splitbrain --help` lists. */
const EVERYDAY_COMMANDS = 'init run fuzz replay report ui shrink show corpus check list'.split(' ');

const HELP_FOOTER = `
Examples:
  $ splitbrain replay showcase              # replay a scenario
  $ splitbrain fuzz core --junit junit.xml  # run the standard suites in CI
  $ splitbrain replay raft --seed 17        # reproduce a run from its seed
  $ splitbrain report last-failed --open    # view the latest failure
  $ splitbrain init                         # write a simulation of your project

Exit codes:
${EXIT_MEANINGS.map(([code, meaning]) => `  ${String(code).padEnd(5)}${meaning}`).join('\n')}

Run \`splitbrain <command> --help\` for the options of a command.`;

const COMMAND_ORDER = Object.values(GROUPS).flatMap((summaries) => Object.keys(summaries));

export const HELP_STYLE: HelpConfiguration = {
  // The top-level list shows only names, so that every summary fits on one line.
  subcommandTerm: (command) =>
    command.parent?.parent === null ? command.name() : new Help().subcommandTerm(command),
};

/** Adds the `help` command, and gives each command its heading, summary and position in help. */
export function addHelp(program: Command): void {
  const help = program
    .command('help')
    .description('Print the help of a command, or list the commands.')
    .argument('[command...]', 'a command, such as fuzz or corpus add')
    .option('--all', 'list all commands, not only the everyday ones')
    .action((names: string[]) => {
      if (listsAll() && names.length > 0)
        throw new CommandError('--all lists the commands, so it takes no command name');
      names.reduce(findSubcommand, program).outputHelp();
    });
  const listsAll = (): boolean => help.getOptionValue('all') === true;
  const commands = program.commands as Command[];
  commands.sort((a, b) => COMMAND_ORDER.indexOf(a.name()) - COMMAND_ORDER.indexOf(b.name()));
  for (const [heading, summaries] of Object.entries(GROUPS))
    for (const command of commands) {
      const summary = summaries[command.name()];
      if (summary !== undefined) command.helpGroup(heading).summary(summary);
    }
  const everyday = commands.filter((command) => EVERYDAY_COMMANDS.includes(command.name()));
  const hint = `\nThese are the everyday commands. \`splitbrain help --all\` lists ${commands.length - everyday.length} more.`;
  program
    .addHelpText('after', () => (listsAll() ? HELP_FOOTER : `${hint}\n${HELP_FOOTER}`))
    .configureHelp({
      ...HELP_STYLE,
      // The list is shortened only here, because commander suggests only visible commands for a typo.
      formatHelp: (command, helper) => {
        if (!listsAll()) helper.visibleCommands = () => everyday;
        return new Help().formatHelp(command, helper);
      },
    });
}

function findSubcommand(parent: Command, name: string): Command {
  const found = parent.commands.find((one) => one.name() === name);
  if (found === undefined)
    throw new CommandError(`unknown command '${name}': see \`splitbrain help --all\``);
  return found;
}
