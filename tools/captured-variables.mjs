// Opens the variables in which closures of a protocol keep state, so that `explore` can set them back like the fields of objects.
import { isFunction, namesOf, nodesIn, ownNodes, variablesIn } from './syntax-tree.mjs';

/** Methods that are done with their callback when they return. */
const AT_ONCE = /^(?:map|flatMap|filter|some|every|find\w*|forEach|reduce|sort|toSorted|from)$/;
const MAKES_OBJECT = /^(?:Object|Array|New)Expression$/;

/** An expression that makes `LocalVariables` (src/sim/engine/local-variables.ts) of these; only `assigned` are written back. */
export function localVariables(assigned, constant = []) {
  const write = assigned.map((name, index) => `${name}=$from[$i+${index}]`).join(';');
  return `new $LocalVariables(()=>[${[...assigned, ...constant].join()}],($from,$i)=>{${write}})`;
}

/** Edits that hand each such variable over where it is declared; no line moves. */
export function capturedVariableEdits(tree) {
  return nodesIn(tree).flatMap((node) => {
    if (node.type === 'NewExpression') return strongEdits(node.callee);
    return isFunction(node) && node.body?.type === 'BlockStatement' ? editsOf(node) : [];
  });
}

/** Nobody can list what a weak collection holds; in a story of a few steps a strong one does as well. */
function strongEdits({ name, start, end }) {
  if (name !== 'WeakMap' && name !== 'WeakSet') return [];
  const strong = name.replace('Weak', '');
  return [{ start, end, text: `($LocalVariables.captured===null?${name}:${strong})` }];
}

function editsOf({ body, params }) {
  const nodes = ownNodes(body);
  const closures = lastingClosures(nodes);
  if (closures.length === 0) return [];
  const used = new Set(closures.flatMap(variablesIn).map(({ name }) => name));
  const changed = new Set(closures.flatMap((closure) => nodesIn(closure)).map(changedBy));
  const declarations = nodes
    .filter(({ type }) => type === 'BlockStatement')
    .flatMap((block) => block.body.filter(({ type }) => type === 'VariableDeclaration'));
  const ofDeclarations = declarations.flatMap(({ kind, declarations: declared, end }) => {
    const names = declared.flatMap(({ id, init }) => {
      const isState = kind === 'let' || MAKES_OBJECT.test(init?.type);
      return namesOf(id).filter((name) => (isState ? used : changed).has(name));
    });
    return kind === 'let' ? handOver(end, names, []) : handOver(end, [], names);
  });
  const parameters = params.flatMap(namesOf).filter((name) => changed.has(name));
  return [...handOver(body.start + 1, parameters, []), ...ofDeclarations];
}

function handOver(at, assigned, constant) {
  if (assigned.length + constant.length === 0) return [];
  const text = `$LocalVariables.captured?.push(${localVariables(assigned, constant)});`;
  return [{ start: at, end: at, text }];
}

/** Those that may be called after the function has returned. */
function lastingClosures(nodes) {
  const brief = new Set(
    nodes
      .filter(
        ({ type, callee }) => type === 'CallExpression' && AT_ONCE.test(callee.property?.name),
      )
      .flatMap((call) => call.arguments),
  );
  return nodes
    .filter(isFunction)
    .flatMap((closure) =>
      brief.has(closure) ? lastingClosures(ownNodes(closure.body)) : [closure],
    );
}

/** The variable that the node assigns to, or to a field of; else undefined. */
function changedBy({ type, left, argument }) {
  let target = { AssignmentExpression: left, UpdateExpression: argument }[type];
  while (target !== undefined && target.type !== 'Identifier')
    target = target.object ?? target.expression;
  return target?.name;
}
