import { simulation, type Message, type NodeEnv } from 'splitbrain';

interface Numbered extends Message {
  number: string;
}

/** The node under test. It assigns a number to each order. */
export class Desk {
  orders = 0;
  env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  onMessage(from: number, _message: Message, replyTo: number) {
    this.orders += 1;
    // The bug: after a crash, the counter starts at 1 again. To fix it, include the restart count:
    // const number = `${this.env.incarnation}-${this.orders}`;
    const number = `${this.orders}`;
    this.env.reply(from, replyTo, { type: 'number', number });
  }
}

/** Places orders in a loop and remembers their numbers. */
export class Customer {
  numbers: string[] = [];
  env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  async onStart() {
    while (true) {
      // Node 0 is the desk. Times are in microseconds.
      const answer = await this.env.callAsync<Numbered>(0, { type: 'order' }, 100_000);
      if (answer.ok) this.numbers.push(answer.message.number);
      await this.env.sleepAsync(50_000);
    }
  }
}

/** The nodes and the faults. Each seed picks different crashes, partitions, slow disks and more. */
export const shop = {
  nodes: { desk: Desk, customer: [Customer, 2] },
  clients: ['customer'],
  faults: 'default',
} as const;

/** The invariant. Returns true if it holds, or a message that describes the violation. */
export function numbersDiffer(customers: Customer[]) {
  const given = new Set<string>();
  for (const { numbers } of customers)
    for (const number of numbers) {
      if (given.has(number)) return `two orders have the number ${number}`;
      given.add(number);
    }
  return true;
}

/**
 * The same simulation for the command line: pass this file to `splitbrain fuzz`, `run` or `report`.
 */
export const orderNumbers = simulation({
  name: 'order-numbers',
  ...shop,
  always: { 'numbers differ': (sim) => numbersDiffer(sim.nodes('customer')) },
});
