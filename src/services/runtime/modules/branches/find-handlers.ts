import type { AnyNode, CallExpression, Function as FunctionNode, Program } from 'acorn';

import type { HandlerKind } from '../../../../util/index.ts';
import { isNode } from '../syntax/rewrite-body.ts';

interface HandlerSyntax {
  readonly kind: HandlerKind;
  /** The offset that reports point to. */
  readonly offset: number;
}

const ERROR_NAME = /^(?:err|error|[a-z]\w*(?:Err|Error))$/;
/** Flags such as `hasError` describe a state, and are not a callback's error. */
const FLAG_NAME = /^(?:is|has|had|should|on|throw|ignore)[A-Z]/;
const LISTENING_METHODS = ['on', 'once', 'addListener', 'prependListener', 'addEventListener'];

/** Finds the error handlers of a file, by the block, statement or expression that each runs. */
export function findHandlers(program: Program): Map<AnyNode, HandlerSyntax> {
  const nodes = listNodes(program);
  const named = collectNamedFunctions(nodes);
  const byBody = new Map<AnyNode, HandlerSyntax>();
  const add = (kind: HandlerKind, { start }: AnyNode | FunctionNode, body: AnyNode): void => {
    if (!byBody.has(body)) byBody.set(body, { kind, offset: start });
  };
  const addFunction = (kind: HandlerKind, node: AnyNode | undefined): void => {
    const found = node?.type === 'Identifier' ? named.get(node.name) : toFunction(node);
    if (found != null) add(kind, found, found.body);
  };
  for (const node of nodes) {
    if (node.type === 'CatchClause') add('catch block', node, node.body);
    else if (node.type === 'IfStatement') {
      const { test, consequent, alternate } = node;
      const isNegated = test.type === 'UnaryExpression' && test.operator === '!';
      if (testsError(test)) add('error branch', node, consequent);
      else if (isNegated && alternate != null && testsError(test.argument))
        add('error branch', alternate, alternate);
    } else if (node.type === 'CallExpression') {
      const [kind, callback] = findCallback(node) ?? [];
      if (kind !== undefined) addFunction(kind, callback);
    } else if (node.type === 'MethodDefinition' && getName(node.key) === 'catch')
      // An exception filter of NestJS.
      add('error middleware', node, node.value.body);
    else if (isExpressErrorHandler(node)) addFunction('error middleware', node);
  }
  return byBody;
}

function findCallback({
  callee,
  arguments: [first, second],
}: CallExpression): readonly [HandlerKind, AnyNode | undefined] | null {
  if (callee.type !== 'MemberExpression' || callee.computed) return null;
  const method = getName(callee.property);
  if (method === 'catch') return ['rejection handler', first];
  if (method === 'then') return ['rejection handler', second];
  if (method === 'setErrorHandler') return ['error middleware', first];
  const isErrorEvent = first?.type === 'Literal' && first.value === 'error';
  return isErrorEvent && LISTENING_METHODS.includes(method) ? ['error listener', second] : null;
}

/** Matches `err`, `result.error`, `err !== null` and `err && retries < 3`. */
function testsError(test: AnyNode): boolean {
  if (test.type === 'LogicalExpression') return test.operator !== '??' && testsError(test.left);
  if (test.type === 'BinaryExpression') {
    const { operator, left, right } = test;
    const isNullish =
      (right.type === 'Literal' && right.raw === 'null') || getName(right) === 'undefined';
    return operator.startsWith('!=') && isNullish && testsError(left);
  }
  const name = getName(test.type === 'MemberExpression' && !test.computed ? test.property : test);
  return ERROR_NAME.test(name) && !FLAG_NAME.test(name);
}

/** Express recognizes an error handler by its four parameters. */
function isExpressErrorHandler(node: AnyNode): boolean {
  const names = toFunction(node)?.params.map(getName) ?? [];
  return names.length === 4 && /^_?(?:err|error)$/.test(names[0]!) && /^_?next$/.test(names[3]!);
}

/** Maps each name to its function, or to null if the name has several meanings in the file. */
function collectNamedFunctions(nodes: readonly AnyNode[]): Map<string, FunctionNode | null> {
  const named = new Map<string, FunctionNode | null>();
  const declare = (id: AnyNode | null | undefined, value: FunctionNode | null): void => {
    if (id?.type === 'Identifier') named.set(id.name, named.has(id.name) ? null : value);
  };
  for (const node of nodes) {
    if (node.type === 'FunctionDeclaration') declare(node.id, node);
    if (node.type === 'VariableDeclarator') declare(node.id, toFunction(node.init));
    for (const parameter of toFunction(node)?.params ?? []) declare(parameter, null);
  }
  return named;
}

export function toFunction(node: AnyNode | null | undefined): FunctionNode | null {
  return node?.type === 'ArrowFunctionExpression' ||
    node?.type === 'FunctionExpression' ||
    node?.type === 'FunctionDeclaration'
    ? node
    : null;
}

export function getName(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name : '';
}

/** Lists every node of a tree, parents first. */
function listNodes(program: Program): AnyNode[] {
  const nodes: AnyNode[] = [program];
  for (const node of nodes) for (const child of listChildren(node)) nodes.push(child);
  return nodes;
}

export function listChildren(node: AnyNode): AnyNode[] {
  return Object.values(node).flat().filter(isNode);
}
