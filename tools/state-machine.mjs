// Writes the body of a generator function as a state machine for `TaskFrame` (src/sim/engine/task-frame.ts): a `switch` over the
// places at which it can stand. Statements without a `yield*` are copied as they are.
import { localVariables } from './captured-variables.mjs';
import {
  childrenOf,
  edited,
  isFunction,
  namesOf,
  nodesIn,
  ownNodes,
  variablesIn,
} from './syntax-tree.mjs';

/** The function uses syntax for which there is no translation: it stays a generator. */
export class Untranslatable extends Error {}

const isLoop = ({ type }) => /^(?:For|ForOf|ForIn|While|DoWhile)Statement$/.test(type);
const yields = (node) => ownNodes(node).some(({ type }) => type === 'YieldExpression');
const isWithin = (node, { start, end }) => start <= node.start && node.end <= end;

/** `code`: the file, on one line and without comments. @throws Untranslatable */
export function stateMachine(code, generator) {
  return new Machine(code, generator).write();
}

class Machine {
  #code;
  #generator;
  #text = '';
  #places = 0;
  #temporaries = [];
  /** What the statements around `yield*` declare, with the node in which each is known. All become variables of the call. */
  #declared = [];
  /** The loops and switches around the present statement: where `break` and `continue` lead. */
  #loops = [];

  constructor(code, generator) {
    this.#code = code;
    this.#generator = generator;
  }

  write() {
    const { body, params } = this.#generator;
    this.#statements(body);
    const parameters = params.flatMap(namesOf);
    this.#checkScopes(parameters);
    const locals = [...new Set(this.#declared.map(({ name }) => name)), ...this.#temporaries];
    const all = ['$at', ...locals, ...parameters];
    const run = `($result,$frame)=>{$machine:for(;;)switch($at){case 0:${this.#text}return}}`;
    return `{let ${['$at=0', ...locals].join()};return new $TaskFrame(${run},${localVariables(all)})}`;
  }

  /** One variable stands for all declarations of a name: none may hide another, or be kept by a closure and declared again. */
  #checkScopes(parameters) {
    const { body } = this.#generator;
    const used = variablesIn(body);
    const functions = nodesIn(body).filter(isFunction);
    for (const one of this.#declared) {
      const { name, scope, isRepeated } = one;
      const same = this.#declared.filter((other) => other.name === name);
      const uses = used.filter((use) => use.name === name);
      const isKept = uses.some(
        (use) => isWithin(use, scope) && functions.some((closure) => isWithin(use, closure)),
      );
      if (
        parameters.includes(name) ||
        same.some((other) => other !== one && isWithin(other.scope, scope)) ||
        uses.some((use) => !same.some((other) => isWithin(use, other.scope))) ||
        (isKept && (isRepeated || same.length > 1))
      )
        throw new Untranslatable(`${name} means several variables`);
    }
  }

  #statements(block) {
    for (const statement of block.body) this.#statement(statement, block);
  }

