export function parentOf(path: string): string {
  const end = path.lastIndexOf('/');
  return end <= 0 ? '/' : path.slice(0, end);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The digits that a sequential node gets: ten, of a signed 32-bit counter; Java's `%010d`. */
export function sequenceSuffix(counter: number): string {
  return counter < 0 ? `-${String(-counter).padStart(9, '0')}` : String(counter).padStart(10, '0');
}

/**
 * The name of a grant: its node's path and the transaction that made it. The path alone may come again, in a folder that was
 * deleted and made anew.
 */
export function grantIdOf(path: string, czxid: number): string {
  return `${path}@${czxid}`;
}

/** What {@link grantIdOf} put together. */
export function nodeOf(grantId: string): { readonly path: string; readonly czxid: number } {
  const at = grantId.lastIndexOf('@');
  return { path: grantId.slice(0, at), czxid: Number(grantId.slice(at + 1)) };
}
