// The part that the contracts `store` and `transactions` share: one function for each operation,
// which runs on the clients or inside the servers.

import { isError } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { AdapterSettings } from '../options.ts';
import type { Reply } from '../transport.ts';

/** The members that the argument of every operation has. */
export interface OperationAttempt {
  /** The server to ask. The suite chooses another one after an error. */
  readonly server: string;
  /** Ends an attempt that certainly had no effect, so that the suite repeats it at another server. */
  readonly refuse: (reason?: string) => never;
}

/** The functions that every contract allows beside its operations. */
const HOOKS: readonly string[] = ['receive', 'state'];

class Refusal extends Error {}

function refuse(reason: unknown = 'refused'): never {
  throw new Refusal(String(reason), { cause: reason });
}

export function hasServerNodes({ servers, serviceNodes }: AdapterSettings): boolean {
  return servers !== undefined || serviceNodes.length === 0;
}

/** Returns whether the operations run on the clients. `serverExports` need nodes of their own. */
export async function runsOnClients(
  node: AdapterNode,
  settings: AdapterSettings,
  serverExports: readonly string[],
): Promise<boolean> {
  if (hasServerNodes(settings)) return node.hasExport('client');
  for (const name of serverExports)
    if (await node.hasExport(name))
      node.reject(
        `it exports \`${name}\`, but only the services run`,
        'Set `adapter.servers` to the number of servers, or remove the export',
      );
  return true;
}

/** Calls the adapter's function `name`. If it returns, the reply is `ok` and has its result. */
export async function callOperation(
  node: AdapterNode,
  name: string,
  server: string,
  call: (attempt: OperationAttempt) => unknown,
): Promise<Reply> {
  try {
    const returned = call({ server, refuse });
    const onReturn = node.watchReturn(name, returned);
    const value = await returned;
    onReturn?.();
    return { type: 'ok', value };
  } catch (error) {
    // `.catch(refuse)` must not turn a programming error into a refusal.
    if (error instanceof Refusal && isError(error.cause)) node.logError(name, error.cause);
    return error instanceof Refusal
      ? { type: 'refused', error: error.message, isByAdapter: true }
      : { type: 'info', error: node.logError(name, error) };
  }
}

/**
 * Names the functions of `result` that the suite does not call, which may be misspelt.
 * @param needed Those without which the run cannot pass.
 */
export function noteUnused(
  node: AdapterNode,
  result: object,
  used: readonly string[],
  fix: string,
  needed: readonly string[] = [],
): void {
  for (const [name, member] of Object.entries(result)) {
    if (typeof member !== 'function' || HOOKS.includes(name) || used.includes(name)) continue;
    const message = `${name}() is never called. ${fix}.`;
    if (needed.includes(name)) node.markUntested(message);
    else node.note(message);
  }
}
