import { createNodeError, validate } from '../../node-internals/index.ts';
import type { PackedMessage, Transfer } from '../globals/message-clone.ts';
import type { Ports } from '../globals/message-ports.ts';
import type { ChildDeps } from './child-program.ts';

type Failure = 'FAILED' | 'ERRORED' | 'TIMEOUT';

/** Delivers a message in a later event of its thread, and reports what the listeners did. */
export type Mailbox = (
  message: PackedMessage,
  source: number,
  report: (failure: Failure | null) => void,
) => void;

/** Lets the thread receive `workerMessage` events, and returns its `postMessageToThread`. */
export function defineThreadMessages(
  { group, loop, process }: ChildDeps,
  { pack, unpack }: Ports,
  { threadId, setTimer }: { readonly threadId: number; readonly setTimer: typeof setTimeout },
): unknown {
  const schedule = loop.createScheduler();
  group.mailboxes.set(threadId, (message, source, report) => {
    if (loop.hasExited) report('FAILED');
    schedule('message', () => {
      try {
        report(process.emit('workerMessage', unpack(message), source) ? null : 'FAILED');
      } catch {
        report('ERRORED');
      }
    });
  });
  return async (target: number, value: unknown, ...rest: unknown[]): Promise<void> => {
    const [transfer, timeoutMs] = typeof rest[0] === 'number' ? [[], rest[0]] : rest;
    if (timeoutMs !== undefined) validate('Number', timeoutMs, 'timeout', 0);
    if (target === threadId) throw createNodeError('ERR_WORKER_MESSAGING_SAME_THREAD');
    const { promise, resolve } = Promise.withResolvers<Failure | null>();
    const report = (failure: Failure | null): void => {
      schedule('message', () => {
        resolve(failure);
      });
    };
    const deliver = group.mailboxes.get(target);
    if (deliver === undefined) report('FAILED');
    else deliver(pack(value, transfer as Transfer), threadId, report);
    const timer = Number.isFinite(timeoutMs)
      ? setTimer(resolve, timeoutMs as number, 'TIMEOUT').unref()
      : null;
    const failure = await promise;
    timer?.close();
    if (failure !== null) throw createNodeError(`ERR_WORKER_MESSAGING_${failure}`);
  };
}
