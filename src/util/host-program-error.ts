/** A real program that a run needs, such as a database, has failed. That is no verdict on the run. */
export class HostProgramError extends Error {
  override readonly name = 'HostProgramError';
}
