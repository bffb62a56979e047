import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';

import { compileSource, runScenarioAsync, type Scenario } from '../../scenario/index.ts';
import { median, packageUrl, processCpuSeconds } from '../../util/index.ts';
import { type Metrics } from './engine-bench.ts';
import {
  PackageCache,
  simulation,
  waitForServices,
  type ServiceOptions,
} from '../../services/index.ts';

const PROGRAMS = packageUrl('examples/greetings/');
const ROUNDS = 5;
/** These requests warm up the JIT and are not timed. */
const WARM_UP_REQUESTS = 2_000;

/**
 * Compares the CPU time per request, for client and server together, on real loopback and in the
 * simulator. It then times short runs with and without the package cache.
 */
export async function benchServices(requests: number, runs: number): Promise<Metrics> {
  const realMs: number[] = [];
  const simulatedMs: number[] = [];
  const long = await createScenario(requests);
  const longer = await createScenario(2 * requests);
  await timeRun(await createScenario(WARM_UP_REQUESTS), 'warm-up');
  for (let round = 0; round < ROUNDS; round += 1) {
    realMs.push(await timeOnLoopback(requests));
    // Subtracting the shorter run removes the fixed cost of a run.
    const one = await timeRun(long, String(round));
    simulatedMs.push((await timeRun(longer, String(round))) - one);
  }
  const ratio = realMs.map((real, round) => simulatedMs[round]! / real);
  const short = await createScenario(1);
  const uncachedMs: number[] = [];
  const cachedMs: number[] = [];
  const packages = new PackageCache();
  for (let seed = 0; seed < runs; seed += 1) {
    uncachedMs.push(await timeRun(short, String(seed)));
    cachedMs.push(await timeRun(short, String(seed), packages));
  }
  return {
    requestMsOnLoopback: median(realMs) / requests,
    requestMsSimulated: median(simulatedMs) / requests,
    ratioSimulatedToLoopback: median(ratio),
    runsPerSecond: 1_000 / median(uncachedMs),
    runsPerSecondWithKeptPackages: 1_000 / median(cachedMs),
  };
}

async function createScenario(requests: number): Promise<Scenario> {
  const env = { HOST: 'server', REQUESTS: String(requests) };
  const services: ServiceOptions['services'] = {
    server: { entry: new URL('server.js', PROGRAMS), env },
    client: { entry: new URL('client.js', PROGRAMS), env },
  };
  const name = `greetings-${requests}`;
  const defined = simulation({ name, services, duration: '60m' });
  await waitForServices();
  return compileSource(defined.scenario, name, { [name]: defined.protocol }).scenario;
}

/** Returns the CPU time of one run in milliseconds. */
async function timeRun(scenario: Scenario, seed: string, packages?: PackageCache): Promise<number> {
  const options = packages === undefined ? { seed } : { seed, prepare: packages.prepare };
  const begin = processCpuSeconds();
  const result = await runScenarioAsync(scenario, options, () => true);
  const [failure] = result!.failures;
  if (failure !== undefined) throw new Error(`the service failed: ${failure.error.message}`);
  return 1_000 * (processCpuSeconds() - begin);
}

/**
 * Returns the CPU time in milliseconds for the requests over real loopback, with both programs in
 * one process.
 */
async function timeOnLoopback(requests: number): Promise<number> {
  const [server, client] = ['server.js', 'client.js'].map((file) =>
    JSON.stringify(new URL(file, PROGRAMS).href),
  );
  const script = `
    process.env.REQUESTS = '${WARM_UP_REQUESTS}';
    await import(${server!});
    await import(${client!});
    process.env.REQUESTS = '${requests}';
    const before = process.cpuUsage();
    await import(${client!} + '?again');
    const { user, system } = process.cpuUsage(before);
    console.log((user + system) / 1000);
    process.exit();`;
  const env = { ...process.env, PORT: String(await findFreePort()), HOST: '127.0.0.1' };
  const cwd = fileURLToPath(PROGRAMS);
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', script], {
    env,
    cwd,
  });
  return Number(output.toString());
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}
