// Compares the untaken branches with their reasons. README.md explains the kinds.
const KINDS = ['unused', 'guard', 'open'];

/** `reasons` maps a file below `src` to a list of `{ [kind]: reason, branches }`. */
export function compareReasons(untaken, reasons) {
  const rows = Object.entries(reasons).flatMap(([path, groups]) =>
    groups.flatMap((group) => {
      const kind = KINDS.find((name) => typeof group[name] === 'string' && group[name] !== '');
      if (kind === undefined)
        throw new Error(`a reason for ${path} needs one of these keys: ${KINDS.join(', ')}`);
      return group.branches.map((key) => ({ file: `src/${path}`, key, kind }));
    }),
  );
  const find = (list, { file, key }) => list.find((one) => one.file === file && one.key === key);
  const count = (kind) => untaken.filter((branch) => find(rows, branch)?.kind === kind).length;
  return {
    unexplained: untaken.filter((branch) => !find(rows, branch)),
    stale: rows.filter((row) => !find(untaken, row)),
    counts: Object.fromEntries(KINDS.map((kind) => [kind, count(kind)])),
  };
}
