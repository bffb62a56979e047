// Ways through an ESTree.

/** The nodes right below this one. */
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

/** The node and all below it; not what is below those that `enters` refuses. */
export function nodesIn(node, enters = () => true, found = []) {
  found.push(node);
  if (enters(node)) for (const child of childrenOf(node)) nodesIn(child, enters, found);
  return found;
}

/** `code` from `start` to `end`, with the text of each edit in place of its range. Edits do not overlap. */
export function edited(code, edits, { start, end } = { start: 0, end: code.length }) {
  let text = '';
  let at = start;
  for (const edit of edits.toSorted((one, other) => one.start - other.start)) {
    text += code.slice(at, edit.start) + edit.text;
    at = edit.end;
  }
  return text + code.slice(at, end);
}
