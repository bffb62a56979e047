import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { replication } from '../../../src/protocols/replication/index.ts';
import type {
  Answer,
  Connected,
  Request,
  Status,
} from '../../../src/protocols/replication/messages.ts';
import type { Replica } from '../../../src/protocols/replication/primary/replica.ts';
import { buildWorld, handingOut, type BuiltWorld } from '../../sim/support/build-world.ts';
import { PLACES, type Copies, type Place, type Story, type Told } from './story.ts';

const KEY = 'x';
const SECOND_US = 1_000_000;
/** A write that has no response after this time counts as blocked. */
const WAITS_US = 10 * SECOND_US;
const PATIENCE_US = 60 * SECOND_US;
const STEP_US = 10_000;

const TOLD: Readonly<Record<Exclude<Status, 'ok'>, Told>> = {
  compare: 'refused',
  refused: 'refused',
  lost: 'refused',
  closed: 'refused',
  unknown: 'too few copies',
};

/** Three simulated servers of `protocol: replication`, driven step by step by a test case. */
export class SimulatedCopies implements Copies {
  readonly #world: BuiltWorld;
  readonly #effect = { count: 0 };
  #client!: NodeEnv;
  #waiting: readonly Answer[] = [];

  constructor({ system, config, isSoonOver = false }: Story) {
    const failover = isSoonOver ? { failoverAfter: '1m' } : {};
    const parsed = replication.parseConfig({ system, ...failover, ...config }, PLACES.length);
    const servers = PLACES.map((_, id) => id);
    const server = (env: NodeEnv) =>
      replication.createServer({ env, config: parsed, servers, monitor: null, bug: null });
    this.#world = buildWorld({
      nodes: {
        a: server,
        b: server,
        c: server,
        client: handingOut((env) => {
          this.#client = env;
        }),
      },
      disk: { syncLatency: { kind: 'constant', us: 100 }, unsynced: 'none' },
      trace: 'off',
    });
    this.#pass(SECOND_US);
  }

  #pass(forUs: number): void {
    const { simulation } = this.#world;
    const untilUs = simulation.nowUs + forUs;
    simulation.control(untilUs, 'passed', () => undefined);
    simulation.run({ untilUs });
  }

  #until(what: string, isSo: () => boolean, patienceUs = PATIENCE_US): void {
    for (let leftUs = patienceUs; !isSo(); leftUs -= STEP_US) {
      if (leftUs <= 0) throw new Error(`timed out waiting until ${what}`);
      this.#pass(STEP_US);
    }
  }

  #replica(at: Place): Replica {
    return this.#host(at).program as Replica;
  }

  #host(at: Place): BuiltWorld['hosts'][number] {
    return this.#world.hosts[PLACES.indexOf(at)]!;
  }

  /** Sends a request on a new connection. The response is appended to the returned list. */
  #ask(at: Place, f: string, value: unknown, key = KEY): readonly Answer[] {
    const { simulation } = this.#world;
    const answers: Answer[] = [];
    const env = this.#client;
    const to = PLACES.indexOf(at);
    simulation.control(simulation.nowUs, f, () => {
      env.spawn(
        (function* () {
          const opened = yield* env.call<Connected>(to, { type: 'Connect' }, SECOND_US);
          if (!opened.ok) return;
          const { connection } = opened.message;
          const asked: Request = {
            type: 'Request',
            connection,
            sequence: 1,
            f,
            key,
            value,
            isForPrimary: false,
            seen: null,
          };
          const result = yield* env.call<Answer>(to, asked, PATIENCE_US);
          if (result.ok) answers.push(result.message);
        })(),
      );
    });
    return answers;
  }

  write(at: Place, value: string): Promise<Told> {
    return Promise.resolve(this.#write(at, value));
  }

  #write(at: Place, value: string, key = KEY): Told {
    const answers = this.#ask(at, 'write', value, key);
    for (let leftUs = WAITS_US; answers.length === 0 && leftUs > 0; leftUs -= STEP_US)
      this.#pass(STEP_US);
    if (answers.length > 0) return toldBy(answers[0]!);
    this.#waiting = answers;
    return 'waits';
  }

  tells(at: Place, told: Told): Promise<void> {
    this.#until(`a write to ${at} returns ${told}`, () => this.#write(at, '', 'other') === told);
    return Promise.resolve();
  }

  answered(): Promise<Told> {
    this.#until('the write completes', () => this.#waiting.length > 0);
    return Promise.resolve(toldBy(this.#waiting[0]!));
  }

  read(at: Place): Promise<string> {
    const answers = this.#ask(at, 'read', null);
    this.#until(`${at} responds`, () => answers.length > 0);
    const { status, value } = answers[0]!;
    return Promise.resolve(status === 'ok' ? ((value as string | null) ?? 'none') : status);
  }

  async shows(at: Place, value: string): Promise<void> {
    for (let leftUs = PATIENCE_US; (await this.read(at)) !== value; leftUs -= STEP_US) {
      if (leftUs <= 0) throw new Error(`timed out waiting until ${at} shows ${value}`);
      this.#pass(STEP_US);
    }
  }

  holdUp(copy: Place): Promise<void> {
    this.#links(copy, (from, to) => {
      this.#world.network.cut(from, to, this.#effect);
    });
    return Promise.resolve();
  }

  letGo(copy: Place): Promise<void> {
    this.#links(copy, (from, to) => {
      this.#world.network.uncut(from, to, this.#effect);
    });
    return Promise.resolve();
  }

  #links(copy: Place, change: (from: number, to: number) => void): void {
    const to = PLACES.indexOf(copy);
    for (const from of PLACES.keys()) if (from !== to) change(from, to);
  }

  pause(at: Place): Promise<void> {
    this.#host(at).pause();
    return Promise.resolve();
  }

  resume(at: Place): Promise<void> {
    this.#host(at).resume();
    return Promise.resolve();
  }

  /** Nothing to do, because the simulation does not run between the steps of a test case. */
  beIdle(): Promise<void> {
    return Promise.resolve();
  }

  kill(at: Place): Promise<void> {
    this.#host(at).crash('process-kill');
    return Promise.resolve();
  }

  restart(at: Place): Promise<void> {
    this.#world.simulation.start(PLACES.indexOf(at));
    this.#pass(STEP_US);
    return Promise.resolve();
  }

  loseData(at: Place): Promise<void> {
    this.#world.disks.powerLoss(PLACES.indexOf(at));
    return this.restart(at);
  }

  successor(): Promise<Place> {
    const next = (): Place | undefined =>
      PLACES.find(
        (one) =>
          one !== 'a' && this.#host(one).status === 'up' && this.#replica(one).role === 'primary',
      );
    this.#until('another server takes writes', () => next() !== undefined);
    return Promise.resolve(next()!);
  }

  follows(at: Place): Promise<void> {
    this.#until(`${at} follows`, () => {
      const { role, primary } = this.#replica(at);
      return role === 'replica' && primary !== null;
    });
    return Promise.resolve();
  }

  end(): Promise<void> {
    return Promise.resolve();
  }
}

function toldBy({ status }: Answer): Told {
  return status === 'ok' ? 'done' : TOLD[status];
}
