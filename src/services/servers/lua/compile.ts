// Fengari and wasmoon are not used because they implement Lua 5.3 and 5.4, and Redis scripts depend
// on the number semantics of Lua 5.1.
import type { Compiled } from './operators.ts';
import { parse, type Syntax } from './syntax.ts';

type Names = ReadonlyMap<string, string>;

const BINARY: Readonly<Record<string, string>> = {
  '+': 'add',
  '-': 'subtract',
  '*': 'multiply',
  '/': 'divide',
  '%': 'modulo',
  '^': 'power',
  '..': 'concat',
  '<': 'less',
  '<=': 'lessOrEqual',
  '>': 'greater',
  '>=': 'greaterOrEqual',
  '==': 'equals',
};
const UNARY: Readonly<Record<string, string>> = { not: 'not', '-': 'negate', '#': 'lengthOf' };

/**
 * Compiles Lua 5.1 to JavaScript. Each function returns an array of results. In the generated code,
 * `$` holds the operators and `G` holds the globals.
 */
export function compile(text: string): Compiled {
  const source = new Compiler(text).chunk(parse(text));
  // eslint-disable-next-line @typescript-eslint/no-implied-eval -- the code is generated from a syntax tree
  return new Function('$', 'G', source) as Compiled;
}

/** Maps the local names that a block has declared so far to their JavaScript names. */
class Scope {
  #names: Names;
  constructor(names: Names = new Map()) {
    this.#names = names;
  }

  find(name: string): string | undefined {
    return this.#names.get(name);
  }

  add(name: string, generated: string): void {
    this.#names = new Map(this.#names).set(name, generated);
  }

  inner(): Scope {
    return new Scope(this.#names);
  }
}

class Compiler {
  readonly #text: string;
  #count = 0;

  constructor(text: string) {
    this.#text = text;
  }

  chunk(body: readonly Syntax[]): string {
    return `'use strict';return (...rest)=>{${this.#block(body, new Scope())}return [];}`;
  }

  #fresh(name = 't'): string {
    this.#count += 1;
    return `${name}$${this.#count}`;
  }

