import { describe, expect, it } from 'vitest';

import { ReservationStore } from '../../../../src/protocols/transactions/tcc/reservation-store.ts';

const CHANGES = [{ account: 'x', delta: -30 }];

describe('a TCC service with invalid calls', () => {
  it('rejects a Confirm without a Try and changes nothing', () => {
    const store = new ReservationStore(100, 10);
    expect(store.confirm('unknown', CHANGES)).toEqual({ ok: false, write: null });
    expect([store.amount('x'), store.frozen.size]).toEqual([100, 0]);
  });

  it('rejects a Confirm after a Cancel, and a Cancel after a Confirm', () => {
    const cancelled = new ReservationStore(100, 10);
    cancelled.tryReserve('g', CHANGES);
    cancelled.cancel('g');
    expect(cancelled.confirm('g', CHANGES).ok).toBe(false);
    expect(cancelled.amount('x')).toBe(100);
    const confirmed = new ReservationStore(100, 10);
    confirmed.tryReserve('g', CHANGES);
    confirmed.confirm('g', CHANGES);
    expect(confirmed.cancel('g').ok).toBe(false);
    expect(confirmed.amount('x')).toBe(70);
  });
});
