import { isInternalFrame } from '../../util/index.ts';
import type { FailurePlace } from '../run/run-result.ts';
import { findScript, locateStatements } from './statement-name.ts';

/** Enough to get from an assertion through two helpers to their caller. */
const MAX_STATEMENTS = 3;

/**
 * Returns whether an uncaught error is a failed assertion rather than a crash. That is the case for
 * the errors of `node:assert` and `expect`, and for a plain `Error` that the user's client code
 * throws itself, as in `if (stock < 0) throw new Error('oversold')`.
 * @standard V8's stack traces
 */
export function isFailedAssertion(error: Error, isClient: boolean): boolean {
  if (error.name === 'AssertionError' || 'matcherResult' in error) return true;
  if (!isClient || error.name !== 'Error' || 'code' in error) return false;
  const frame = /^\s+at .*/m.exec(error.stack ?? '')?.[0];
  return frame !== undefined && !isInternalFrame(frame) && !/node:|node_modules/.test(frame);
}

/**
 * Identifies an assertion by its stack frames in user code, as in ` at line 5 from line 14`. The
 * callers tell apart the assertions that go through one helper function.
 */
export function describeLines(frames: readonly string[]): string {
  const lines = new Set(frames.flatMap((frame) => /:(\d+):\d+\)?$/.exec(frame)?.[1] ?? []));
  return lines.size === 0 ? '' : ` at line ${[...lines].join(' from line ')}`;
}

/** Like {@link describeLines}, for the place of a failure, which must survive an edit. */
export function locateAssertion(frames: readonly string[], entry?: string): FailurePlace {
  // A built-in function has no position, and its caller may be the simulator.
  const located = frames.filter((frame) => /:\d+\)?$/.test(frame));
  return locateStatements(
    [...new Set(located)].slice(0, MAX_STATEMENTS),
    entry ?? findScript(located.at(-1) ?? ''),
  );
}

/** Matches the end of a signature that identifies an assertion. @own Signatures */
export const ASSERTION_SITE = / at (?:line \d+(?: from line \d+)*|message \d+)$/;