  #declare(scope: Scope, { name }: Syntax): string {
    const generated = this.#fresh(name as string);
    scope.add(name as string, generated);
    return generated;
  }

  #block(body: unknown, scope: Scope): string {
    return (body as readonly Syntax[])
      .map((statement) => `$.line=${statement.loc.start.line};${this.#statement(statement, scope)}`)
      .join('\n');
  }

  #statement(node: Syntax, scope: Scope): string {
    switch (node.type) {
      case 'LocalStatement':
        return this.#local(node, scope);
      case 'AssignmentStatement':
        return this.#assignment(node, scope);
      case 'CallStatement':
        return `${this.#multiValue(node['expression'] as Syntax, scope)};`;
      case 'FunctionDeclaration':
        return this.#namedFunction(node, scope);
      case 'IfStatement':
        return (node['clauses'] as readonly Syntax[])
          .map((clause) => {
            const body = `{${this.#block(clause['body'], scope.inner())}}`;
            return clause.type === 'ElseClause' ? body : `if(${this.#test(clause, scope)})${body}`;
          })
          .join('else ');
      case 'WhileStatement':
        return `while(${this.#test(node, scope)}){$.turn();${this.#block(node['body'], scope.inner())}}`;
      case 'RepeatStatement': {
        // The condition sees the locals of the body.
        const inner = scope.inner();
        const body = this.#block(node['body'], inner);
        return `while(true){$.turn();${body}\nif(${this.#test(node, inner)})break;}`;
      }
      case 'DoStatement':
        return `{${this.#block(node['body'], scope.inner())}}`;
      case 'ForNumericStatement':
        return this.#numericFor(node, scope);
      case 'ForGenericStatement':
        return this.#genericFor(node, scope);
      case 'ReturnStatement':
        return `return ${this.#list(node['arguments'], scope)};`;
      case 'BreakStatement':
        return 'break;';
      default:
        throw new Error(`${node.type} is not a Lua 5.1 statement`);
    }
  }

  #test(node: Syntax, scope: Scope): string {
    return `$.isTrue(${this.#singleValue(node['condition'] as Syntax, scope)})`;
  }

  #local(node: Syntax, scope: Scope): string {
    const variables = node['variables'] as readonly Syntax[];
    const values = node['init'] as readonly Syntax[];
    if (variables.length === 1 && values.length <= 1) {
      const value = values.length === 0 ? 'undefined' : this.#singleValue(values[0]!, scope);
      return `let ${this.#declare(scope, variables[0]!)}=${value};`;
    }
    const list = this.#list(values, scope);
    return `let [${variables.map((name) => this.#declare(scope, name)).join(',')}]=${list};`;
  }

  #assignment(node: Syntax, scope: Scope): string {
    const targets = node['variables'] as readonly Syntax[];
    const values = node['init'] as readonly Syntax[];
    if (targets.length === 1 && values.length === 1)
      return this.#assign(targets[0]!, this.#singleValue(values[0]!, scope), scope);
    // Lua evaluates the tables and keys of all targets before it assigns anything.
    const slots = targets.map((target) => {
      if (target.type === 'Identifier') return { before: '', assign: target };
      const [table, key] = [this.#fresh(), this.#fresh()];
      const before = `const ${table}=${this.#singleValue(target['base'] as Syntax, scope)},${key}=${this.#key(target, scope)};`;
      return { before, assign: (value: string) => `$.setIndex(${table},${key},${value});` };
    });
    const list = this.#fresh();
    const assigned = slots.map(({ assign }, at) =>
      typeof assign === 'function'
        ? assign(`${list}[${at}]`)
        : this.#assign(assign, `${list}[${at}]`, scope),
    );
    const before = slots.map((slot) => slot.before).join('');
    return `{${before}const ${list}=${this.#list(values, scope)};${assigned.join('')}}`;
  }

  #assign(target: Syntax, value: string, scope: Scope): string {
    if (target.type === 'Identifier') {
      const name = target['name'] as string;
      const local = scope.find(name);
      return local === undefined
        ? `$.setIndex(G,${JSON.stringify(name)},${value});`
        : `${local}=${value};`;
    }
    const base = target['base'] as Syntax;
    return `$.setIndex(${this.#singleValue(base, scope)},${this.#key(target, scope)},${value},${describeOperand(base, scope)});`;
  }

  #namedFunction(node: Syntax, scope: Scope): string {
    const target = node['identifier'] as Syntax;
    if (node['isLocal'] !== true) return this.#assign(target, this.#function(node, scope), scope);
    const name = this.#declare(scope, target);
    return `let ${name}=${this.#function(node, scope)};`;
  }

  #function(node: Syntax, scope: Scope): string {
    const inner = scope.inner();
    const names: string[] = [];
    const identifier = node['identifier'] as Syntax | null;
    if (identifier?.type === 'MemberExpression' && identifier['indexer'] === ':')
      names.push(this.#declare(inner, { ...identifier, name: 'self' }));
    for (const parameter of node['parameters'] as readonly Syntax[])
      names.push(parameter.type === 'VarargLiteral' ? '...rest' : this.#declare(inner, parameter));
    return `((${names.join(',')})=>{${this.#block(node['body'], inner)}return [];})`;
  }

  #numericFor(node: Syntax, scope: Scope): string {
    const [at, end, step] = [this.#fresh(), this.#fresh(), this.#fresh()];
    const bound = (field: string, name: string): string => {
      const value = node[field] as Syntax | null;
      return value === null ? '1' : `$.bound(${this.#singleValue(value, scope)},"${name}")`;
    };
    const start = `let ${at}=${bound('start', 'initial value')},${end}=${bound('end', 'limit')},${step}=${bound('step', 'step')}`;
    const inner = scope.inner();
    const variable = this.#declare(inner, node['variable'] as Syntax);
    const body = this.#block(node['body'], inner);
    return `for(${start};${step}>0?${at}<=${end}:${at}>=${end};${at}+=${step}){$.turn();let ${variable}=${at};${body}}`;
  }

  #genericFor(node: Syntax, scope: Scope): string {
    const [next, state, control, found] = [1, 2, 3, 4].map(() => this.#fresh()) as [
      string,
      string,
      string,
      string,
    ];
    const start = `let [${next},${state},${control}]=${this.#list(node['iterators'], scope)};`;
    const inner = scope.inner();
    const variables = (node['variables'] as readonly Syntax[]).map((name) =>
      this.#declare(inner, name),
    );
    const body = this.#block(node['body'], inner);
    const step = `const ${found}=$.call(${next},"",${state},${control});if(${found}[0]===undefined)break;${control}=${found}[0];`;
    return `{${start}while(true){$.turn();${step}let [${variables.join(',')}]=${found};${body}}}`;
  }

  /** Compiles an expression list. Only the last expression can produce multiple values. */
  #list(nodes: unknown, scope: Scope): string {
    const expressions = nodes as readonly Syntax[];
    if (expressions.length === 1 && this.#isMultiValue(expressions[0]!, 0))
      return this.#multiValue(expressions[0]!, scope);
    return `[${this.#arguments(expressions, scope)}]`;
  }

  /**
   * `opened` is the number of opening parentheses before the first expression that belong to a
   * call.
   */
  #arguments(expressions: readonly Syntax[], scope: Scope, opened = 0): string {
    return expressions
      .map((node, at) =>
        at === expressions.length - 1 && this.#isMultiValue(node, at === 0 ? opened : 0)
          ? `...${this.#multiValue(node, scope)}`
          : this.#singleValue(node, scope),
      )
      .join(',');
  }

  /**
   * Parentheses truncate a call to one value. The syntax tree omits them, so this checks the source
   * text.
   */
  #isMultiValue({ type, range }: Syntax, opened: number): boolean {
    if (type !== 'VarargLiteral' && !type.endsWith('CallExpression')) return false;
    const before = /[(\s]*$/.exec(this.#text.slice(0, range[0]))![0];
    return before.replace(/\s/g, '').length <= opened;
  }

  /** Compiles a call or `...` to an array of all its values. */
  #multiValue(node: Syntax, scope: Scope): string {
    if (node.type === 'VarargLiteral') return 'rest';
    const base = node['base'] as Syntax;
    const generated =
      node.type === 'StringCallExpression'
        ? [node['argument'] as Syntax]
        : node.type === 'TableCallExpression'
          ? [node['arguments'] as Syntax]
          : (node['arguments'] as readonly Syntax[]);
    const args = generated.length === 0 ? '' : `,${this.#arguments(generated, scope, 1)}`;
    if (base.type === 'MemberExpression' && base['indexer'] === ':') {
      const self = base['base'] as Syntax;
      return `$.method(${this.#singleValue(self, scope)},${this.#key(base, scope)},${describeOperand(self, scope)}${args})`;
    }
    return `$.call(${this.#singleValue(base, scope)},${describeOperand(base, scope)}${args})`;
  }

  #key(node: Syntax, scope: Scope): string {
    return node.type === 'IndexExpression'
      ? this.#singleValue(node['index'] as Syntax, scope)
      : JSON.stringify((node['identifier'] as Syntax)['name']);
  }

  /** Compiles an expression to a single value. */
  #singleValue(node: Syntax, scope: Scope): string {
    switch (node.type) {
      case 'NilLiteral':
        return 'undefined';
      case 'StringLiteral':
      case 'BooleanLiteral':
        return JSON.stringify(node['value']);
      case 'NumericLiteral':
        return String(node['value']);
      case 'Identifier': {
        const name = node['name'] as string;
        return scope.find(name) ?? `$.index(G,${JSON.stringify(name)})`;
      }
      case 'IndexExpression':
      case 'MemberExpression': {
        const base = node['base'] as Syntax;
        return `$.index(${this.#singleValue(base, scope)},${this.#key(node, scope)},${describeOperand(base, scope)})`;
      }
      case 'FunctionDeclaration':
        return this.#function(node, scope);
      case 'TableConstructorExpression':
        return this.#table(node, scope);
      case 'UnaryExpression':
        return `$.${UNARY[node['operator'] as string]!}(${this.#singleValue(node['argument'] as Syntax, scope)})`;
      case 'LogicalExpression':
        return this.#logical(node, scope);
      case 'BinaryExpression':
        return this.#binary(node, scope);
      default:
        return `${this.#multiValue(node, scope)}[0]`;
    }
  }

  #binary(node: Syntax, scope: Scope): string {
    const operator = node['operator'] as string;
    const left = this.#singleValue(node['left'] as Syntax, scope);
    const right = this.#singleValue(node['right'] as Syntax, scope);
    if (operator === '~=') return `!$.equals(${left},${right})`;
    return `$.${BINARY[operator]!}(${left},${right})`;
  }

  #logical(node: Syntax, scope: Scope): string {
    const value = this.#fresh();
    const left = this.#singleValue(node['left'] as Syntax, scope);
    const right = this.#singleValue(node['right'] as Syntax, scope);
    const chosen = node['operator'] === 'and' ? `${right}:${value}` : `${value}:${right}`;
    return `((${value})=>$.isTrue(${value})?${chosen})(${left})`;
  }

  #table(node: Syntax, scope: Scope): string {
    const fields = node['fields'] as readonly Syntax[];
    const slots = fields.filter(({ type }) => type === 'TableValue');
    const isLast = fields.at(-1)?.type === 'TableValue';
    const values = slots.map((field) => field['value'] as Syntax);
    // A call that is not the last field produces one value.
    const list = isLast
      ? this.#arguments(values, scope)
      : values.map((value) => this.#singleValue(value, scope)).join(',');
    const entries = fields
      .filter(({ type }) => type !== 'TableValue')
      .map((field) => {
        const key = field['key'] as Syntax;
        const name =
          field.type === 'TableKeyString'
            ? JSON.stringify(key['name'])
            : this.#singleValue(key, scope);
        return `[${name},${this.#singleValue(field['value'] as Syntax, scope)}]`;
      });
    return `$.table([${list}],[${entries.join(',')}])`;
  }
}

/** Returns a string literal that names an operand in error messages. */
function describeOperand(node: Syntax, scope: Scope): string {
  const name = node['name'] as string;
  if (node.type === 'Identifier')
    return JSON.stringify(`${scope.find(name) === undefined ? 'global' : 'local'} '${name}'`);
  if (node.type !== 'MemberExpression') return '""';
  return JSON.stringify(`field '${(node['identifier'] as Syntax)['name'] as string}'`);
}
