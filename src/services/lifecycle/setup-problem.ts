import { stripVTControlCharacters } from 'node:util';

import { visible } from '../../util/index.ts';
import { listCauses, listUserFrames } from '../../scenario/checks/exceptions.ts';
import type { Place } from './origin.ts';
import { SetupError, SetupHookError } from '../../scenario/run/setup-error.ts';

const MAX_LINE_LENGTH = 300;
const MAX_ERROR_LINES = 12;

/** The reason why a run could not finish its set-up. */
export interface SetupProblem {
  readonly place: Place;
  readonly message: string;
  readonly fix: string;
  /** Whether the user's `setup` function failed, and not a service or a job. */
  readonly isInHook?: boolean;
  /** The name of the job that failed. */
  readonly job?: string;
  /** The uncaught exception that ended the process. */
  readonly error?: Error | undefined;
  /** The last log lines of each node that is involved. */
  readonly logs: readonly (readonly [node: string, lines: readonly string[]])[];
}

/** @param notes What the simulator noticed during the run, which may be the cause. */
export function createSetupError(
  { place, message, fix, error, logs, job, isInHook = false }: SetupProblem,
  seed: string,
  notes: readonly string[],
): SetupError {
  const text = [
    message,
    ...(error === undefined ? [] : formatError(error)),
    ...logs.flatMap(([node, tail]) =>
      tail.length === 0
        ? []
        : [`    last log lines of ${node}:`, ...tail.map((line) => `      ${formatLine(line)}`)],
    ),
    ...notes.map((note) => `    note: ${note}`),
    `    fix: ${fix}`,
  ].join('\n');
  const problem = `${place.file}${place.line > 0 ? `:${place.line}` : ''}: ${text}`;
  const failure = new (isInHook ? SetupHookError : SetupError)(
    `${problem}\nSet-up failed with seed ${visible(seed)}, so nothing was tested.`,
  );
  // A test runner would print enumerable fields below the message.
  return Object.defineProperties(failure, {
    problem: { value: problem },
    job: { value: job === undefined ? undefined : { name: job, problem: text } },
  });
}

function formatError(error: Error): string[] {
  return [
    ...`${error.name}: ${error.message}`.split('\n').slice(0, MAX_ERROR_LINES),
    ...listCauses(error).map((cause) => `Caused by ${cause}`),
    ...listUserFrames(error).map((frame) => `  ${frame}`),
  ].map((line) => `    ${formatLine(line)}`);
}

function formatLine(line: string): string {
  const text = stripVTControlCharacters(line).trimEnd().replaceAll('\t', '  ');
  return visible(text.length > MAX_LINE_LENGTH ? `${text.slice(0, MAX_LINE_LENGTH)}...` : text);
}
