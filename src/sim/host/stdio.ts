/** Whether this is the host's standard output or standard error, which may be a socket. */
export function isStdio(stream: unknown): boolean {
  return (stream as { readonly _isStdio?: boolean } | null | undefined)?._isStdio === true;
}
