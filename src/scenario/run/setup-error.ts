/**
 * Thrown if a service, a job or `setup` fails before the test begins. The run has no verdict, and
 * the command line exits with code 64.
 */
export class SetupError extends Error {
  override readonly name = 'SetupError';
  /** The message without its closing line. @internal */
  declare problem?: string;
  /** The job that failed, and the problem without its place in the file. @internal */
  declare job?: { readonly name: string; readonly problem: string };
}

/** The services started, but the user's `setup` function failed. */
export class SetupHookError extends SetupError {}
