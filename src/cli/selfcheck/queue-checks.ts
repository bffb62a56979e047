import { defineProtocol } from '../../protocols/index.ts';
import { compileScenario, runScenario } from '../../scenario/index.ts';
import {
  createLatencySampler,
  type Message,
  type NodeEnv,
  type NodeProgram,
} from '../../sim/index.ts';
import type { TheoryCheck } from './theory-check.ts';

const ARRIVALS = 12_000;
/** The first requests are ignored, because the queue starts empty. */
const WARM_UP = 1_000;
const MEAN_GAP_US = 1_250;

interface TimedRequest extends Message {
  readonly sentUs: number;
}

/** A server that sends itself 800 Poisson requests per second and records each response time. */
class SelfLoadingServer implements NodeProgram {
  readonly sojournsUs: number[] = [];
  readonly #env: NodeEnv;
  readonly #gap = createLatencySampler({ kind: 'exponential', minUs: 0, meanUs: MEAN_GAP_US });
  #sent = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  onStart(): void {
    this.#env.setTimer('ask', this.#gap(this.#env.random('gap')));
  }

  onTimer(): void {
    const env = this.#env;
    const message: TimedRequest = { type: 'Ask', sentUs: env.wallUs() };
    env.send(env.id, message);
    this.#sent += 1;
    if (this.#sent < ARRIVALS) this.onStart();
  }

  onMessage(_from: number, message: Message): void {
    this.sojournsUs.push(this.#env.wallUs() - (message as TimedRequest).sentUs);
  }
}

const asking = defineProtocol({
  name: 'asking',
  nodes: {
    createServer: ({ env }) => new SelfLoadingServer(env),
    createClient: () => ({ perform: () => undefined }),
  },
  workload: { operations: [] },
  checks: { model: null },
});

/** Returns the response times of a server with this capacity. */
function sojournsUs(capacity: string, seed: string): readonly number[] {
  const file = [
    'name: asking',
    'title: a server that sends requests to itself',
    'protocol: asking',
    'topology: { servers: 1 }',
    'duration: 30s',
    'liveness: none',
    'script: []',
    `capacity: ${capacity}`,
  ].join('\n');
  const { world } = runScenario(compileScenario(file, 'asking.yaml', { asking }), { seed });
  return (world.simulation.hosts[0]!.program as SelfLoadingServer).sojournsUs;
}

const measureMeanMs =
  (capacity: string) =>
  (seed: string): number => {
    const all = sojournsUs(capacity, seed).slice(WARM_UP);
    return all.reduce((sum, us) => sum + us, 0) / all.length / 1_000;
  };

const measureLossRate =
  (capacity: string) =>
  (seed: string): number =>
    1 - sojournsUs(capacity, seed).length / ARRIVALS;

/** Formulas from Kleinrock, Queueing Systems I (1975). λ is 800 per second. */
export const QUEUE_CHECKS: readonly TheoryCheck[] = [
  {
    what: 'M/M/1 at 80% utilization: mean response time',
    unit: 'ms',
    theory: 5,
    formula: '1 / (μ - λ)',
    measure: measureMeanMs('{ service: { exponential: { mean: 1ms } } }'),
  },
  {
    what: 'M/D/1 at 80% utilization: mean response time',
    unit: 'ms',
    theory: 3,
    formula: '1/μ + ρ / (2μ (1 - ρ))',
    measure: measureMeanMs('{ service: 1ms }'),
  },
  {
    what: 'M/M/4 at 80% utilization: mean response time',
    unit: 'ms',
    theory: 4 + 0.5964 * 5,
    formula: '1/μ + C(4, 3.2) / (4μ - λ), Erlang C',
    measure: measureMeanMs('{ slots: 4, service: { exponential: { mean: 4ms } } }'),
  },
  {
    what: 'M/M/1/10 at 80% utilization: fraction of requests rejected',
    unit: 'share',
    theory: 0.02349,
    formula: '(1 - ρ) ρ^10 / (1 - ρ^11)',
    measure: measureLossRate('{ service: { exponential: { mean: 1ms } }, queue: 9 }'),
  },
  {
    what: 'M/M/10/10 with an offered load of 8: fraction of requests rejected',
    unit: 'share',
    theory: 0.1217,
    formula: 'B(10, 8), Erlang B',
    measure: measureLossRate('{ slots: 10, service: { exponential: { mean: 10ms } }, queue: 0 }'),
  },
];
