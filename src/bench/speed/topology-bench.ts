import { compileSource, runScenarioAsync, type Scenario } from '../../scenario/index.ts';
import { hasPostgres } from '../../services/servers/index.ts';
import { median, packageUrl } from '../../util/index.ts';
import { type Metrics } from './engine-bench.ts';
import {
  createServerBuilder,
  PackageCache,
  simulation,
  waitForServices,
  type ServiceClient,
  type ServiceOptions,
} from '../../services/index.ts';

/** A server with one node and with three, under the same load. */
interface Comparison {
  readonly server: string;
  readonly single: object;
  readonly replicated: object;
  /** Without it, the load comes from the Kafka producer. */
  readonly write?: (client: ServiceClient, id: number) => Promise<unknown>;
}

const WRITES = 200;
const INTERVAL_MS = 100;
const POSTGRES = { server: true, schema: 'create table items (id int primary key)' };

const writeKey: Comparison['write'] = ({ redis }, id) => redis('db', 'SET', `item-${id}`, id);

const COMPARISONS: Readonly<Record<string, Comparison>> = {
  RedisSentinel: {
    server: 'redis',
    single: {},
    replicated: { replicas: 2, sentinels: 3 },
    write: writeKey,
  },
  RedisCluster: {
    server: 'redis',
    single: {},
    replicated: { cluster: 3, replicas: 1 },
    write: writeKey,
  },
  Postgres: {
    server: 'postgres',
    single: POSTGRES,
    replicated: { ...POSTGRES, replicas: 2 },
    write: ({ sql }, id) => sql('db', 'insert into items values ($1)', [id]),
  },
  Mongodb: {
    server: 'mongodb',
    single: {},
    replicated: { members: 3 },
    write: ({ mongodb }, id) => mongodb('db', 'shop', { insert: 'items', documents: [{ id }] }),
  },
  Kafka: { server: 'kafka', single: {}, replicated: { brokers: 3 } },
};

/**
 * Returns how many times longer a seed takes on each topology than on one node. No client library
 * is loaded, so the servers make up most of the cost. PostgreSQL is left out if it is not installed.
 */
export async function benchTopologies(rounds: number): Promise<Metrics> {
  const metrics: Record<string, number> = {};
  for (const [name, comparison] of Object.entries(COMPARISONS)) {
    if (comparison.server === 'postgres' && !hasPostgres()) continue;
    const timeSingle = createTimer(await createScenario(comparison, comparison.single));
    const timeReplicated = createTimer(await createScenario(comparison, comparison.replicated));
    const ratios: number[] = [];
    for (let round = 0; round <= rounds; round += 1)
      ratios.push((await timeReplicated(round)) / (await timeSingle(round)));
    // The first round starts the engines and warms up the JIT.
    metrics[`ratio${name}ToOneNode`] = median(ratios.slice(1));
  }
  return metrics;
}

async function createScenario({ server, write }: Comparison, options: object): Promise<Scenario> {
  const db = createServerBuilder(server, options);
  const BROKERS = 'brokers' in options ? 'db1,db2,db3' : 'db';
  const env = { BROKERS, REQUESTS: String(WRITES), INTERVAL_MS: String(INTERVAL_MS) };
  const load: ServiceOptions =
    write === undefined
      ? { services: { db, producer: { entry: packageUrl('examples/greetings/producer.js'), env } } }
      : {
          services: { db },
          async client(client) {
            for (let id = 0; id < WRITES; id += 1) {
              await client.wait(INTERVAL_MS);
              await write(client, id);
            }
          },
        };
  const defined = simulation({ name: server, duration: '30s', ...load });
  await waitForServices();
  return compileSource(defined.scenario, server, { [server]: defined.protocol }).scenario;
}

/** It measures elapsed time, because PostgreSQL works in processes of its own. */
function createTimer(scenario: Scenario): (seed: number) => Promise<number> {
  const { prepare } = new PackageCache();
  return async (seed) => {
    const beginMs = performance.now();
    const result = await runScenarioAsync(scenario, { seed: String(seed), prepare }, () => true);
    const [failure] = result!.failures;
    if (failure !== undefined) throw new Error(`the load failed: ${failure.error.message}`);
    return performance.now() - beginMs;
  };
}
