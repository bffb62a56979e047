import type { Operation } from '../../../../src/history/history.ts';
import { hasExecution, isOk, range, spell, type Oracle } from './oracle.ts';

interface Entry {
  readonly op: Operation;
  readonly key: string;
  readonly value: number;
  readonly offset: number | undefined;
}

type Pair = readonly [offset: unknown, value: number];
type Step =
  | readonly ['send', string, number | Pair]
  | readonly ['poll', Record<string, readonly Pair[]>?];

const KEYS = ['a', 'b'];

const stepsOf = (op: Operation): readonly Step[] =>
  op.f === 'assign' ? [] : ((op.output ?? op.input) as readonly Step[]);

const listSent = (op: Operation): Entry[] =>
  stepsOf(op).flatMap((step) => {
    if (step[0] !== 'send') return [];
    const [, key, sent] = step;
    return typeof sent === 'number'
      ? { op, key, value: sent, offset: undefined }
      : { op, key, value: sent[1], offset: Number(sent[0]) };
  });

const listPolled = (op: Operation): Entry[] =>
  stepsOf(op).flatMap((step) =>
    Object.entries(step[0] === 'poll' ? (step[1] ?? {}) : {}).flatMap(([key, pairs]) =>
      pairs.map(([offset, value]) => ({ op, key, value, offset: Number(offset) })),
    ),
  );

const isSame = (a: Entry, b: Entry): boolean => a.key === b.key && a.value === b.value;

/** Replays producers and consumers against the logs that the committed transactions leave. */
function replays(operations: readonly Operation[], committed: readonly Operation[]): boolean {
  const polled = operations.filter(isOk).flatMap(listPolled);
  const placed = committed
    .flatMap(listSent)
    .map((send) => ({
      ...send,
      offset: send.offset ?? polled.find((poll) => isSame(poll, send))?.offset,
    }))
    .filter(({ offset }) => offset !== undefined);
  return KEYS.every((key) => {
    const log = placed.filter((entry) => entry.key === key).sort((a, b) => a.offset! - b.offset!);
    const locate = (entry: Entry): number =>
      log.findIndex((one) => isSame(one, entry) && one.offset === (entry.offset ?? one.offset));
    if (new Set(log.map(({ offset }) => offset)).size < log.length) return false;
    const produced = new Map<unknown, number>();
    const cursors = new Map<unknown, number>();
    let furthest = 0;
    for (const op of operations.filter((one) => committed.includes(one))) {
      if (op.f === 'assign' && !(op.input as string[]).includes(key)) cursors.delete(op.process);
      for (const at of listSent(op)
        .map(locate)
        .filter((one) => one >= 0)) {
        if (at < (produced.get(op.process) ?? 0)) return false;
        produced.set(op.process, at);
      }
      for (const at of polled.filter((one) => one.op === op && one.key === key).map(locate)) {
        if (at < 0 || at !== (cursors.get(op.process) ?? at)) return false;
        cursors.set(op.process, at + 1);
        furthest = Math.max(furthest, at);
      }
    }
    const delivered = operations.flatMap(listPolled).map(locate);
    return range(furthest).every((at) => delivered.includes(at));
  });
}

/**
 * Searches for the transactions that committed and for their order. A poll sees only what committed
 * before it.
 */
export const KAFKA_ORACLE: Oracle = {
  model: 'kafka',
  start(draw) {
    const logs = new Map(KEYS.map((key): [string, (number | undefined)[]] => [key, []]));
    const cursors = new Map<string, number>();
    let values = 0;
    /** Appends a message. Occasionally it leaves a gap, fills one or overwrites an entry. */
    const append = (key: string, value: number): number => {
      const log = logs.get(key)!;
      const offset = draw(8) === 0 ? draw(log.length + 3) : log.length;
      log[offset] = value;
      return offset;
    };
    const poll = (client: number): Record<string, Pair[]> =>
      Object.fromEntries(
        [...logs].map(([key, log]) => {
          const from = Math.max(
            0,
            (cursors.get(`${key}${client}`) ?? 0) + (draw(10) === 0 ? 2 * draw(2) - 1 : 0),
          );
          const found = log.slice(from, from + 1 + draw(3));
          cursors.set(`${key}${client}`, from + found.length);
          return [
            key,
            found.flatMap((value, at): Pair[] =>
              value === undefined ? [] : [[spell(draw, from + at), value]],
            ),
          ];
        }),
      );
    return {
      request(_, client) {
        if (draw(10) === 0) {
          const assigned = KEYS.filter(() => draw(2) === 0);
          return {
            f: 'assign',
            input: assigned,
            apply: () => {
              for (const key of KEYS)
                if (!assigned.includes(key)) cursors.delete(`${key}${client}`);
            },
          };
        }
        const steps = range(1 + draw(2)).map(() =>
          draw(2) === 0 ? undefined : { key: KEYS[draw(2)]!, value: values++ },
        );
        // Some transactions publish their messages before they commit.
        const early = steps.map((send) =>
          send !== undefined && draw(3) === 0 ? append(send.key, send.value) : undefined,
        );
        return {
          f: 'txn',
          input: steps.map((send) =>
            send === undefined ? ['poll'] : ['send', send.key, send.value],
          ),
          keepsResult: draw(2) === 0,
          apply() {
            const polls = steps.map((send) =>
              send === undefined ? ['poll', poll(client)] : undefined,
            );
            return steps.map((send, at) =>
              send === undefined
                ? polls[at]
                : [
                    'send',
                    send.key,
                    [spell(draw, early[at] ?? append(send.key, send.value)), send.value],
                  ],
            );
          },
        };
      },
    };
  },
  explains: (operations) =>
    hasExecution(
      operations,
      (next, done) =>
        !isOk(next) ||
        listPolled(next).every((poll) => done.flatMap(listSent).some((send) => isSame(send, poll))),
      (committed) => replays(operations, committed),
    ),
};
