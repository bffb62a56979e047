import { describe, expect, it } from 'vitest';

import { ReservationStore } from '../../../../src/protocols/transactions/tcc/reservation-store.ts';

/** One delivered message: the branch and the call. */
type Delivery = `${'debit' | 'credit'} ${'try' | 'confirm' | 'cancel'}`;

const CHANGE = {
  debit: [{ account: 'x', delta: -30 }],
  credit: [{ account: 'y', delta: 30 }],
} as const;

/** Two services that receive the calls of one transaction in any order. */
class TwoBranches {
  readonly debit = new ReservationStore(100, 0);
  readonly credit = new ReservationStore(100, 0);
  readonly reserved = new Set<string>();

  deliver(delivery: Delivery): void {
    const [branch, call] = delivery.split(' ') as [
      'debit' | 'credit',
      'try' | 'confirm' | 'cancel',
    ];
    const store = this[branch];
    if (call === 'try') {
      if (store.tryReserve('g', CHANGE[branch]).ok) this.reserved.add(branch);
    } else if (call === 'confirm') store.confirm('g', CHANGE[branch]);
    else store.cancel('g');
  }

  /** Returns the final amounts of x and y and the number of remaining reservations. */
  end(): readonly [number, number, number] {
    return [
      this.debit.amount('x'),
      this.credit.amount('y'),
      this.debit.frozen.size + this.credit.frozen.size,
    ];
  }
}

/** Yields every permutation of every subset of `deliveries` that contains each of `needed`. */
function* orders(
  deliveries: readonly Delivery[],
  needed: readonly Delivery[],
): Generator<Delivery[]> {
  function* extend(chosen: Delivery[], rest: readonly Delivery[]): Generator<Delivery[]> {
    if (needed.every((one) => chosen.includes(one))) yield chosen;
    const next = [...new Set(rest)];
    for (const one of next) {
      const left = [...rest];
      left.splice(left.indexOf(one), 1);
      yield* extend([...chosen, one], left);
    }
  }
  yield* extend([], deliveries);
}

const twice = (deliveries: readonly Delivery[]): Delivery[] => [...deliveries, ...deliveries];

describe('two branches under every combination of loss, duplication and reordering', () => {
  it('a cancelled transaction has no effect', () => {
    const cancels: Delivery[] = ['debit cancel', 'credit cancel'];
    let explored = 0;
    for (const order of orders(twice(['debit try', 'credit try', ...cancels]), cancels)) {
      const branches = new TwoBranches();
      for (const delivery of order) branches.deliver(delivery);
      if (branches.end().join() !== '100,100,0')
        expect.fail(`${order.join(', ')}: ${branches.end().join()}`);
      explored += 1;
    }
    expect(explored).toBeGreaterThan(2_000);
  });

  it('a confirmed transaction moves the money exactly once', () => {
    const tries: Delivery[] = ['debit try', 'credit try'];
    const confirms: Delivery[] = ['debit confirm', 'credit confirm'];
    let explored = 0;
    // The decision is made once both have reserved, but a duplicate Try may still be in flight.
    for (const first of orders(tries, tries))
      for (const rest of orders(twice([...tries.slice(0, 2), ...confirms]), confirms)) {
        const branches = new TwoBranches();
        for (const delivery of [...first, ...rest]) branches.deliver(delivery);
        expect(branches.reserved.size).toBe(2);
        if (branches.end().join() !== '70,130,0')
          expect.fail(`${rest.join(', ')}: ${branches.end().join()}`);
        explored += 1;
      }
    expect(explored).toBeGreaterThan(2_000);
  });

  it('a debit without funds reserves nothing, and its Cancel is an empty rollback', () => {
    const store = new ReservationStore(10, 0);
    expect(store.tryReserve('g', CHANGE.debit)).toEqual({ ok: false, write: null });
    expect(store.cancel('g')).toEqual({ ok: true, write: 'suspended' });
    expect(store.tryReserve('g', [{ account: 'x', delta: -1 }]).ok).toBe(false);
    expect(store.amount('x')).toBe(10);
  });
});
