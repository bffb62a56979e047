// Decides levels by trying every order. It shares no code with the readers or the checkers.
import { applyStep, type Generated, type State } from './generate.ts';

type Order = (a: Generated, b: Generated) => boolean;

export const inNoOrder: Order = () => false;
export const inRealTime: Order = (a, b) => a.status === 'ok' && a.end < b.start;
export const inClient: Order = (a, b) => a.client === b.client && inRealTime(a, b);

function readsFit({ steps, status }: Generated, snapshot: State): boolean {
  let state = snapshot;
  return (
    status === 'info' ||
    steps.every((step) => {
      state = applyStep(state, step);
      return step[0] !== 'r' || JSON.stringify(state[step[1]] ?? null) === JSON.stringify(step[2]);
    })
  );
}

const replay = (done: readonly Generated[]): State =>
  done.flatMap(({ steps }) => steps).reduce(applyStep, {});
const listWritten = ({ steps }: Generated): string[] =>
  steps.filter(([f]) => f !== 'r').map(([, key]) => key);

/** Whether all successful operations, and any of unknown outcome, can commit in some order. */
function canCommit(
  left: readonly Generated[],
  precedes: Order,
  accepts: (op: Generated, done: readonly Generated[]) => boolean,
  done: readonly Generated[] = [],
): boolean {
  return (
    left.every(({ status }) => status !== 'ok') ||
    left.some(
      (op) =>
        op.status !== 'fail' &&
        !left.some((other) => precedes(other, op)) &&
        accepts(op, done) &&
        canCommit(
          left.filter((other) => other !== op),
          precedes,
          accepts,
          [...done, op],
        ),
    )
  );
}

export const isSerial = (operations: readonly Generated[], precedes: Order): boolean =>
  canCommit(operations, precedes, (op, done) => readsFit(op, replay(done)));

/** Each transaction reads a prefix of the commits, which includes all that it conflicts with. */
export const hasSnapshots = (operations: readonly Generated[], precedes: Order): boolean =>
  canCommit(operations, precedes, (op, done) => {
    const last = done.findLastIndex(
      (other) =>
        precedes(other, op) || listWritten(other).some((key) => listWritten(op).includes(key)),
    );
    return [...done, op].some(
      (_, length) => length > last && readsFit(op, replay(done.slice(0, length))),
    );
  });

/** Weak causal consistency of registers: no read returns a write that its causal past overwrote. */
export function isCausal(operations: readonly Generated[]): boolean {
  const reads = operations.filter((op) => op.status === 'ok' && op.steps[0]![0] === 'r');
  const listWrites = (read: Generated): Generated[] =>
    operations.filter((op) => op.status !== 'fail' && listWritten(op)[0] === read.steps[0]![1]);
  const fits = (sources: readonly (Generated | undefined)[]): boolean => {
    const next = reads[sources.length];
    if (next !== undefined) {
      const value = next.steps[0]![2];
      const writers = listWrites(next).filter(({ steps }) => steps[0]![2] === value);
      return (value === null ? [undefined] : writers).some((writer) => fits([...sources, writer]));
    }
    const findPast = (op: Generated, past = new Set<Generated>()): Set<Generated> => {
      for (const other of operations)
        if (!past.has(other) && (inClient(other, op) || sources[reads.indexOf(op)] === other))
          findPast(other, past.add(other));
      return past;
    };
    return reads.every((read, index) => {
      const [past, source] = [findPast(read), sources[index]];
      return (
        !past.has(read) &&
        !listWrites(read).some(
          (write) => past.has(write) && (source === undefined || findPast(write).has(source)),
        )
      );
    });
  };
  return fits([]);
}
