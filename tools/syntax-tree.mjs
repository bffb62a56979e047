// Helpers that traverse and edit an ESTree syntax tree.

/** Returns the direct children of a node. */
function childrenOf(node) {
  const children = [];
  for (const name in node) {
    const value = node[name];
    if (typeof value !== 'object' || value === null) continue;
    if (typeof value.type === 'string') children.push(value);
    else if (Array.isArray(value)) for (const item of value) if (item !== null) children.push(item);
  }
  return children;
}

/** Returns the node and its descendants, skipping the children of nodes that `enters` rejects. */
export function nodesIn(node, enters = () => true, found = []) {
  found.push(node);
  if (enters(node)) for (const child of childrenOf(node)) nodesIn(child, enters, found);
  return found;
}

/** Returns `code` from `start` to `end` with the edits applied. Edits must not overlap. */
export function edited(code, edits, { start, end } = { start: 0, end: code.length }) {
  let text = '';
  let at = start;
  for (const edit of edits.toSorted((one, other) => one.start - other.start)) {
    text += code.slice(at, edit.start) + edit.text;
    at = edit.end;
  }
  return text + code.slice(at, end);
}
