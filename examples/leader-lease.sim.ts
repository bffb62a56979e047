import {
  simulation,
  type Message,
  type NodeEnv,
  type RunningSimulation,
  type Task,
} from 'splitbrain';

const LEASE_US = 200_000;
/** Shorter than the lease, because each clock can drift by 10%: 0.8 / 0.9 < 1 / 1.1. */
const TRUSTED_US = 160_000;

type Answer = Message & { readonly type: 'granted' | 'refused' };

/**
 * Grants the lease to one node at a time. It persists nothing, so after a restart it waits until
 * any old lease has expired.
 */
class Registry {
  holder: number | null = null;
  #untilUs: number;
  readonly #env: NodeEnv;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#untilUs = env.monotonicUs() + LEASE_US;
  }

  onMessage(from: number, _message: Message, replyTo: number): void {
    const nowUs = this.#env.monotonicUs();
    const granted = nowUs >= this.#untilUs;
    if (granted) {
      this.holder = from;
      this.#untilUs = nowUs + LEASE_US;
    }
    this.#env.reply<Answer>(from, replyTo, { type: granted ? 'granted' : 'refused' });
  }
}

/** Requests the lease, leads while it is certainly valid, and requests it again. */
class Candidate {
  protected leadsUntilUs = 0;
  protected readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  /** Faults with `target: leader` select the node by this property. */
  get role(): 'leader' | 'follower' {
    return this.env.monotonicUs() < this.leadsUntilUs ? 'leader' : 'follower';
  }

  onStart(): void {
    this.env.spawn(this.#campaign());
  }

  *#campaign(): Task {
    for (;;) {
      const requestedUs = this.env.monotonicUs();
      const answer = yield* this.env.call<Answer>(0, { type: 'acquire' }, LEASE_US);
      if (answer.ok && answer.message.type === 'granted')
        this.leadsUntilUs = this.leaseStartUs(requestedUs) + TRUSTED_US;
      const restUs = Math.max(0, this.leadsUntilUs - this.env.monotonicUs());
      yield* this.env.sleep(restUs + this.env.random('pause').between(5_000, 30_000));
    }
  }

  /** The lease starts between the request and the response, so only the request time is safe. */
  protected leaseStartUs(requestedUs: number): number {
    return requestedUs;
  }
}

class LateCandidate extends Candidate {
  protected override leaseStartUs(): number {
    return this.env.monotonicUs();
  }
}

const leaders = (sim: RunningSimulation): string[] =>
  [...sim.running].flatMap(([name, node]) =>
    node instanceof Candidate && node.role === 'leader' ? [name] : [],
  );

export default simulation({
  name: 'leader-lease',
  title: 'Three nodes elect a leader with a lease',
  nodes: { registry: Registry, n: [Candidate, 3] },
  duration: '5s',
  faults: 'default',
  always: {
    'there are never two leaders': (sim) => {
      const now = leaders(sim);
      return now.length <= 1 || `${now.join(' and ')} are leaders at the same time`;
    },
  },
  eventually: {
    'a leader is elected': (sim) => leaders(sim).length === 1,
  },
  bugs: {
    'counts-from-the-answer': {
      mutation: 'the leader counts its lease from the response instead of the request',
      nodes: { n: LateCandidate },
    },
  },
});
