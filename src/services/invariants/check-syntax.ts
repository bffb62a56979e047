// Finds mistakes in the source of a check. Assertions cannot be counted while it runs, because
// they come from any library. Code that is not understood is assumed to be correct.
// @standard ECMAScript and ESTree, with the functions of assertion libraries and of our own API

import {
  type AnyNode,
  type CallExpression,
  type Function as FunctionNode,
  parseExpressionAt,
} from 'acorn';

import { isNode } from '../runtime/index.ts';
import type { InvariantCheck } from '../spec/invariant-options.ts';

export interface CheckSyntax {
  /** An array method whose async callback nothing waits for, such as `every`. */
  readonly unawaitedMethod: string | null;
  /** False if it neither asserts, throws nor returns a value. */
  readonly canFail: boolean;
  /** The number of loops that are not inside another one. */
  readonly outerLoops: number;
  /** Whether its loops fail for any item, as in `for (const row of oversold) assert.fail()`. */
  readonly loopsOverViolations: boolean;
  /** Whether it has a loop that needs no iterator, which a list cannot observe. */
  readonly hasIndexedLoop: boolean;
  /** Whether it calls `assert` or `expect`, and returns no `true` or `false`. */
  readonly onlyAsserts: boolean;
  /** Whether it needs the content of a response for more than a failure message. */
  readonly readsContent: boolean;
  /** Whether it has a race that includes each of its waits. The losers stay pending on purpose. */
  readonly hasRace: boolean;
  /** A pattern for each message that it can return, in source order. */
  readonly messages: readonly RegExp[];
}

/** A node and its ancestors up to the check's function, innermost first. */
type Path = readonly [AnyNode, ...AnyNode[]];

/** The array methods that take any promise for `true`. */
export const PREDICATE_METHODS: readonly string[] = ['every', 'some', 'filter', 'find', 'findLast'];
/** The fields of a response beyond its outcome. */
export const CONTENT_FIELDS: readonly string[] = ['body', 'headers', 'request', 'params', 'query'];

const LOOP_METHODS = ['every', 'forEach'];
/** They cannot report a violation, unless a callback does. */
const PASSIVE_CALLS =
  /^(?:every|some|filter|find|map|forEach|all|includes|has|push|add|set|log|info|warn|error|debug|table|sql|redis|mongodb|messages|wait)$/;
/** The comparisons of ECMAScript, Node.js and Lodash, which only return their result. */
const COMPARISONS =
  /^(?:isDeepStrictEqual|isEqual|isMatch|test|startsWith|endsWith|localeCompare|timingSafeEqual|Boolean)$/;
/** Assertion libraries reuse the names of their functions, such as `is` and `isArray`. */
const PASSIVE_GLOBALS = ['Object', 'Array', 'Number', 'Math', 'Buffer'];
const UNKNOWN: CheckSyntax = {
  unawaitedMethod: null,
  canFail: true,
  outerLoops: 0,
  loopsOverViolations: false,
  hasIndexedLoop: false,
  onlyAsserts: false,
  readsContent: false,
  hasRace: false,
  messages: [],
};

const known = new WeakMap<InvariantCheck, CheckSyntax>();

export function analyzeCheck(run: InvariantCheck): CheckSyntax {
  if (!known.has(run)) {
    const root = parseFunction(String(run));
    known.set(run, root === null ? UNKNOWN : analyze(listPaths([root])));
  }
  return known.get(run)!;
}

/** Returns null for a bound or native function. */
export function parseFunction(source: string): (AnyNode & FunctionNode) | null {
  // The source of a method is valid only in an object.
  for (const text of [`({ check: ${source}\n})`, `({ ${source}\n})`])
    try {
      const object = parseExpressionAt(text, 0, { ecmaVersion: 'latest' });
      const [property] = object.type === 'ObjectExpression' ? object.properties : [];
      if (property?.type === 'Property' && isFunction(property.value)) return property.value;
    } catch {
      continue;
    }
  return null;
}

function listPaths(path: Path): Path[] {
  const children = Object.values(path[0]).flat().filter(isNode);
  return [path, ...children.flatMap((child) => listPaths([child, ...path]))];
}

