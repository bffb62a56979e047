// Names the branches of a source file, so that a name survives edits elsewhere in the file.
import { parseAst } from 'rolldown/parseAst';

import { abbreviate } from './sources.mjs';

const NAMED = ['MethodDefinition', 'PropertyDefinition', 'FunctionDeclaration'];

/** Returns `{ file, line, key, getCount }` for each function and each arm in Istanbul's maps. */
export function listBranches({ file, content }, { branchMap, fnMap }) {
  const lineStarts = [0, ...Array.from(content.matchAll(/\n/g), ({ index }) => index + 1)];
  const toOffset = ({ line, column }) => lineStarts[line - 1] + column;
  const toSpan = ({ start, end }) => ({ start: toOffset(start), end: toOffset(end) });
  const nodes = [...listNodes(parseAst(content, { lang: 'ts' }))];
  const quote = ({ start, end }) => abbreviate(content.slice(start, end));
  const findNode = (type, { start }) =>
    nodes.find((node) => node.type === type && node.start === start);
  const describe = (location, text, scope, getCount) => {
    const { start } = toSpan(location);
    const owner = nodes.findLast((node) => NAMED.includes(node.type) && contains(node, start));
    const name = owner === undefined ? 'module' : (owner.key ?? owner.id).name;
    const key = `${name}: ${text(owner)}`;
    return { file, line: location.start.line, start, key, scope: scope(owner), getCount };
  };
  const describeFunction = ([id, { loc }]) => {
    const body = toSpan(loc);
    const isOwner = (owner) => (owner?.value ?? owner)?.body?.start === body.start;
    const text = (owner) => (isOwner(owner) ? 'never called' : `never calls ${quote(body)}`);
    return describe(
      loc,
      text,
      () => body,
      ({ f }) => f[id],
    );
  };
  const describeArm = (id, { type, loc, locations }, arm) => {
    const getCount = ({ b }) => b[id][arm];
    if (type !== 'if') {
      const span = toSpan(locations[arm]);
      const label = findNode('SwitchCase', span);
      const text = label ? `case ${label.test ? quote(label.test) : 'default'}` : quote(span);
      return describe(
        locations[arm],
        () => `never evaluates ${text}`,
        () => span,
        getCount,
      );
    }
    const { test, consequent, alternate, end } = findNode('IfStatement', toSpan(loc));
    // Without `else`, the code after the statement may depend on a false condition.
    const scope = (owner) =>
      arm === 0 ? consequent : (alternate ?? { start: end, end: owner?.end });
    return describe(loc, () => `never ${arm === 0} ${quote(test)}`, scope, getCount);
  };
  const branches = [
    ...Object.entries(fnMap).map((entry) => {
      const branch = describeFunction(entry);
      return { ...branch, siblings: [branch] };
    }),
    ...Object.entries(branchMap).flatMap(([id, branch]) => {
      const siblings = branch.locations.map((_, arm) => describeArm(id, branch, arm));
      return siblings.map((sibling) => Object.assign(sibling, { siblings }));
    }),
  ].sort((a, b) => a.start - b.start);
  const uses = new Map();
  for (const branch of branches) {
    const use = (uses.get(branch.key) ?? 0) + 1;
    uses.set(branch.key, use);
    if (use > 1) branch.key += ` (${use})`;
  }
  // The bundle turns these checks off.
  return branches.filter(({ key }) => !/never (true|false) CHECK_INVARIANTS/.test(key));
}

/** Leaves out the code that lies inside another untaken branch, whose reason covers it. */
export function selectUntaken(untaken) {
  const counts = new Set(untaken.map(({ getCount }) => getCount));
  const isUnreached = ({ siblings }) => siblings.every(({ getCount }) => counts.has(getCount));
  const isInside = (branch, other) =>
    other.file === branch.file &&
    other.start < branch.start &&
    !branch.siblings.includes(other) &&
    contains(other.scope, branch.start);
  return untaken.filter(
    (branch) => !(isUnreached(branch) && untaken.some((other) => isInside(branch, other))),
  );
}

function contains({ start, end }, offset) {
  return start <= offset && offset < end;
}

/** Yields each node before its children. */
function* listNodes(value) {
  if (typeof value !== 'object' || value === null) return;
  if (typeof value.type === 'string') yield value;
  for (const child of Object.values(value)) yield* listNodes(child);
}
