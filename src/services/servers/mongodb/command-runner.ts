import { readDateMs, type NodeEnv } from '../../../sim/index.ts';
import { getCommandName, type Attempt, type Call } from './command.ts';
import { COMMANDS } from './commands.ts';
import { Cursors } from './cursors.ts';
import { fail, notSimulated } from './errors.ts';
import { compileExpression, type Variables } from './expressions.ts';
import type { Request } from './messages.ts';
import type { Oplog } from './oplog.ts';
import { validateCommand } from './validation.ts';
import { isDocument, isList, toBsonDate, type Document, type Value } from './values.ts';
import type { Work } from './yields.ts';

const NAME = /^[a-z\P{ASCII}][\w\P{ASCII}]*$/u;
const NOW = /^\$\$NOW$/;
const FIELD_PATH = /^\$(?!\$)|^\$\$(?:ROOT|CURRENT)(?:\.|$)/;

/** Runs commands on the store that the server chooses for them, and holds the open cursors. */
export class CommandRunner {
  readonly #env: NodeEnv;
  readonly #oplog: Oplog;
  readonly #cursors: Cursors;

  constructor(env: NodeEnv, oplog: Oplog) {
    this.#env = env;
    this.#oplog = oplog;
    this.#cursors = new Cursors(env.random('mongodb').below(0x7fff_ffff));
  }

  *run({ body, database }: Request, attempt: Attempt): Work {
    const { store } = attempt;
    const name = getCommandName(body);
    const command = COMMANDS.get(name)!;
    validateCommand({ name, body, database }, command.options);
    const random = this.#env.random('mongodb');
    const nowMs = readDateMs(this.#env);
    const createCall = (): Call => ({
      ...attempt,
      name,
      body,
      database,
      cursors: this.#cursors,
      oplog: this.#oplog,
      nowMs,
      context: {
        variables: evaluateVariables(body, nowMs),
        random,
        from: (collection) => {
          store.guard.lock(`${database}.${collection}`, 'read');
          return store.documents(`${database}.${collection}`);
        },
      },
      newId: () => {
        const parts = [Math.floor(nowMs / 1_000), random.below(2 ** 32), random.below(2 ** 32)];
        const of = parts.map((part) => part.toString(16).padStart(8, '0')).join('');
        return { kind: 'objectId', of };
      },
    });
    try {
      const call = createCall();
      this.#cursors.expire(call);
      const result = command.run(call);
      return 'next' in result ? yield* result : result;
    } catch (error) {
      // Operands are not all validated. One of an unexpected type must not crash the server.
      if (error instanceof TypeError || error instanceof RangeError)
        throw notSimulated(`this form of ${name} (${error.message})`);
      throw error;
    }
  }
}

/** Evaluates the `let` of a command. Each expression can use the variables before it. */
function evaluateVariables(body: Document, nowMs: number): Variables {
  const [command, definitions] = [getCommandName(body), body.get('let')];
  const variables = new Map<string, Value | undefined>([['NOW', toBsonDate(nowMs)]]);
  for (const [name, expression] of isDocument(definitions) ? definitions : []) {
    if (!NAME.test(name)) fail(9, `'${name}' is not a valid name for a user variable`);
    // MongoDB 8.3 refuses this, although the manual allows it.
    if ((command === 'find' || command === 'aggregate') && refersTo(NOW, expression))
      throw notSimulated(`$$NOW in the let of ${command}`);
    if (refersTo(FIELD_PATH, expression))
      fail(
        4_890_500,
        'Command let Expression tried to access a field, but this is not allowed because Command let Expressions run before the query examines any documents.',
      );
    variables.set(name, compileExpression(expression)(variables));
  }
  return variables;
}

function refersTo(path: RegExp, expression: Value): boolean {
  if (typeof expression === 'string') return path.test(expression);
  const hasOperands = isList(expression) || (isDocument(expression) && !expression.has('$literal'));
  return hasOperands && [...expression.values()].some((operand) => refersTo(path, operand));
}
