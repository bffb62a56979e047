import { simulation, type Message, type NodeEnv, type Rule, type Task } from 'splitbrain';

const MEMBERS = 4;
const SUSPICION_US = 300_000;
const WEIGHT = { alive: 0, suspect: 1, dead: 2 } as const;

/**
 * The gossiped state of a member. Only the member itself raises its incarnation, to refute a
 * suspicion.
 */
interface Rumour {
  readonly incarnation: number;
  readonly state: keyof typeof WEIGHT;
}
type Gossip = Message & { readonly rumours: readonly Rumour[] };

/** Detects failures with pings that carry gossip, as SWIM does (without indirect pings). */
class Member {
  rumours: readonly Rumour[] = Array.from({ length: MEMBERS }, () => ({
    incarnation: 0,
    state: 'alive',
  }));
  protected readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  onStart(): void {
    this.env.spawn(this.#ping());
  }

  *#ping(): Task {
    const others = this.rumours.map((_, id) => id).filter((id) => id !== this.env.id);
    for (;;) {
      yield* this.env.sleep(this.env.random('ping').between(20_000, 40_000));
      // Dead members are pinged too, because they may have restarted.
      const peer = this.env.random('peer').pick(others);
      const ping: Gossip = { type: 'ping', rumours: this.rumours };
      const answer = yield* this.env.call<Gossip>(peer, ping, 50_000);
      if (answer.ok) this.#hear(answer.message);
      else if (this.rumours[peer]!.state === 'alive') {
        this.#believe(peer, { ...this.rumours[peer]!, state: 'suspect' });
        this.env.setTimer(String(peer), SUSPICION_US);
      }
    }
  }

  onTimer(peer: string): void {
    const rumour = this.rumours[Number(peer)]!;
    if (rumour.state === 'suspect') this.#believe(Number(peer), { ...rumour, state: 'dead' });
  }

  onMessage(from: number, message: Gossip, replyTo: number): void {
    this.#hear(message);
    this.env.reply<Gossip>(from, replyTo, { type: 'alive', rumours: this.rumours });
  }

  #hear({ rumours }: Gossip): void {
    for (const [id, rumour] of rumours.entries()) {
      const known = this.rumours[id]!;
      if (id !== this.env.id) {
        if (this.isNews(rumour, known)) this.#believe(id, rumour);
      } else if (rumour.state !== 'alive' && rumour.incarnation >= known.incarnation)
        this.#believe(id, this.refute(rumour));
    }
  }

  #believe(member: number, rumour: Rumour): void {
    this.rumours = this.rumours.with(member, rumour);
  }

  /** A higher incarnation wins. Within one incarnation, the worse state wins. */
  protected isNews(rumour: Rumour, known: Rumour): boolean {
    if (rumour.incarnation !== known.incarnation) return rumour.incarnation > known.incarnation;
    return WEIGHT[rumour.state] > WEIGHT[known.state];
  }

  protected refute({ incarnation }: Rumour): Rumour {
    return { incarnation: incarnation + 1, state: 'alive' };
  }
}

class MeekMember extends Member {
  protected override refute({ incarnation }: Rumour): Rumour {
    return { incarnation, state: 'alive' };
  }
}

class GullibleMember extends Member {
  protected override isNews(): boolean {
    return true;
  }
}

/** Checks that the incarnations known to each running member never decrease. */
function neverForgets(): Readonly<Record<string, Rule>> {
  const before = new WeakMap<Member, readonly Rumour[]>();
  return {
    'known incarnations never decrease': (sim) =>
      sim.nodes<Member>('m').every((member) => {
        const { rumours } = member;
        const known = before.get(member) ?? rumours;
        before.set(member, rumours);
        return rumours.every(({ incarnation }, id) => incarnation >= known[id]!.incarnation);
      }),
  };
}

export default simulation({
  name: 'membership',
  title: 'Four members gossip about who is alive',
  nodes: { m: [Member, MEMBERS] },
  duration: '4s',
  faults: 'default',
  always: neverForgets,
  eventually: {
    'every member is known to be alive': (sim) =>
      sim
        .nodes<Member>('m')
        .every(({ rumours }) => rumours.every(({ state }) => state === 'alive')),
  },
  bugs: {
    'refutes-without-incarnation': {
      mutation: 'a member refutes its death without raising its incarnation',
      nodes: { m: MeekMember },
    },
    'believes-the-last-word': {
      mutation: 'the last rumour received wins, so an old one can revive a dead member',
      nodes: { m: GullibleMember },
    },
  },
});
