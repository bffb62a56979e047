// Finds the variables that a Postman or JetBrains script sets. The script is parsed, and never run.

import { parse, type AnyNode, type CallExpression } from 'acorn';

import type { Path } from '../../../../../util/index.ts';
import type { Pair } from './recording.ts';
import type { Variables } from './variables.ts';

const STORE = String.raw`(?:pm\.(?:environment|globals|collectionVariables|variables)|client\.global|request\.variables)`;
const SETTER = new RegExp(`^(?:${STORE}\\.set|postman\\.set(?:Environment|Global)Variable)$`);
const GETTER = new RegExp(`^${STORE}\\.get$`);
const RESPONSE_BODY = /^(?:pm\.response\.(?:json|text)\(\)|responseBody|response\.body)$/;
const RESPONSE_HEADER =
  /^(?:pm\.response\.headers\.get|postman\.getResponseHeader|response\.headers\.valueOf)$/;
const CONVERSION = /^(?:JSON\.parse|String|Number|parseInt|pm\.variables\.replaceIn)$/;
const EXPECTED_STATUS =
  /(?:have\.status\(|(?:response\.(?:code|status)|responseCode\.code)(?:\)\.to\.(?:be\.)?(?:eql|equal|eq)\(| ?===? ?))(\d{3})\b/;
const MAX_TEXT_LENGTH = 10_000;

/** A position in the response body, or text with variables and markers. */
type Value = Path | string;

export function findExpectedStatus(script: string): number | null {
  const match = EXPECTED_STATUS.exec(script.replaceAll(/^[ \t]*\/\/.*|\bif ?\(.*/gm, ''));
  return match === null ? null : Number(match[1]);
}

/**
 * Lists the variables that a script sets, with their values.
 * @param index The request whose response the script reads.
 */
export function findAssignments(script: string, index: number, variables: Variables): Pair[] {
  if (!script.includes('.set')) return [];
  const reader = new ScriptReader(script, index, variables);
  try {
    reader.visit(
      parse(script, {
        ecmaVersion: 'latest',
        allowReturnOutsideFunction: true,
        allowAwaitOutsideFunction: true,
      }),
    );
  } catch {
    // A script with a syntax error sets nothing in its own tool either.
  }
  return reader.assignments;
}

class ScriptReader {
  readonly assignments: Pair[] = [];
  readonly #locals = new Map<string, Value | undefined>();
  readonly #script: string;
  readonly #index: number;
  readonly #variables: Variables;

  constructor(script: string, index: number, variables: Variables) {
    this.#script = script;
    this.#index = index;
    this.#variables = variables;
  }

  visit(node: AnyNode): void {
    if (node.type === 'VariableDeclarator' && node.init)
      this.#assign(node.id, this.#evaluate(node.init));
    if (node.type === 'AssignmentExpression') this.#assign(node.left, this.#evaluate(node.right));
    if (node.type === 'CallExpression' && SETTER.test(this.#getCode(node.callee))) {
      const [name, value] = node.arguments;
      if (name?.type === 'Literal' && value !== undefined)
        this.assignments.push([String(name.value), this.#toText(value, String(name.value))]);
    }
    for (const child of Object.values(node).flat() as unknown[])
      if (typeof child === 'object' && child !== null && 'type' in child)
        this.visit(child as AnyNode);
  }

  #assign(target: AnyNode, value: Value | undefined): void {
    if (target.type === 'Identifier') this.#locals.set(target.name, value);
    if (target.type !== 'ObjectPattern' || typeof value !== 'object') return;
    for (const property of target.properties)
      if (property.type === 'Property' && property.key.type === 'Identifier')
        this.#assign(property.value, [...value, property.key.name]);
  }

  /** Returns undefined for a value that only running the script would give. */
  #evaluate(node: AnyNode): Value | undefined {
    if (RESPONSE_BODY.test(this.#getCode(node))) return [];
    if (node.type === 'Identifier') return this.#locals.get(node.name);
    if (node.type === 'Literal') return node.value === null ? '' : String(node.value);
    if (node.type === 'ChainExpression') return this.#evaluate(node.expression);
    if (node.type === 'LogicalExpression')
      return this.#evaluate(node.operator === '&&' ? node.right : node.left);
    if (node.type === 'CallExpression') return this.#evaluateCall(node);
    if (node.type === 'BinaryExpression' && node.operator === '+')
      return limitLength(this.#toText(node.left) + this.#toText(node.right));
    if (node.type === 'TemplateLiteral') {
      const values = node.expressions.map((expression) => this.#toText(expression));
      return limitLength(
        node.quasis.map(({ value }, at) => (value.cooked ?? '') + (values[at] ?? '')).join(''),
      );
    }
    if (node.type !== 'MemberExpression') return undefined;
    const { property, computed } = node;
    const parent = this.#evaluate(node.object);
    if (typeof parent !== 'object') return undefined;
    if (property.type === 'Literal')
      return [
        ...parent,
        typeof property.value === 'number' ? property.value : String(property.value),
      ];
    return property.type === 'Identifier' && !computed ? [...parent, property.name] : undefined;
  }

  #evaluateCall({ callee, arguments: [first] }: CallExpression): Value | undefined {
    const name = this.#getCode(callee);
    if (callee.type === 'MemberExpression' && name.endsWith('.toString'))
      return this.#evaluate(callee.object);
    if (first === undefined) return undefined;
    if (CONVERSION.test(name)) return this.#evaluate(first);
    const part = name === 'pm.cookies.get' ? 'cookie' : RESPONSE_HEADER.test(name) && 'header';
    if (part !== false && first.type === 'Literal') {
      const key = part === 'header' ? String(first.value).toLowerCase() : String(first.value);
      return this.#variables.mark({ name: key, source: { index: this.#index, part, path: [key] } });
    }
    const isGetter = GETTER.test(name) && first.type === 'Literal';
    return isGetter ? this.#variables.expand(`{{${String(first.value)}}}`) : undefined;
  }

  #toText(node: AnyNode, name = ''): string {
    const value = this.#evaluate(node);
    if (typeof value === 'string') return value;
    return this.#variables.mark({
      name,
      ...(value && { source: { index: this.#index, path: value } }),
    });
  }

  #getCode({ start, end }: AnyNode): string {
    return end - start > 200 ? '' : this.#script.slice(start, end).replaceAll(/\s/g, '');
  }
}

function limitLength(text: string): string | undefined {
  return text.length > MAX_TEXT_LENGTH ? undefined : text;
}