  #statement(node, scope = node) {
    if (node.type === 'VariableDeclaration') return this.#declaration(node, scope);
    if (/^(?:Function|Class)Declaration$/.test(node.type)) throw new Untranslatable(node.type);
    if (!yields(node)) return this.#emit(this.#source(node, this.#jumpsOutOf(node)));
    switch (node.type) {
      case 'BlockStatement':
        return this.#statements(node);
      case 'ExpressionStatement':
        return this.#emit(`(${this.#value(node.expression)})`);
      case 'ReturnStatement':
        return this.#emit(`return (${this.#value(node.argument)})`);
      case 'IfStatement':
        return this.#either(
          this.#value(node.test),
          () => this.#statement(node.consequent),
          () => node.alternate && this.#statement(node.alternate),
        );
      case 'ForStatement':
      case 'WhileStatement':
        if (node.init?.type === 'VariableDeclaration') this.#declaration(node.init, node, true);
        else if (node.init) this.#emit(`(${this.#value(node.init)})`);
        return this.#loop(node, (end) => node.test && this.#unless(this.#value(node.test), end));
      case 'DoWhileStatement':
        return this.#loop(
          node,
          () => undefined,
          (end) => this.#unless(this.#value(node.test), end),
        );
      case 'SwitchStatement':
        return this.#switch(node);
      case 'ForOfStatement':
        return this.#forOf(node);
      default:
        throw new Untranslatable(node.type);
    }
  }

  #declaration({ declarations }, scope, isRepeated = this.#loops.length > 0) {
    for (const { id, init } of declarations)
      this.#declare(id, init === null ? 'undefined' : this.#value(init), scope, isRepeated);
  }

  #declare(pattern, value, scope, isRepeated) {
    for (const name of namesOf(pattern)) this.#declared.push({ name, scope, isRepeated });
    const end = pattern.typeAnnotation?.start ?? pattern.end;
    this.#emit(`(${this.#code.slice(pattern.start, end)}=(${value}))`);
  }

  /** `begin` and `finish` write what comes before and after each turn, and are told the place after the loop. */
  #loop({ body, update }, begin, finish = () => undefined) {
    const [first, next, end] = [this.#place(), this.#place(), this.#place()];
    this.#arrive(first);
    begin(end);
    this.#loops.push({ BreakStatement: end, ContinueStatement: next });
    this.#statement(body);
    this.#loops.pop();
    this.#arrive(next);
    if (update) this.#emit(`(${this.#value(update)})`);
    finish(end);
    this.#emit(jump(first));
    this.#arrive(end);
  }

  #switch(node) {
    const { discriminant, cases } = node;
    const value = this.#keep(this.#value(discriminant));
    const places = cases.map(() => this.#place());
    const end = this.#place();
    for (const [index, { test }] of cases.entries())
      if (test !== null) this.#unless(`${value}!==(${this.#value(test)})`, places[index]);
    this.#emit(jump(places[cases.findIndex(({ test }) => test === null)] ?? end));
    this.#loops.push({ ...this.#loops.at(-1), BreakStatement: end });
    for (const [index, { consequent }] of cases.entries()) {
      this.#arrive(places[index]);
      for (const statement of consequent) this.#statement(statement, node);
    }
    this.#loops.pop();
    this.#arrive(end);
  }

  #forOf(node) {
    const { left, right } = node;
    if (left.type !== 'VariableDeclaration') throw new Untranslatable('a loop without a variable');
    const walked = this.#keep(`$TaskFrame.walk(${this.#value(right)})`);
    const index = this.#keep('0');
    this.#loop(node, (end) => {
      const turn = this.#keep(`$TaskFrame.turn(${walked},${index}++)`);
      this.#unless(`!${turn}.done`, end);
      this.#declare(left.declarations[0].id, `${turn}.value`, node, true);
    });
    // As long as it holds an iterator, nobody can come back to the frame.
    this.#emit(`${walked}=undefined`);
  }

  /** Edits for each `break` and `continue` in the node that means a loop of the machine. */
  #jumpsOutOf(node, kinds = ['BreakStatement', 'ContinueStatement']) {
    const { type, start, end, label } = node;
    if (label) throw new Untranslatable('a label');
    if (kinds.includes(type)) return [{ start, end, text: jump(this.#loops.at(-1)[type]) }];
    if (isFunction(node) || isLoop(node)) return [];
    const left = type === 'SwitchStatement' ? ['ContinueStatement'] : kinds;
    return childrenOf(node).flatMap((child) => this.#jumpsOutOf(child, left));
  }

  /** Writes what the expression does up to its last `yield*`, and returns what is left of it. */
  #value(node) {
    if (!yields(node)) return this.#source(node);
    switch (node.type) {
      case 'YieldExpression': {
        if (!node.delegate) throw new Untranslatable('a yield of its own');
        const inner = this.#value(node.argument);
        const place = this.#place();
        this.#emit(`$at=${place};return $frame.delegate(${inner})`);
        this.#arrive(place);
        return this.#keep('$result');
      }
      case 'ConditionalExpression': {
        const chosen = this.#keep('undefined');
        const take = (branch) => () => this.#emit(`${chosen}=(${this.#value(branch)})`);
        this.#either(this.#value(node.test), take(node.consequent), take(node.alternate));
        return chosen;
      }
      case 'LogicalExpression': {
        const left = this.#keep(this.#value(node.left));
        const goesOn = { '&&': left, '||': `!${left}`, '??': `${left}==null` }[node.operator];
        this.#either(goesOn, () => this.#emit(`${left}=(${this.#value(node.right)})`));
        return left;
      }
      default:
        return this.#inOrder(node, operandsOf(node));
    }
  }

  /** What comes before a `yield*` is evaluated before it. */
  #inOrder(node, operands) {
    const last = operands.findLastIndex(yields);
    if (last < 0 || operands.some(({ type }) => /^(?:SpreadElement|Super)$/.test(type)))
      throw new Untranslatable(node.type);
    const edits = operands.slice(0, last + 1).map((operand) => {
      const { start, end } = operand;
      return { start, end, text: this.#keep(this.#value(operand)) };
    });
    return this.#source(node, edits);
  }

  #either(test, then, otherwise = () => undefined) {
    const [other, end] = [this.#place(), this.#place()];
    this.#unless(test, other);
    then();
    this.#emit(jump(end));
    this.#arrive(other);
    otherwise();
    this.#arrive(end);
  }

  #unless(test, place) {
    this.#emit(`if(!(${test}))${jump(place)}`);
  }

  /** A variable that holds the value from now on. */
  #keep(value) {
    if (this.#temporaries.includes(value)) return value;
    const name = `$${this.#temporaries.length}`;
    this.#temporaries.push(name);
    this.#emit(`${name}=(${value})`);
    return name;
  }

  #source(node, edits = []) {
    return edited(this.#code, edits, node);
  }

  #place() {
    this.#places += 1;
    return this.#places;
  }

  #arrive(place) {
    this.#text += `case ${place}:`;
  }

  #emit(statement) {
    this.#text += `${statement};`;
  }
}

const jump = (place) => `{$at=${place};continue $machine}`;

/** What the expression always evaluates, in that order; nothing where that is not known. */
function operandsOf(node) {
  // A method is looked up in its object when it is called, and a field set when the value is there.
  const holderOf = ({ type, object, computed, property }) =>
    type === 'MemberExpression' ? [object, ...(computed ? [property] : [])] : null;
  switch (node.type) {
    case 'CallExpression':
      return [...(holderOf(node.callee) ?? [node.callee]), ...node.arguments];
    case 'AssignmentExpression':
      return node.operator === '=' ? [...(holderOf(node.left) ?? []), node.right] : [];
    case 'MemberExpression':
      return holderOf(node);
    case 'BinaryExpression':
      return [node.left, node.right];
    case 'UnaryExpression':
      return node.operator === 'delete' ? [] : [node.argument];
    case 'ParenthesizedExpression':
    case 'TSAsExpression':
    case 'TSNonNullExpression':
      return [node.expression];
    default:
      return [];
  }
}
