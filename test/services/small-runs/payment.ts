import { simulation } from '../../../src/api/index.ts';
import type { Subject } from '../../../src/search/index.ts';
import type { NodeEnv } from '../../../src/sim/index.ts';

/** Books a payment once. The forgetful one recognizes a copy only until it restarts. */
class Bank {
  readonly env: NodeEnv;
  isPaid: boolean;

  constructor(env: NodeEnv, isForgetful: boolean) {
    this.env = env;
    this.isPaid = !isForgetful && this.bookings > 0;
  }

  get bookings() {
    return this.env.disk.read('ledger').length;
  }

  onMessage() {
    if (!this.isPaid) this.env.disk.append('ledger', 1);
    this.isPaid = true;
  }
}

/** One message, so that every pair of faults takes a moment. */
export function definePayment(isForgetful: boolean, options = {}): Subject {
  const { scenario, protocol } = simulation({
    name: 'payment',
    nodes: {
      bank: (env) => new Bank(env, isForgetful),
      shop: (env) => ({
        onStart: () => {
          env.send(0, { type: 'pay' });
        },
      }),
    },
    duration: '100ms',
    always: { 'booked once': (sim) => sim.nodes<Bank>('bank').every((bank) => bank.bookings <= 1) },
    ...options,
  });
  return { document: scenario, file: 'payment.ts', protocols: { payment: protocol } };
}
