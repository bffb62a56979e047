// Overview: Declares the commands and their flags for commander. These files import handlers
// lazily, which keeps `--help` fast. This file holds the flags that several commands share.

import { Option } from 'commander';

import { STRATEGIES } from '../../search/index.ts';
import { isRemovedStrategy } from '../../upgrade/index.ts';
import { CommandError } from '../io/exit-codes.ts';

export type SetExit = (code: number) => void;

export const seedOption = (): Option =>
  new Option(
    '-s, --seed <seed>',
    "any string, a planned run such as 1.p12, or an experiment such as 1.e12 (default: the scenario's seed, or 1)",
  );

export const setOption = (description = 'override a scenario key'): Option =>
  new Option('--set <key=value>', `${description}, such as config.ttl=5s (repeatable)`).argParser(
    (assignment: string, others: readonly string[] | undefined) => [...(others ?? []), assignment],
  );

export const jsonOption = (): Option => new Option('--json', 'print one JSON object on stdout');

export const swarmOption = (): Option =>
  new Option(
    '--swarm',
    'also randomize the topology, links, disks, workload, features and fault mix',
  );

export const campaignStrategyOption = (): Option =>
  new Option(
    '--strategy <name>',
    'how runs are chosen: random, systematic (each fault at each step of a small run, or at each call of a service) or experiments (races and interrupted requests); auto alternates random runs with systematic ones for a standard suite or `faults: auto`, and with experiments if their checks are on',
  )
    .argParser((text) => parseStrategy(text, STRATEGIES))
    .default('auto');

export const strategyOption = (): Option =>
  new Option('--strategy <name>', 'only random, because --seed selects the run').argParser(
    (text) => {
      if (text !== 'random' && STRATEGIES.some((one) => one === text))
        throw new CommandError(
          `--strategy ${text} applies only to \`fuzz\`: remove it, and select the run by its name, as in --seed ${text === 'experiments' ? '1.e12' : '1.p12'}`,
        );
      return parseStrategy(text, ['random']);
    },
  );

/** @throws CommandError if the strategy is not one of `allowed`. */
export function parseStrategy<Name extends string>(text: string, allowed: readonly Name[]): Name {
  const strategy = allowed.find((one) => one === text);
  if (strategy !== undefined) return strategy;
  if (isRemovedStrategy(text))
    throw new CommandError(
      `--strategy ${text} was removed, and the default search replaces it: drop the option. Its campaigns cannot be resumed, and its seeds now give other runs. To replay one of its failures, pass the run folder or the shrunk scenario`,
    );
  throw new CommandError(
    text === 'exhaustive'
      ? '--strategy exhaustive does not use seeds. Run `splitbrain explore <scenario> --bounds ...`, or compare it with `splitbrain mutants --strategy exhaustive`'
      : `--strategy ${text}: expected ${allowed.join(', ')}`,
  );
}

export function parseWholeNumber(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0)
    throw new CommandError(`"${text}": expected a whole number of 0 or more`);
  return value;
}

export function parsePositiveNumber(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1)
    throw new CommandError(`"${text}": expected a whole number of 1 or more`);
  return value;
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/** Parses a wall-clock duration such as `500ms`, `90s`, `10m` or `2h`. */
export function parseWallTimeMs(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/.exec(text);
  if (match === null || Number(match[1]) === 0)
    throw new CommandError(`"${text}": expected a duration with a unit, such as 90s, 10m or 2h`);
  return Number(match[1]) * UNIT_MS[match[2]!]!;
}

export function parsePercentage(text: string): number {
  const value = Number(text.replace(/%$/, ''));
  if (text === '' || !(value >= 0 && value <= 100))
    throw new CommandError(`"${text}": expected a percentage from 0 to 100`);
  return value;
}

export function originalOption(): Option {
  return new Option('--original', 'show a failure as it was found, even if it has been shrunk');
}
