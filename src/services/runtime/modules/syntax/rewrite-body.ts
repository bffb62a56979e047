import type {
  AnyNode,
  CallExpression,
  Function as FunctionNode,
  Identifier,
  NewExpression,
  Node,
} from 'acorn';

import { blockNames, patternNames, variableNames } from './declared-names.ts';
import type { Edits } from './edits.ts';

/** Names of the injected helpers that replace module syntax in rewritten code. */
export interface HelperNames {
  readonly setter: string;
  readonly globalObject: string;
  readonly importCall: string;
  readonly importMeta: string;
  readonly link: string;
}

type Children = Readonly<Record<string, unknown>>;

const IMPORT_CALL = /(?<![.\w$])import\(/;

/**
 * Rewrites the module syntax in a module's body: references to imported names, `import()` and
 * `import.meta`. It also redirects assignments to globals, and detects top-level `await`.
 */
export class BodyRewriter {
  hasTopLevelAwait = false;
  usesImportMeta = false;
  /** The imports from `node:assert`, for each of which the module must declare a variable. */
  readonly assertions: Set<string> = new Set();
  readonly #edits: Edits;
  readonly #helperNames: HelperNames;
  /** Maps each imported name to the expression that reads it. */
  readonly #imported: ReadonlyMap<string, string>;
  /** The globals that the file can assign as bare identifiers. */
  readonly #globals: ReadonlySet<string>;
  /** Number of enclosing scopes that shadow each imported or global name. */
  readonly #shadowed = new Map<string, number>();
  #functionDepth = 0;
  /**
   * Offset of the current expression statement. A parenthesis inserted there could continue a
   * previous line that has no semicolon.
   */
  #statementStart = -1;

  constructor(
    edits: Edits,
    helperNames: HelperNames,
    imported: ReadonlyMap<string, string>,
    globals: ReadonlySet<string>,
  ) {
    this.#globals = globals;
    this.#edits = edits;
    this.#helperNames = helperNames;
    this.#imported = imported;
  }

  visit(node: AnyNode): void {
    // eslint-disable-next-line @typescript-eslint/switch-exhaustiveness-check -- other node types are ignored
    switch (node.type) {
      case 'Identifier':
        this.#reference(node);
        return;
      case 'AssignmentExpression':
        this.#target(node.left);
        this.#children(node);
        return;
      case 'UnaryExpression':
        if (node.operator === 'delete') this.#target(node.argument);
        this.visit(node.argument);
        return;
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        this.#function(node);
        return;
      case 'ClassDeclaration':
      case 'ClassExpression':
        this.#within(node.id == null ? [] : [node.id.name], () => {
          this.#children(node);
        });
        return;
      case 'BlockStatement':
      case 'StaticBlock':
        this.#within(blockNames(node.body), () => {
          this.#children(node);
        });
        return;
      case 'SwitchStatement':
        this.visit(node.discriminant);
        this.#within(blockNames(node.cases.flatMap(({ consequent }) => consequent)), () => {
          for (const each of node.cases) this.#children(each);
        });
        return;
      case 'ForStatement':
        this.#within(node.init == null ? [] : blockNames([node.init]), () => {
          this.#children(node);
        });
        return;
      case 'ForInStatement':
      case 'ForOfStatement':
        this.#within(blockNames([node.left]), () => {
          this.#children(node);
        });
        if (node.type === 'ForOfStatement' && node.await) this.#noteAwait();
        return;
      case 'CatchClause':
        this.#within(patternNames(node.param ?? null), () => {
          this.#children(node);
        });
        return;
      case 'LabeledStatement':
        this.visit(node.body);
        return;
      case 'BreakStatement':
      case 'ContinueStatement':
        return;
      case 'MemberExpression':
        this.visit(node.object);
        if (node.computed) this.visit(node.property);
        return;
      case 'Property':
        if (node.shorthand && node.value.type === 'Identifier') this.#shorthand(node.value);
        else {
          if (node.computed) this.visit(node.key);
          this.visit(node.value);
        }
        return;
      case 'MethodDefinition':
      case 'PropertyDefinition':
        if (node.computed) this.visit(node.key);
        if (node.value != null) this.visit(node.value);
        return;
      case 'ExpressionStatement':
        this.#statementStart = node.start;
        this.visit(node.expression);
        return;
      case 'CallExpression':
        this.#evaluatedImports(node);
        this.#call(node);
        return;
      case 'NewExpression':
        this.#evaluatedImports(node);
        this.#children(node);
        return;
      case 'TaggedTemplateExpression':
        if (node.tag.type === 'Identifier') this.#callee(node.tag);
        else this.visit(node.tag);
        this.visit(node.quasi);
        return;
      case 'ImportExpression':
        this.#edits.replace(node.start, node.start + 'import'.length, this.#helperNames.importCall);
        this.#children(node);
        return;
      case 'MetaProperty':
        if (node.meta.name !== 'import') return;
        this.usesImportMeta = true;
        this.#edits.replace(node.start, node.end, this.#helperNames.importMeta);
        return;
      case 'AwaitExpression':
        this.#noteAwait();
        this.visit(node.argument);
        return;
      case 'VariableDeclaration':
        if (node.kind === 'await using') this.#noteAwait();
        this.#children(node);
        return;
      default:
        this.#children(node);
    }
  }

  #children(node: AnyNode): void {
    for (const value of Object.values(node as unknown as Children)) {
      if (Array.isArray(value)) {
        for (const item of value) if (isNode(item)) this.visit(item);
      } else if (isNode(value)) this.visit(value);
    }
  }

  /** Visits a scope that declares `names`, which shadow any imports and globals. */
  #within(names: readonly string[], visit: () => void): void {
    const hiding = names.filter((name) => this.#imported.has(name) || this.#globals.has(name));
    for (const name of hiding) this.#shadowed.set(name, (this.#shadowed.get(name) ?? 0) + 1);
    visit();
    for (const name of hiding) this.#shadowed.set(name, this.#shadowed.get(name)! - 1);
  }

  #function(node: FunctionNode): void {
    this.#functionDepth += 1;
    const functionName =
      node.type === 'FunctionExpression' && node.id != null ? [node.id.name] : [];
    this.#within(
      [...functionName, ...node.params.flatMap((pattern) => patternNames(pattern))],
      () => {
        for (const pattern of node.params) this.visit(pattern);
        this.#within(variableNames(node.body), () => {
          this.visit(node.body);
        });
      },
    );
    this.#functionDepth -= 1;
  }

  #findImportAccess({ name }: Identifier): string | undefined {
    return (this.#shadowed.get(name) ?? 0) > 0 ? undefined : this.#imported.get(name);
  }

  #reference(node: Identifier): void {
    const reader = this.#findImportAccess(node);
    if (reader !== undefined) this.#edits.replace(node.start, node.end, reader);
  }

  /** Makes each global in the target of an assignment a property of the process's global object. */
  #target(node: AnyNode | null, key = ''): void {
    if (node?.type === 'Identifier') {
      if (this.#globals.has(node.name) && (this.#shadowed.get(node.name) ?? 0) === 0)
        this.#edits.replace(
          node.start,
          node.end,
          `${key}${this.#helperNames.globalObject}.${node.name}`,
        );
    } else if (node?.type === 'AssignmentPattern') this.#target(node.left, key);
    else if (node?.type === 'ArrayPattern') for (const item of node.elements) this.#target(item);
    else if (node?.type === 'ObjectPattern') for (const item of node.properties) this.#target(item);
    else if (node?.type === 'Property')
      this.#target(node.value, node.shorthand ? `${(node.key as Identifier).name}:` : '');
  }

  #shorthand(node: Identifier): void {
    const reader = this.#findImportAccess(node);
    if (reader !== undefined) this.#edits.insert(node.end, `: ${reader}`);
  }

  #call(node: CallExpression): void {
    const assignment = this.#findAssertAssignment(node);
    if (assignment !== undefined)
      this.#edits.insert(node.start, `${this.#separator(node)}(${assignment},`);
    else if (node.callee.type === 'Identifier') this.#callee(node.callee);
    else this.visit(node.callee);
    for (const argument of node.arguments) this.visit(argument);
    if (assignment !== undefined) this.#edits.insert(node.end, ')');
  }

  /**
   * A failed `assert(x)` or `assert.ok(x)` quotes its source. So the call keeps its text, and a
   * variable with the imported name is assigned just before it.
   */
  #findAssertAssignment({ callee }: CallExpression): string | undefined {
    const root = callee.type === 'MemberExpression' && !callee.computed ? callee.object : callee;
    if (root.type !== 'Identifier' || !this.assertions.has(root.name)) return undefined;
    const reader = this.#findImportAccess(root);
    return reader && `${root.name}=${reader}`;
  }

  /**
   * Packages hide `import()` from compilers in a string, as in `new Function('x', 'return import(x)')`.
   * Such code must use the process's loader too.
   */
  #evaluatedImports(node: CallExpression | NewExpression): void {
    const { callee } = node;
    if (callee.type !== 'Identifier' || (callee.name !== 'Function' && callee.name !== 'eval'))
      return;
    const code = node.arguments.at(-1);
    const isPlain =
      callee.start - node.start === (node.type === 'NewExpression' ? 'new '.length : 0);
    if (code === undefined || !isPlain || !IMPORT_CALL.test(getLiteralText(code))) return;
    const { importCall } = this.#helperNames;
    const redirect = `.replace(${String(IMPORT_CALL)}g,()=>'${importCall}(')`;
    const compile = `((...a)=>Function('${importCall}',...a.slice(0,-1),a.at(-1)${redirect}).bind(void 0,${importCall}))`;
    if (callee.name === 'eval') this.#edits.insert(code.end, redirect);
    else this.#edits.replace(node.start, callee.end, `${this.#separator(node)}${compile}`);
  }

  /** Calls an imported function without `this`, like any plain function. */
  #callee(node: Identifier): void {
    const reader = this.#findImportAccess(node);
    if (reader === undefined) return;
    this.#edits.replace(node.start, node.end, `${this.#separator(node)}(0,${reader})`);
  }

  #noteAwait(): void {
    if (this.#functionDepth === 0) this.hasTopLevelAwait = true;
  }

  #separator(node: Node): string {
    return node.start === this.#statementStart ? '0,' : '';
  }
}

function getLiteralText(node: AnyNode): string {
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.raw).join(' ');
  return node.type === 'Literal' && typeof node.value === 'string' ? node.value : '';
}

export const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' &&
  value !== null &&
  typeof (value as { type?: unknown }).type === 'string';
