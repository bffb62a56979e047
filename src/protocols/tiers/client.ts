import { Balancer } from '../../resilience/balancer.ts';
import type { Task } from '../../sim/engine/env.ts';
import type { ClientContext, ClientProgram, OperationRequest, Outcome } from '../kit/protocol.ts';
import type { Target } from './caller.ts';
import type { TiersConfig } from './config.ts';
import { answerIn, type Answer, type Request } from './messages.ts';
import type { TiersMonitor } from './monitor.ts';

type Context = ClientContext<TiersConfig, TiersMonitor>;

/**
 * One client node that stands for many concurrent users. It sends each request to the first tier,
 * through a load balancer or to the key's shard, with a timeout.
 */
export class TiersClient implements ClientProgram {
  readonly #context: Context;
  readonly #first: Target;
  readonly #balancer: Balancer;
  #asked = 0;

  constructor(context: Context, first: Target) {
    const { env, config } = context;
    this.#context = context;
    this.#first = first;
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
    return { asked: this.#asked };
  }

  perform(operation: OperationRequest, token: number): void {
    this.#context.env.spawn(this.#ask(operation, token));
  }

  *#ask({ f, key, value }: OperationRequest, token: number): Task {
    const { env, config, monitor } = this.#context;
    const name = key ?? '';
    const { servers, placeOf } = this.#first;
    const server = placeOf === null ? this.#balancer.begin() : placeOf(name);
    this.#asked += 1;
    const request: Request =
      f === 'read'
        ? { type: 'Read', key: name, cause: 'asked' }
        : {
            type: 'Write',
            key: name,
            value,
            id: `${env.name}/${env.incarnation}/${this.#asked}`,
          };
    monitor?.asks();
    const result = yield* env.call<Answer>(servers[server]!, request, config.timeoutUs);
    const answer = answerIn(result);
    if (placeOf === null) this.#balancer.end(server, answer.status === 'ok');
    monitor?.answered(name, answer);
    this.#context.complete(token, outcomeOf(answer, f));
  }
}

function outcomeOf({ status, value, reason }: Answer, f: string): Outcome {
  if (status === 'ok') return f === 'read' ? { type: 'ok', value } : { type: 'ok' };
  return { type: status === 'refused' ? 'fail' : 'info', error: reason ?? status };
}
