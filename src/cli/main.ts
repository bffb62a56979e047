import { EXIT } from './io/exit-codes.ts';
import type { Captured } from './io/output.ts';
import { packageVersion } from '../report/package-version.ts';

/** The command line. Sets the exit code; anything heavy is loaded only by the command that needs it. */
export async function main(args: readonly string[]): Promise<void> {
  // Node's own codes for an uncaught exception (1) and a promise that never settles (13) would read as verdicts.
  process.exitCode = EXIT.internal;
  if (args.length === 1 && (args[0] === '--version' || args[0] === '-V')) {
    const { print } = await import('./io/output.ts');
    process.exitCode = await guarded(() => {
      print(packageVersion());
      return EXIT.ok;
    });
    return;
  }
  process.on('uncaughtException', (error) => {
    process.exitCode = EXIT.internal;
    void guarded(() => {
      throw error;
    }).then((code) => process.exit(code));
  });
  process.exitCode = await run(args);
}

/**
 * For tests: one command after the other in the caller's process, with its working folder and environment. Modules and services of
 * people's own would stay loaded for all later commands.
 */
export async function runInProcess(args: readonly string[]): Promise<Captured> {
  const { captured } = await import('./io/output.ts');
  return captured(() => run(args));
}

async function run(args: readonly string[]): Promise<number> {
  // Simulated code reads local times, and every thread has the zone of its process.
  process.env['TZ'] = 'UTC';
  const { runProgram } = await import('./program.ts');
  return runProgram(args);
}

async function guarded(action: () => number): Promise<number> {
  try {
    return action();
  } catch (error) {
    const { exitForError } = await import('./io/exit-for-error.ts');
    return exitForError(error);
  }
}
