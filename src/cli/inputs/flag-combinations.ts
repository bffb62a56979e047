import type { Command } from 'commander';

import { CommandError } from '../io/exit-codes.ts';

/** For each command: a flag, and the flags that have no effect together with it. */
const OVERRIDES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  replay: { '--step': ['--json', '--verbose', '--expect', '--stop-at-violation', '--break'] },
  show: {
    '--why': ['--timeline', '--event', '--around', '--op', '--from', '--to', '--node', '--kind'],
  },
  fuzz: {
    '--no-shrink': ['--shrink-runs'],
    '--no-state': ['--resume'],
    '--json': ['--verbose'],
  },
  shrink: { '--json': ['--verbose'] },
  explore: { '--json': ['--verbose'] },
  merge: { '--json': ['--verbose'] },
  mutants: { '--compare': ['--strategy'] },
  list: {
    '--protocols': ['--bugs', '--properties', '--metrics', '--nemesis', '--presets'],
    '--bugs': ['--properties', '--metrics', '--nemesis', '--presets'],
    '--properties': ['--metrics', '--nemesis', '--presets'],
    '--metrics': ['--nemesis', '--presets'],
    '--nemesis': ['--presets'],
  },
};

/** The formats of `export` that read each flag. */
const EXPORT_FLAGS: Readonly<Record<string, readonly string[]>> = {
  '--event': ['shiviz', 'mermaid', 'markdown', 'dot', 'itf'],
  '--max': ['shiviz', 'mermaid', 'markdown', 'dot', 'itf'],
  '--graph': ['dot'],
  '--table': ['csv'],
  '--compare-without': ['shiviz'],
};

/** The commands that run no protocol of the user. */
const WITHOUT_PROTOCOL: readonly string[] = [
  'init',
  'check',
  'ui',
  'doctor',
  'selfcheck',
  'bench',
  'completion',
  'corpus list',
];

/** Returns the words that name a command, such as `corpus verify`. */
export function getCommandPath(command: Command): string {
  const { parent } = command;
  return parent?.parent ? `${parent.name()} ${command.name()}` : command.name();
}

/**
 * Rejects a flag that the command would ignore because of another flag.
 * @throws CommandError
 */
export function checkFlagCombinations(command: Command): void {
  const path = getCommandPath(command);
  if (
    WITHOUT_PROTOCOL.includes(path) &&
    command.getOptionValueSourceWithGlobals('protocol') === 'cli'
  )
    throw new CommandError(
      `--protocol has no effect on \`${path}\`: remove it, or run the protocol with \`run\`, \`fuzz\` or \`report\``,
    );
  const passed = listPassedFlags(command);
  for (const [flag, ignored] of Object.entries(OVERRIDES[command.name()] ?? {})) {
    const other = ignored.find((name) => passed.includes(name));
    if (passed.includes(flag) && other !== undefined)
      throw new CommandError(`${other} has no effect together with ${flag}: remove one of them`);
  }
  if (command.name() === 'fuzz') checkAcceptFlag(passed);
  if (passed.includes('--no-files') && passed.includes('--resume') && !passed.includes('--state'))
    throw new CommandError('--resume needs a state file: add --state, or remove --no-files');
  if (command.name() !== 'export') return;
  const { format } = command.opts<{ readonly format: string }>();
  for (const [flag, formats] of Object.entries(EXPORT_FLAGS))
    if (passed.includes(flag) && !formats.includes(format))
      throw new CommandError(
        `${flag} has no effect on --format ${format}: it applies to ${formats.join(', ')}`,
      );
}

/** @throws CommandError if `--accept` cannot see or save every failure. */
function checkAcceptFlag(passed: readonly string[]): void {
  if (!passed.includes('--accept')) return;
  if (!passed.includes('--known'))
    throw new CommandError('--accept needs a folder for the failures: add --known corpus');
  const other = ['--bail', '--resume'].find((flag) => passed.includes(flag));
  if (other !== undefined)
    throw new CommandError(`--accept runs every seed to its end: remove ${other}`);
}

function listPassedFlags(command: Command): string[] {
  return command.options
    .filter((option) => {
      const name = option.attributeName();
      // `--state` and `--no-state` share one value.
      const isNegated = command.getOptionValue(name) === false;
      return command.getOptionValueSource(name) === 'cli' && option.negate === isNegated;
    })
    .map(({ long = '' }) => long);
}
