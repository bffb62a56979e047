// Checks what the error codes 20 and 22 of lin-kv say about a key's existence. The history has only
// "the comparison failed". No operation deletes a key, so once it exists, it exists for good.

import { fact, renderViolation, type Fact } from '../../../checker/index.ts';
import type {
  InvariantDefinition,
  MonitorContext,
  SkippedCheck,
} from '../../../protocols/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { formatDuration } from '../../../scenario/spec/units.ts';
import { LeaderMonitor } from '../leaders.ts';
import type { Request } from '../transport.ts';
import { DEFINITE_ERRORS, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, type Body } from './protocol.ts';

export const ERROR_CODES: InvariantDefinition = {
  name: 'error-codes',
  statement: 'Error 20 means that the key is missing, and error 22 from `cas` that it exists.',
  source: "Maelstrom's workload lin-kv",
};

interface KeyRecord {
  /** The writes that were sent and not refused. */
  possibleWrites: number;
  /** The first reply which showed that the key exists. */
  proof?: { readonly text: string; readonly isCode: boolean };
}

export class MaelstromMonitor extends LeaderMonitor {
  readonly #context: MonitorContext;
  readonly #keys = new Map<unknown, KeyRecord>();

  constructor(context: MonitorContext) {
    super(context);
    this.#context = context;
  }

  /** Call it when a client sends a request. Returns the function that checks its reply. */
  onRequest({ f, key }: Request): (from: string, reply: Body) => void {
    const record = getOrCreate(this.#keys, key, (): KeyRecord => ({ possibleWrites: 0 }));
    const { proof } = record;
    if (f === 'write') record.possibleWrites += 1;
    return (from, { type, code, value }) => {
      const isError = type === 'error';
      const isMismatch = isError && f === 'cas' && code === PRECONDITION_FAILED;
      const isMissing = isError ? code === KEY_DOES_NOT_EXIST : f === 'read' && value === null;
      const text = `${from} replied to a ${f} of ${key!} with ${isError ? `error ${String(code)}` : String(type)}`;
      if (f === 'write' && isError && DEFINITE_ERRORS.includes(code)) record.possibleWrites -= 1;
      // A read that misses a value is in the history, and the checker explains it better.
      if (isMissing && proof !== undefined && (f !== 'read' || proof.isCode))
        this.#report(
          from,
          fact`${text}, as if the key were missing. Before that request, ${proof.text}.`,
        );
      if (isMismatch && record.possibleWrites === 0)
        this.#report(from, fact`${text}, but nothing has created the key. Reply with error 20.`);
      if (isMismatch || (!isError && !isMissing))
        record.proof ??= {
          text: `${text} at ${formatDuration(this.#context.nowUs())}`,
          isCode: isError,
        };
    };
  }

  listSkippedCodes(): SkippedCheck[] {
    return this.#keys.size > 0
      ? []
      : [{ property: ERROR_CODES.name, reason: 'it needs requests to a linearizable store' }];
  }

  #report(server: string, message: Fact): void {
    const { report, servers, nameOf } = this.#context;
    report({
      invariant: ERROR_CODES.name,
      nodes: servers.filter((id) => nameOf(id) === server),
      ...renderViolation({ ...message, kind: ERROR_CODES.name }),
    });
  }
}
