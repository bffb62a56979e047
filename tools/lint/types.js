// oxlint gives its plugins no types, so they ask the compiler.
import { getTouchingPropertyName } from 'typescript-native/ast';
import { API } from 'typescript-native/sync';

let api;
const projects = [];

function findProject(file) {
  const known = projects.find(({ program }) => program.getSourceFile(file) !== undefined);
  if (known !== undefined) return known;
  api ??= new API();
  projects.push(api.createSnapshot({ openFiles: [file] }).getDefaultProjectForFile(file));
  return projects.at(-1);
}

/** Returns the type of an expression, without `null` and `undefined`. A type parameter gives its constraint. */
export function getType({ filename }, { range: [start, end] }) {
  const { program, checker } = findProject(filename);
  let node = getTouchingPropertyName(program.getSourceFile(filename), start);
  while (node.end < end) node = node.parent;
  const type = checker.getTypeAtLocation(node);
  return (checker.getBaseConstraintOfType(type) ?? type).getNonNullableType();
}
