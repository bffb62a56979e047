import { existsSync } from 'node:fs';

import {
  getRunSubject,
  listCodeFiles,
  type Changes,
  type StrategyName,
  type Subject,
  hasSmallRuns,
} from '../../search/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { readGitChanges } from './git-changes.ts';
import { formatContractLimit } from '../../scenario/index.ts';

interface ChangedOptions {
  /** A git revision, or true for the default one. */
  readonly changed?: string | true;
  readonly strategy: StrategyName;
  readonly seeds?: string;
}

/**
 * Checks `--changed` before any scenario is loaded, because it may have taken one as its value.
 * @throws CommandError if its value is a path, or if another option conflicts with it.
 */
export function checkChangedOption({ changed, strategy, seeds }: ChangedOptions): void {
  if (changed === undefined) return;
  if (changed !== true && existsSync(changed))
    throw new CommandError(
      `--changed takes a git revision, but ${changed} is a file or folder. For a scenario, put it first: \`splitbrain fuzz ${changed} --changed\`. For a revision with that name, write ${changed}~0`,
    );
  if (strategy !== 'systematic')
    throw new CommandError(
      `--changed selects runs of the systematic plan, so it cannot be used with --strategy ${strategy}`,
    );
  if (seeds?.startsWith('@') === true)
    throw new CommandError(
      `--changed and --seeds ${seeds} both select runs. Remove one of them, or give --seeds a count or a range`,
    );
}

/**
 * Returns the changes that `--changed` asks for, or null without that option.
 * @throws CommandError if a scenario has no services, or if git cannot list the changes.
 */
export function findChanges(
  { changed }: ChangedOptions,
  subjects: readonly Subject[],
): Changes | null {
  if (changed === undefined) return null;
  const other = subjects.find(hasSmallRuns);
  if (other !== undefined)
    throw new CommandError(
      getRunSubject(other).contract === undefined
        ? `--changed selects the call sites of Node.js services, but ${other.document.name} has no services. Fuzz it without --changed`
        : formatContractLimit('--changed', other.document.name),
    );
  return readGitChanges(changed === true ? null : changed, listCodeFiles(subjects));
}
