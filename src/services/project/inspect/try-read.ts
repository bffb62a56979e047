import { ScenarioError } from '../../../util/index.ts';
import { ProjectError, readText } from '../files/index.ts';

/**
 * Reads a file that `init` found by itself. The project may not use it, so a problem in the file
 * becomes a note in `notes`, and the result is null.
 */
export function tryRead<T>(notes: string[], file: string, read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ProjectError || error instanceof ScenarioError)) throw error;
    const reason =
      error instanceof ProjectError
        ? `${error.problem}. ${error.fix}`
        : error.message.replaceAll(/\s*\n\s*/g, '; ');
    const note = `${file}, which init found but cannot read: ${reason}`;
    if (!notes.includes(note)) notes.push(note);
    return null;
  }
}

/** Reads a file that only informs a guess. Whatever needs the file reports its problem. */
export function readOrEmpty(path: string): string {
  return tryRead([], path, () => readText(path)) ?? '';
}
