import { EXIT } from './io/exit-codes.ts';
import type { Captured } from './io/output.ts';
import { packageVersion } from '../report/index.ts';

/** The entry point of the command line. It sets the exit code and imports other modules lazily. */
export async function main(args: readonly string[]): Promise<void> {
  // Node's default code for an uncaught exception (1) or an unsettled promise (13) could be
  // mistaken for a test result.
  process.exitCode = EXIT.internal;
  if (args.length === 1 && (args[0] === '--version' || args[0] === '-V')) {
    const { print } = await import('./io/output.ts');
    process.exitCode = await runGuarded(() => {
      print(packageVersion());
      return EXIT.ok;
    });
    return;
  }
  process.on('uncaughtException', (error) => {
    process.exitCode = EXIT.internal;
    void runGuarded(() => {
      throw error;
    }).then((code) => process.exit(code));
  });
  const { redirectUserOutput } = await import('./io/user-output.ts');
  redirectUserOutput();
  // After a change of V8's flags, Node.js compiles its own modules without their code cache.
  await import('./program.ts');
  // Objects that outlive one young collection make V8 allocate their successors in the old
  // generation, where each keeps its finished run alive. That costs a campaign a fifth of its time.
  process.getBuiltinModule('node:v8').setFlagsFromString('--no-allocation-site-pretenuring');
  process.exitCode = await run(args);
}

/**
 * Runs a command in this process, for tests. Calls must not overlap, and any user module that a
 * command loads stays loaded until {@link unloadUserCode}.
 */
export async function runInProcess(args: readonly string[]): Promise<Captured> {
  const { captureOutput: captureOutput } = await import('./io/output.ts');
  return captureOutput(() => run(args));
}

/** Checks the arguments of a command without running it, for tests. */
export async function checkInProcess(args: readonly string[]): Promise<Captured> {
  const { captureOutput } = await import('./io/output.ts');
  const { runProgram } = await import('./program.ts');
  return captureOutput(() => runProgram(args, true));
}

/** Makes later commands, and their workers, forget the user modules that earlier ones loaded. */
export async function unloadUserCode(): Promise<void> {
  (await import('../search/pool/loaded-modules.ts')).forgetUserModules();
  (await import('../scenario/model/registry.ts')).removeUserProtocols();
  (await import('../util/secrets/mask-secrets.ts')).forgetSecrets();
}

async function run(args: readonly string[]): Promise<number> {
  // Simulated code can read local time. Worker threads inherit the time zone from the process.
  process.env['TZ'] = 'UTC';
  const { runProgram } = await import('./program.ts');
  return runProgram(args);
}

async function runGuarded(action: () => number): Promise<number> {
  try {
    return action();
  } catch (error) {
    const { exitForError } = await import('./io/exit-for-error.ts');
    return exitForError(error);
  }
}
