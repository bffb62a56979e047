// Overview: Records which branches of the user's own files ran. `find-branches.ts` finds them in the
// syntax tree, `probes.ts` adds a counter to the start of each, and `branch-recorder.ts` holds the
// counters of one simulation. V8's own coverage is not used, because reading it resets the counters
// of the user's coverage tool.

import type { AnyNode, Program } from 'acorn';

import type { BranchKind } from '../../../../util/index.ts';
import { findHandlers, getName, listChildren, toFunction } from './find-handlers.ts';

export interface BranchSyntax {
  readonly kind: BranchKind;
  /** The offset that reports point to. */
  readonly offset: number;
  /** The block, statement, expression or switch case that runs. */
  readonly body: AnyNode;
  /** The innermost branch that contains this one. */
  readonly parent: BranchSyntax | null;
  /** How likely the branch is to handle a fault. It only orders reports. */
  readonly priority: number;
}

type Start = Pick<BranchSyntax, 'kind' | 'offset'>;

/** @guess Words of recovery code, which rank a branch. */
const RECOVERY =
  /recover|repair|restor|retry|retries|reconnect|roll_?back|compensat|corrupt|\btorn|truncat|checksum|crc|conflict|mismatch|stale|expire|timed_?out|duplicate|fail|abort|step_?down|fallback/i;
/** The start of a branch says what it is for. A long one mentions everything. */
const MAX_RANKED_LENGTH = 240;
const ASSERTIONS = new Set(['assert', 'strict', 'ok']);

/** Lists the branches of a file, each before those that it contains. */
export function findBranches(program: Program, code: string): BranchSyntax[] {
  const handlers = findHandlers(program);
  const starts = new Map<AnyNode, Start>();
  const branches: BranchSyntax[] = [];
  const queue: (readonly [AnyNode, BranchSyntax | null])[] = [[program, null]];
  for (const [node, outer] of queue) {
    const start = handlers.get(node) ?? starts.get(node);
    const branch = start && {
      ...start,
      body: node,
      parent: outer,
      priority: rank(start, node, code, handlers.has(node)),
    };
    if (branch !== undefined) branches.push(branch);
    if (isAssertion(node)) continue;
    for (const [body, kind, { start: offset }] of listArms(node))
      starts.set(body, { kind, offset });
    for (const child of listChildren(node)) queue.push([child, branch ?? outer]);
  }
  return branches;
}

function listArms(node: AnyNode): (readonly [body: AnyNode, kind: BranchKind, place: AnyNode])[] {
  if (node.type === 'IfStatement') {
    const { consequent, alternate } = node;
    const hasElse = alternate != null && alternate.type !== 'IfStatement';
    return [
      [consequent, 'if', node],
      ...(hasElse ? [[alternate, 'else', alternate] as const] : []),
    ];
  }
  if (node.type === 'ConditionalExpression' && !isLoweredOperator(node.test))
    return [node.consequent, node.alternate].map((arm) => [arm, 'conditional', arm]);
  if (node.type === 'SwitchStatement')
    return node.cases.filter((one) => one.consequent.length > 0).map((one) => [one, 'case', one]);
  const body = toFunction(node)?.body;
  return body === undefined ? [] : [[body, 'function', node]];
}

/** For older targets, compilers write `a?.b` and `a ?? b` as comparisons with `void 0`. */
function isLoweredOperator(test: AnyNode): boolean {
  const last = test.type === 'LogicalExpression' ? test.right : null;
  const operand = last?.type === 'BinaryExpression' ? last.right : null;
  return operand?.type === 'UnaryExpression' && operand.operator === 'void';
}

/** A failed `assert(x)` quotes its source, which therefore must not contain a probe. */
function isAssertion(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false;
  const { callee } = node;
  return ASSERTIONS.has(getName(callee.type === 'MemberExpression' ? callee.property : callee));
}

function rank({ kind, offset }: Start, body: AnyNode, code: string, isHandler: boolean): number {
  const start = code.slice(offset, Math.min(body.end, offset + MAX_RANKED_LENGTH));
  const recovers = RECOVERY.test(start) ? 3 : 0;
  if (isHandler) return recovers + (kind === 'catch block' || kind === 'error branch' ? 4 : 3);
  if (kind === 'conditional') return recovers;
  // A block holds more untested code than a guard that only returns.
  const actsOrThrows = body.type === 'BlockStatement' || /\bthrow\b/.test(start);
  return recovers + (kind !== 'function' && actsOrThrows ? 2 : 1);
}
