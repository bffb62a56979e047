import { CommanderError } from 'commander';

import {
  describeFileError,
  isInternalFrame,
  isSystemError,
  OutputError,
} from '../../util/index.ts';
import { CommandError, EXIT } from './exit-codes.ts';
import { printStderr } from './output.ts';

/** The messages of these errors already give the location and the fix. */
const FILE_ERRORS: readonly string[] = [
  'ScenarioError',
  'HistoryError',
  'CheckError',
  'CampaignError',
  'TextError',
  'ModuleError',
  'NotInstalledError',
  'SetupError',
];

const INCONCLUSIVE_ERRORS: readonly string[] = [
  'EndlessEventError',
  'UnsupportedFeatureError',
  'WorkerKilledError',
];

/** Prints an error and returns its exit code. */
export function exitForError(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  if (error instanceof CommandError) {
    printStderr(`error: ${error.message}`);
    return error.exitCode;
  }
  if (error instanceof OutputError) {
    printStderr(`error: ${error.message}`);
    return error.isRefusal ? EXIT.usage : EXIT.internal;
  }
  if (!(error instanceof Error)) {
    printStderr(`internal error (a bug in splitbrain): ${String(error)} was thrown`);
    return EXIT.internal;
  }
  const { name, message, stack } = error;
  if (isSystemError(error)) {
    // File system errors concern the user's files, wherever they were thrown.
    const { path } = error;
    printStderr(
      `error: ${path === undefined ? message : `${path}: ${describeFileError(path, error)}`}`,
    );
    return EXIT.usage;
  }
  if (name === 'PositionError') {
    printStderr(`error: ${message}`);
    return EXIT.usage;
  }
  if (FILE_ERRORS.includes(name)) {
    printStderr(message);
    return EXIT.usage;
  }
  if (INCONCLUSIVE_ERRORS.includes(name)) {
    printStderr(`? INCONCLUSIVE  ${message}`);
    return EXIT.inconclusive;
  }
  if (name === 'AmbientAccessError') {
    printStderr([`! NON-DETERMINISTIC  ${message}`, ...listOwnFrames(stack)].join('\n'));
    return EXIT.nondeterministic;
  }
  printStderr(`internal error (a bug in splitbrain): ${stack ?? message}`);
  return EXIT.internal;
}

/** Returns the stack frames that are in the user's files and packages. */
function listOwnFrames(stack = ''): string[] {
  return stack
    .split('\n')
    .filter((line) => /^\s+at .*[/\\].*:\d+\)?$/.test(line))
    .filter((line) => !isInternalFrame(line) && !/[( ]node:/.test(line));
}