function analyze(paths: readonly Path[]): CheckSyntax {
  const nodes = paths.map(([node]) => node);
  const loops = paths.filter(([node]) => isLoop(node));
  const innermostLoops = loops
    .map(([loop]) => loop)
    .filter((loop) => !loops.some(([, ...ancestors]) => ancestors.includes(loop)));
  const unawaited = nodes.find(dropsPromises);
  return {
    unawaitedMethod: unawaited === undefined ? null : getCalledName(unawaited),
    canFail: paths.some(canFail),
    outerLoops: loops.filter(([, ...ancestors]) => !ancestors.some(isLoop)).length,
    loopsOverViolations: loops.length > 0 && innermostLoops.every(reportsEveryItem),
    hasIndexedLoop: nodes.some(({ type }) => type === 'ForStatement'),
    onlyAsserts:
      paths.some(isAssertion) &&
      paths.some(canFail) &&
      !paths.some(
        (path) =>
          isReturned(path) && path[1]?.type === 'ReturnStatement' && path[0].type === 'Literal',
      ),
    readsContent: readsContent(paths),
    hasRace:
      nodes.some(isRace) &&
      paths.every((path) => getCalledName(path[0]) !== 'wait' || path.some(isRace)),
    messages: paths.filter(isReturned).flatMap(([node]) => toMessagePattern(node) ?? []),
  };
}

export function isFunction(node: AnyNode | undefined): node is AnyNode & FunctionNode {
  return node?.type.includes('Function') === true;
}

/** Returns `every` for `rows.every(...)`, and an empty string if the node is no named call. */
function getCalledName(node: AnyNode | undefined): string {
  if (node?.type !== 'CallExpression') return '';
  // Test runners compile the call of an import to `(0, module.name)(...)`.
  const callee =
    node.callee.type === 'SequenceExpression' ? node.callee.expressions.at(-1)! : node.callee;
  return getName(callee.type === 'MemberExpression' ? callee.property : callee);
}

function getName(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name : '';
}

function getFirstArgument(node: AnyNode): AnyNode | undefined {
  return node.type === 'CallExpression' ? node.arguments[0] : undefined;
}

function isLoop(node: AnyNode): boolean {
  return node.type === 'ForOfStatement' || LOOP_METHODS.includes(getCalledName(node));
}

function isRace(node: AnyNode): boolean {
  return ['race', 'any'].includes(getCalledName(node));
}

/** Whether the node uses an assertion library. A variable that only has such a name does not. */
function isAssertion([node, parent]: Path): boolean {
  const isCalled = parent?.type === 'CallExpression' && parent.callee === node;
  const isUsed = isCalled || parent?.type === 'MemberExpression';
  return isUsed && ['assert', 'expect', 'should'].includes(getName(node));
}

function dropsPromises(node: AnyNode): boolean {
  const callback = getFirstArgument(node);
  if (!isFunction(callback) || !callback.async) return false;
  const name = getCalledName(node);
  if (name !== 'forEach') return PREDICATE_METHODS.includes(name);
  return listPaths([callback]).some(([{ type }]) => type === 'AwaitExpression');
}

function canFail(path: Path): boolean {
  const [node] = path;
  if (node.type === 'ThrowStatement') return true;
  const name = getCalledName(node);
  if (isReturned(path) && name !== 'forEach') return true;
  if (node.type === 'Identifier') return isAssertion(path) && node.name !== 'expect';
  // Chai asserts in getters: `expect(ok).to.be.true`.
  if (node.type === 'MemberExpression') return isDiscarded(path);
  if (node.type !== 'CallExpression') return false;
  if (name === 'forEach' || name === 'map') return !isFunction(node.arguments[0]);
  // `expect(value)` does nothing without a matcher.
  return isDiscarded(path) && name !== 'expect' && !PASSIVE_CALLS.test(name) && !isComparison(node);
}

function isComparison(call: CallExpression): boolean {
  const owner = call.callee.type === 'MemberExpression' ? getName(call.callee.object) : '';
  return COMPARISONS.test(getCalledName(call)) || PASSIVE_GLOBALS.includes(owner);
}

