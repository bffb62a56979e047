import { EPOCH_MS } from '../../../sim/engine/clock.ts';
import type { NodeEnv } from '../../../sim/engine/env.ts';
import { getCommandName } from './command.ts';
import type { Call } from './command.ts';
import { COMMANDS } from './commands.ts';
import { Cursors } from './cursors.ts';
import { MongoFailure, notSimulated } from './errors.ts';
import type { Request } from './messages.ts';
import type { Oplog } from './oplog.ts';
import { REAL_COMMANDS } from './real-names.ts';
import type { Store } from './store.ts';
import { validateCommand } from './validation.ts';
import { isDocument, toBsonDate } from './values.ts';
import type { Document, Value } from './values.ts';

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

  run({ body, database }: Request, store: Store, waitedMs: number): Document {
    const name = getCommandName(body);
    const command = COMMANDS.get(name);
    if (command === undefined)
      throw REAL_COMMANDS.has(name)
        ? notSimulated(`the command ${name}`)
        : new MongoFailure(59, 'CommandNotFound', `no such command: '${name}'`);
    const random = this.#env.random('mongodb');
    const nowMs = EPOCH_MS + Math.floor(this.#env.wallUs() / 1_000);
    const letVariables = body.get('let');
    const call: Call = {
      name,
      body,
      database,
      store,
      cursors: this.#cursors,
      oplog: this.#oplog,
      waitedMs,
      nowMs,
      context: {
        variables: new Map<string, Value>([
          ['NOW', toBsonDate(nowMs)],
          ...(isDocument(letVariables) ? letVariables : []),
        ]),
        random,
        from: (collection) => store.documents(`${database}.${collection}`),
      },
      newId: () => {
        const parts = [Math.floor(nowMs / 1_000), random.below(2 ** 32), random.below(2 ** 32)];
        const of = parts.map((part) => part.toString(16).padStart(8, '0')).join('');
        return { kind: 'objectId', of };
      },
    };
    validateCommand(call, command.options);
    this.#cursors.expire(call);
    try {
      return command.run(call);
    } catch (error) {
      // Operands are not all validated. One of an unexpected type must not crash the server.
      if (error instanceof TypeError || error instanceof RangeError)
        throw notSimulated(`this form of ${name} (${error.message})`);
      throw error;
    }
  }
}
