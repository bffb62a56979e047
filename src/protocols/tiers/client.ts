import { Balancer } from '../../resilience/index.ts';
import type { Task } from '../../sim/index.ts';
import type { ClientContext, ClientProgram, OperationRequest, Outcome } from '../kit/protocol.ts';
import type { Target } from './caller.ts';
import type { TiersConfig } from './config.ts';
import { TierHealthMarks } from './health-marks.ts';
import { getResponse, type TierResponse, type Request } from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { FencedCaller } from './write-fence.ts';

type Context = ClientContext<TiersConfig, TiersMonitor>;

/**
 * One client node that stands for many concurrent users. It sends each request to the first tier,
 * through a load balancer or to the key's shard, with a timeout.
 */
export class TiersClient implements ClientProgram {
  readonly #context: Context;
  readonly #first: Target;
  readonly #balancer: Balancer;
  readonly #health: TierHealthMarks;
  readonly #fencedCaller: FencedCaller;
  #requestCount = 0;

  constructor(context: Context, first: Target) {
    const { env, config } = context;
    this.#context = context;
    this.#first = first;
    this.#fencedCaller = new FencedCaller(env);
    this.#health = new TierHealthMarks(env, first.name);
    this.#balancer = new Balancer(
      first.servers.length,
      { policy: config.balancer, ejection: null },
      env.random('balancer'),
      () => env.monotonicUs(),
    );
  }

  get role(): string {
    return 'client';
  }

  describe(): unknown {
    return { asked: this.#requestCount };
  }

  perform(operation: OperationRequest, token: number): void {
    this.#context.env.spawn(this.#request(operation, token));
  }

  *#request({ f, key, value }: OperationRequest, token: number): Task {
    const { env, config, monitor } = this.#context;
    const name = key ?? '';
    const { servers, findShard } = this.#first;
    const server = findShard === null ? this.#balancer.begin() : findShard(name);
    this.#requestCount += 1;
    const request: Request =
      f === 'read'
        ? { type: 'Read', key: name, cause: 'asked' }
        : {
            type: 'Write',
            key: name,
            value,
            id: `${env.name}/${env.incarnation}/${this.#requestCount}`,
          };
    monitor?.requested();
    const sentUs = env.monotonicUs();
    const result = yield* this.#fencedCaller.call(servers[server]!, request, config.timeoutUs);
    const response = getResponse(result);
    if (findShard === null) this.#balancer.end(server, response.status === 'ok');
    this.#health.record(response);
    if (response.status !== 'ok' && response.reason !== null)
      monitor?.failures.record(response.reason, env.monotonicUs() - sentUs);
    monitor?.responded(name, response);
    this.#context.complete(token, toOutcome(response, f));
  }
}

function toOutcome({ status, value, reason }: TierResponse, f: string): Outcome {
  if (status === 'ok') return f === 'read' ? { type: 'ok', value } : { type: 'ok' };
  return { type: status === 'refused' ? 'fail' : 'info', error: reason ?? status };
}