/** Returns the path of the outermost expression that may have the value of this one. */
function followValue(path: Path): Path {
  const [node, parent] = path;
  const isPassedOn =
    /^(?:Await|Chain|Sequence|Array)Expression$/.test(parent?.type ?? '') ||
    (parent?.type === 'UnaryExpression' && parent.operator === 'void') ||
    (parent?.type === 'LogicalExpression' && parent.right === node) ||
    (parent?.type === 'ConditionalExpression' && parent.test !== node) ||
    getCalledName(parent) === 'all';
  return isPassedOn ? followValue(path.slice(1) as unknown as Path) : path;
}

/** Returns the function that returns this expression, and the ancestors of that function. */
function findReturner(path: Path): readonly AnyNode[] {
  const [node, parent] = followValue(path);
  const isBody =
    parent?.type === 'ArrowFunctionExpression' && parent.expression && parent.body === node;
  if (!isBody && parent?.type !== 'ReturnStatement') return [];
  return path.slice(path.findIndex((one, at) => at > 0 && isFunction(one)));
}

/** Whether the check itself returns this expression. */
function isReturned(path: Path): boolean {
  return findReturner(path).length === 1;
}

/** Whether the expression may be evaluated only for its effect. */
function isDiscarded(path: Path): boolean {
  const [returner, call] = findReturner(path);
  if (returner !== undefined) return !PREDICATE_METHODS.includes(getCalledName(call));
  return followValue(path)[1]?.type === 'ExpressionStatement';
}

/** Lists the statements and expressions that a loop executes for every item. */
function listLoopSteps(loop: AnyNode): AnyNode[] {
  const owner = loop.type === 'ForOfStatement' ? loop : getFirstArgument(loop);
  if (getCalledName(loop) === 'every' || (owner?.type !== 'ForOfStatement' && !isFunction(owner)))
    return [];
  const steps = owner.body.type === 'BlockStatement' ? owner.body.body : [owner.body];
  return steps.map((step) => (step.type === 'ExpressionStatement' ? step.expression : step));
}

/** A loop with a condition or another assertion accepts some items, so they are not violations. */
function reportsEveryItem(loop: AnyNode): boolean {
  const steps = listLoopSteps(loop);
  const isPassive = (step: AnyNode): boolean =>
    step.type === 'VariableDeclaration' || PASSIVE_CALLS.test(getCalledName(step));
  return (
    steps.some(reportsViolation) && steps.every((step) => reportsViolation(step) || isPassive(step))
  );
}

function reportsViolation(node: AnyNode): boolean {
  if (node.type === 'ReturnStatement') return /Literal$/.test(node.argument?.type ?? '');
  return node.type === 'ThrowStatement' || /^(?:fail|unreachable|push)$/.test(getCalledName(node));
}

function readsContent(paths: readonly Path[]): boolean {
  // `{ body: order }` gives the content another name.
  const aliases = paths.flatMap(([node]) =>
    node.type === 'Property' && CONTENT_FIELDS.includes(getName(node.key))
      ? getName(node.value) || []
      : [],
  );
  const isOnlyForMessage = (node: AnyNode): boolean =>
    node.type === 'ObjectPattern' || node.type === 'TemplateLiteral' || reportsViolation(node);
  return paths.some(
    (path) =>
      [...CONTENT_FIELDS, ...aliases].includes(getName(path[0])) && !path.some(isOnlyForMessage),
  );
}

function toMessagePattern(node: AnyNode): RegExp | null {
  const parts = listTextParts(node);
  if (parts.every((part) => part === '')) return null;
  const escaped = parts.map((text) => RegExp.escape(text));
  return new RegExp(`^${escaped.join('.*')}$`, 's');
}

/** Lists the constant parts of a string, between which any text may stand. */
function listTextParts(node: AnyNode): string[] {
  if (node.type === 'Literal' && typeof node.value === 'string') return [node.value];
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked ?? '');
  if (node.type !== 'BinaryExpression' || node.operator !== '+') return [''];
  return [...listTextParts(node.left), ...listTextParts(node.right)];
}
