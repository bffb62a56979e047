import { Help, type Command, type HelpConfiguration } from 'commander';

/** The headings of `splitbrain --help`, each with its commands and their one-line summaries. */
const GROUPS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Getting started:': {
    init: 'create a first scenario or simulation test',
    run: 'run scenarios once and print the results',
    fuzz: 'run scenarios with many seeds and shrink the failures',
    replay: 'reproduce a run exactly from its seed or saved files',
    report: 'write a self-contained HTML report of a run',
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
    sweep: 'vary one setting and compare metrics',
    mutants: 'run mutation tests against planted protocol bugs',
  },
  'Reference and maintenance:': {
    list: 'list scenarios, protocols, properties, metrics or faults',
    scenario: 'validate scenario files or print their JSON Schema',
    doctor: 'check that this installation runs deterministically',
    selfcheck: 'compare simulated measurements with theory',
    bench: 'run a benchmark',
    completion: 'print a shell completion script',
  },
};

export const HELP_FOOTER = `
Examples:
  $ splitbrain init                              # write a simulation of your project
  $ splitbrain run showcase                      # run a built-in scenario
  $ splitbrain fuzz default-faults --seeds 1000  # search 1,000 seeds for failures
  $ splitbrain replay last-failed                # reproduce the latest failure
  $ splitbrain report last-failed --open         # view it in a browser

Exit codes:
  0   every check ended as expected
  1   a check failed, or an expected failure did not occur
  2   inconclusive: a check could not finish or was not exercised
  3   the run is non-deterministic, or differs from the recorded run
  4   no scenario or file has that name
  64  invalid arguments or input file
  70  internal error

Run \`splitbrain <command> --help\` for the options of a command.`;

const COMMAND_ORDER = Object.values(GROUPS).flatMap((summaries) => Object.keys(summaries));

export const HELP_STYLE: HelpConfiguration = {
  // `zoo` is the old name of `mutants`. It is accepted but not advertised.
  commandUsage: (command) => new Help().commandUsage(command).replace('|zoo', ''),
  // The top-level list shows only names, so that every summary fits on one line.
  subcommandTerm: (command) =>
    command.parent?.parent === null ? command.name() : new Help().subcommandTerm(command),
};

/** Gives each command its heading and summary, and sorts the commands for help. */
export function groupCommands(program: Command): void {
  const commands = program.commands as Command[];
  commands.sort((a, b) => COMMAND_ORDER.indexOf(a.name()) - COMMAND_ORDER.indexOf(b.name()));
  for (const [heading, summaries] of Object.entries(GROUPS))
    for (const command of commands) {
      const summary = summaries[command.name()];
      if (summary !== undefined) command.helpGroup(heading).summary(summary);
    }
  program.configureHelp({
    ...HELP_STYLE,
    // Commander's built-in `help` command would otherwise get a heading of its own.
    visibleCommands: () => commands,
  });
}
