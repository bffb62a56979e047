/** Maximum number of completed file changes in a description. */
const MAX_LISTED = 8;

/** The past tense of each operation that `DiskArray.changes()` reports. */
const VERBS: Readonly<Record<string, string>> = {
  append: 'appended to',
  copy: 'copied',
  create: 'created',
  empty: 'truncated',
  link: 'linked',
  mkdir: 'created the directory',
  put: 'wrote',
  remove: 'deleted',
  rename: 'renamed',
  rmdir: 'removed the directory',
  symlink: 'created the symlink',
  sync: 'fsynced',
  truncate: 'truncated',
  unlink: 'deleted',
  write: 'wrote to',
};

/**
 * Describes the point at which a process was stopped, given the file changes that it completed and
 * the one that it was about to make: `after it truncated a.json, before it wrote the contents`.
 */
export function describeInterruption(completed: readonly string[], next: string): string {
  const done = completed.slice(-MAX_LISTED).map(describeChange);
  const last = done.pop();
  if (last === undefined) return `before it ${describeChange(next)}`;
  const list = done.length === 0 ? last : `${done.join(', ')} and ${last}`;
  const emptyFile = /^(?:create|empty) (.*)/.exec(completed.at(-1)!)?.[1];
  const fillsFile = emptyFile !== undefined && next === `write ${emptyFile}`;
  return `after it ${list}, before it ${fillsFile ? 'wrote the contents' : describeChange(next)}`;
}

/** Turns `rename data/a -> data/b` into `renamed a to b`. */
function describeChange(change: string): string {
  const [operation = '', ...rest] = change.replace(/[^\s/]*\//g, '').split(' ');
  const files = rest.join(' ').replace(' -> ', ' to ');
  if (operation === 'cut') return files.replace(/^(to \d+ bytes) (.*)/, 'truncated $2 $1');
  if (operation === 'sync' && files === '') return 'called fsync';
  return `${VERBS[operation] ?? `called ${operation} on`} ${files}`;
}
