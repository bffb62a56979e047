/** What a server needs is not on this machine; the message names the command that installs it. */
export class NotInstalledError extends Error {
  override readonly name = 'NotInstalledError';
}
