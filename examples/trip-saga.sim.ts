import { simulation, type Message, type NodeEnv, type Task } from 'splitbrain';

const PLANNER = 0;
const SERVICES = [1, 2, 3];

type Order = Message & { readonly type: 'book' | 'cancel'; readonly trip: string };
type Answer = Message & { readonly type: 'done' | 'refused' };

class Program {
  protected readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }
}

/** Runs a callback after all earlier writes are durable. */
class Durable extends Program {
  readonly #waiting: (() => void)[] = [];

  protected whenDurable(then: () => void): void {
    this.#waiting.push(then);
    this.env.disk.sync(0);
  }

  onSynced(): void {
    this.#waiting.shift()!();
  }
}

/**
 * Books flights, hotels or cars. Both requests are idempotent. A cancelled trip stays cancelled,
 * because its booking request can arrive late.
 */
class Service extends Durable {
  readonly trips = new Map<string, Order['type']>();

  onStart(): void {
    for (const { trip, type } of this.env.disk.read('orders') as Order[])
      this.trips.set(trip, type);
  }

  onMessage(from: number, { type, trip }: Order, replyTo: number): void {
    const before = this.trips.get(trip);
    const full = before === undefined && this.env.random('full').chance(150_000);
    const refused = type === 'book' && (before === 'cancel' || full);
    if (!refused && before !== type) {
      this.trips.set(trip, type);
      this.env.disk.append('orders', { type, trip });
    }
    this.whenDurable(() => {
      this.env.reply<Answer>(from, replyTo, { type: refused ? 'refused' : 'done' });
    });
  }
}

type Entry = readonly [trip: string, state: 'begun' | 'booked' | 'cancelled'];

/**
 * The saga orchestrator. It books a trip with all services or compensates all of them, and logs
 * unfinished trips.
 */
class Planner extends Durable {
  onStart(): void {
    const states = new Map(this.env.disk.read('log') as Entry[]);
    for (const [trip, state] of states) if (state === 'begun') this.env.spawn(this.#cancel(trip));
  }

  onMessage(from: number, { trip }: Order, replyTo: number): void {
    this.#note(trip, 'begun');
    this.whenDurable(() => {
      this.env.spawn(this.#book(trip, from, replyTo));
    });
  }

  *#book(trip: string, traveller: number, replyTo: number): Task {
    for (const service of SERVICES) {
      const order: Order = { type: 'book', trip };
      const answer = yield* this.env.call<Answer>(service, order, 100_000);
      // Without a response the booking may have succeeded, so it must be compensated too.
      if (!answer.ok || answer.message.type === 'refused') {
        yield* this.#cancel(trip);
        this.env.reply<Answer>(traveller, replyTo, { type: 'refused' });
        return;
      }
    }
    this.#note(trip, 'booked');
    this.whenDurable(() => {
      this.env.reply<Answer>(traveller, replyTo, { type: 'done' });
    });
  }

  *#cancel(trip: string): Task {
    const order: Order = { type: 'cancel', trip };
    for (const service of SERVICES)
      while (!(yield* this.env.call<Answer>(service, order, 100_000)).ok);
    this.#note(trip, 'cancelled');
  }

  #note(...entry: Entry): void {
    this.env.disk.append('log', entry);
  }
}

class ForgetfulPlanner extends Planner {
  override onStart(): void {
    // The bug: unfinished trips in the log are never compensated.
  }
}

class Traveller extends Program {
  readonly confirmed: string[] = [];

  onStart(): void {
    this.env.spawn(this.#travel());
  }

  *#travel(): Task {
    for (let number = 1; number <= 15; number += 1) {
      const order: Order = { type: 'book', trip: `${this.env.name}-${number}` };
      const answer = yield* this.env.call<Answer>(PLANNER, order, 500_000);
      if (answer.ok && answer.message.type === 'done') this.confirmed.push(order.trip);
      yield* this.env.sleep(this.env.random('think').between(1_000, 200_000));
    }
  }
}

const bookings = (services: readonly Service[], trip: string): number =>
  services.filter(({ trips }) => trips.get(trip) === 'book').length;

export default simulation({
  name: 'trip-saga',
  title: 'A saga books a trip with three services, or cancels all three',
  nodes: { planner: Planner, service: [Service, SERVICES.length], t: [Traveller, 2] },
  clients: ['t'],
  faults: 'default',
  eventually: {
    'every trip is fully booked or fully cancelled': (sim) => {
      const services = sim.nodes<Service>('service');
      const trips = new Set(services.flatMap((service) => [...service.trips.keys()]));
      const half = [...trips].find((trip) => ![0, 3].includes(bookings(services, trip)));
      return half === undefined || `${half} has ${bookings(services, half)} of 3 bookings`;
    },
    'every confirmed trip is booked': (sim) => {
      const promised = sim.nodes<Traveller>('t').flatMap(({ confirmed }) => confirmed);
      return promised.every((trip) => bookings(sim.nodes<Service>('service'), trip) === 3);
    },
  },
  bugs: {
    'forgets-after-a-crash': {
      mutation: 'after a crash, the planner does not cancel the unfinished trips in its log',
      nodes: { planner: ForgetfulPlanner },
    },
  },
});
