import { CommanderError } from 'commander';

import { CommandError, EXIT } from './exit-codes.ts';
import { fileProblem, isSystemError } from './file-error.ts';
import { tell } from './output.ts';

/** The messages of these errors already give the location and the fix. */
const FILE_ERRORS: readonly string[] = [
  'ScenarioError',
  'HistoryError',
  'CheckError',
  'CampaignError',
  'TextError',
  'ModuleError',
  'NotInstalledError',
];

/** Prints an error and returns its exit code. */
export function exitForError(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  if (error instanceof CommandError) {
    tell(`error: ${error.message}`);
    return error.exitCode;
  }
  if (!(error instanceof Error)) {
    tell(`internal error (a bug in splitbrain): ${String(error)} was thrown`);
    return EXIT.internal;
  }
  const { name, message, stack } = error;
  if (isSystemError(error)) {
    // File system errors concern the user's files, wherever they were thrown.
    const { path } = error;
    tell(`error: ${path === undefined ? message : `${path}: ${fileProblem(path, error)}`}`);
    return EXIT.usage;
  }
  if (name === 'PlaceError') {
    tell(`error: ${message}`);
    return EXIT.usage;
  }
  if (FILE_ERRORS.includes(name)) {
    tell(message);
    return EXIT.usage;
  }
  if (name === 'EndlessEventError' || name === 'UnsupportedFeatureError') {
    tell(`? INCONCLUSIVE  ${message}`);
    return EXIT.inconclusive;
  }
  if (name === 'AmbientAccessError') {
    tell(`! NON-DETERMINISTIC  ${stack ?? message}`);
    return EXIT.nondeterministic;
  }
  tell(`internal error (a bug in splitbrain): ${stack ?? message}`);
  return EXIT.internal;
}
