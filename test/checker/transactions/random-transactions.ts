import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { History } from '../../../src/history/history.ts';
import type { RandomStream } from '../../../src/sim/engine/random.ts';

type Step = [f: string, key: number, value: unknown];

interface Plan {
  readonly process: number;
  readonly status: 'ok' | 'fail' | 'info';
  readonly steps: Step[];
  /** Whether its writes are visible to other transactions. */
  readonly applied: boolean;
  /** The event position at which it takes effect. */
  at: number;
}

/**
 * Generates a small random transactional history. A store applies each transaction atomically,
 * within its interval in half of the histories. Most reads are correct. The others return arbitrary
 * values of the key, including stale, future, own and aborted writes.
 */
export function randomTransactions(
  random: RandomStream,
  kind: 'list-append' | 'rw-register',
  size: { transactions: number; keys: number; processes: number },
): History {
  const lists = kind === 'list-append';
  const plans: Plan[] = [];
  const events: { plan: Plan; ends: boolean }[] = [];
  const open = new Map<number, Plan>();
  const dead = new Set<number>();
  let fresh = 1;
  while (plans.length < size.transactions || open.size > 0) {
    const process = random.below(size.processes + dead.size);
    if (dead.has(process)) continue;
    const running =
      open.get(process) ?? (plans.length < size.transactions ? undefined : [...open.values()][0]);
    if (running !== undefined) {
      open.delete(running.process);
      events.push({ plan: running, ends: true });
      if (running.status === 'info') dead.add(running.process);
      continue;
    }
    const roll = random.below(16);
    const status = roll === 0 ? 'fail' : roll === 1 ? 'info' : 'ok';
    const steps = Array.from({ length: 1 + random.below(4) }, (): Step => {
      const key = random.below(size.keys);
      if (random.below(2) === 0) return ['r', key, null];
      return [lists ? 'append' : 'w', key, fresh++];
    });
    if (!lists && random.below(40) === 0) steps.push(...steps.filter(([f]) => f === 'w'));
    const applied = status === 'ok' || random.below(status === 'fail' ? 8 : 2) === 0;
    const plan = { process, status, steps, applied, at: 0 } as const;
    plans.push(plan);
    open.set(process, plan);
    events.push({ plan, ends: false });
  }
  const inTime = random.below(2) === 0;
  for (const plan of plans) {
    const first = events.findIndex((event) => event.plan === plan);
    const last = events.findLastIndex((event) => event.plan === plan);
    plan.at = inTime ? first + random.below(last - first + 1) : random.below(events.length);
  }
  fillResults(random, plans, lists, [0, 12, 4][random.below(3)]!);
  const builder = new HistoryBuilder();
  for (const { plan, ends } of events)
    if (ends) builder.complete(plan.process, plan.status, plan.steps);
    else
      builder.invoke(
        plan.process,
        'txn',
        undefined,
        plan.steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]),
      );
  return builder.build();
}

/** Fills in the results of the reads. One read in `noise` is wrong, or none if it is 0. */
function fillResults(
  random: RandomStream,
  plans: readonly Plan[],
  lists: boolean,
  noise: number,
): void {
  const everything = (key: number): unknown[] =>
    plans.flatMap(({ steps }) =>
      steps.filter(([f, k]) => f !== 'r' && k === key).map(([, , v]) => v),
    );
  const state = new Map<number, unknown[]>();
  for (const plan of [...plans].sort((a, b) => a.at - b.at)) {
    const before = new Map(state);
    for (const step of plan.steps) {
      const [f, key, value] = step;
      const now = state.get(key) ?? [];
      if (f !== 'r') state.set(key, [...now, value]);
      else if (noise > 0 && random.below(noise) === 0) {
        const corrupted = corruptRead(random, now, everything(key));
        step[2] = lists ? corrupted : (corrupted.at(-1) ?? null);
      } else step[2] = lists ? now : (now.at(-1) ?? null);
    }
    if (!plan.applied) for (const key of state.keys()) state.set(key, before.get(key) ?? []);
  }
}

function corruptRead(random: RandomStream, now: unknown[], all: unknown[]): unknown[] {
  switch (random.below(5)) {
    case 0:
      return now.slice(0, random.below(now.length + 1));
    case 1:
      return now.filter(() => random.below(3) > 0);
    case 2:
      return [...now, ...all.filter((value) => !now.includes(value)).slice(0, 1 + random.below(2))];
    case 3:
      return random.below(8) === 0 ? [99] : all.slice(0, random.below(all.length + 1));
    default:
      return all.length === 0 ? [] : [all[random.below(all.length)]];
  }
}

export function describeTransactions(history: History): string {
  return history
    .operations()
    .map(
      (op) =>
        `#${String(op.index)} p${String(op.process)} [${String(op.invoke)}-${String(op.complete)}] ${op.status} ${JSON.stringify(op.status === 'ok' ? op.output : op.input)}`,
    )
    .join('\n');
}
