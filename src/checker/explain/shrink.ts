/**
 * Delta debugging: removes ever smaller chunks of `start` while the rest still fails, until the set
 * is 1-minimal. If `shouldContinue` returns false, it stops early with a set that may not be
 * minimal.
 */
export function shrink(
  start: readonly number[],
  fails: (required: ReadonlySet<number>) => boolean,
  shouldContinue: () => boolean,
): number[] {
  let core = [...start].sort((a, b) => a - b);
  for (let piece = Math.ceil(core.length / 2); shouldContinue(); piece = Math.ceil(piece / 2)) {
    for (let at = 0; at < core.length && core.length > 1 && shouldContinue();) {
      const without = [...core.slice(0, at), ...core.slice(at + piece)];
      if (without.length > 0 && fails(new Set(without))) core = without;
      else at += piece;
    }
    if (piece <= 1) break;
  }
  // One removal can make an earlier operation removable, so repeat until nothing changes.
  for (let before = core.length + 1; before !== core.length && shouldContinue();) {
    before = core.length;
    for (const i of [...core]) {
      const without = new Set(core.filter((other) => other !== i));
      if (without.size > 0 && shouldContinue() && fails(without)) core = [...without];
    }
  }
  return core;
}
