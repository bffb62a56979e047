import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';

import { defineProtocol } from '../../protocols/kit/define-protocol.ts';
import { compileScenario } from '../../scenario/compile/compile.ts';
import { simulation } from '../../scenario/spec/own-simulation.ts';
import { runScenarioInTurns } from '../../scenario/run/run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { KeptPackages } from '../../scenario/run/kept-packages.ts';
import { servicesReady, type ServiceOptions } from '../../scenario/spec/services.ts';
import { median, type Metrics } from './engine-bench.ts';
import { processorSeconds } from '../../util/cpu-time.ts';
import { packageUrl } from '../../util/package-paths.ts';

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
  const long = await scenarioWith(requests);
  const longer = await scenarioWith(2 * requests);
  await runOf(await scenarioWith(WARM_UP_REQUESTS), 'warm-up');
  for (let round = 0; round < ROUNDS; round += 1) {
    realMs.push(await onLoopback(requests));
    // Subtracting the shorter run removes the fixed cost of a run.
    const one = await runOf(long, String(round));
    simulatedMs.push((await runOf(longer, String(round))) - one);
  }
  const ratio = realMs.map((real, round) => simulatedMs[round]! / real);
  const short = await scenarioWith(1);
  const anewMs: number[] = [];
  const keptMs: number[] = [];
  const packages = new KeptPackages();
  for (let seed = 0; seed < runs; seed += 1) {
    anewMs.push(await runOf(short, String(seed)));
    keptMs.push(await runOf(short, String(seed), packages));
  }
  return {
    requestMsOnLoopback: median(realMs) / requests,
    requestMsSimulated: median(simulatedMs) / requests,
    ratioSimulatedToLoopback: median(ratio),
    runsPerSecond: 1_000 / median(anewMs),
    runsPerSecondWithKeptPackages: 1_000 / median(keptMs),
  };
}

async function scenarioWith(requests: number): Promise<Scenario> {
  const env = { HOST: 'server', REQUESTS: String(requests) };
  const services: ServiceOptions['services'] = {
    server: { entry: new URL('server.js', PROGRAMS), env },
    client: { entry: new URL('client.js', PROGRAMS), env },
  };
  const name = `greetings-${requests}`;
  const own = simulation({ name, services, duration: '60m' });
  await servicesReady();
  return compileScenario(JSON.stringify(own.scenario), name, {
    [name]: defineProtocol(own.protocol),
  });
}

/** Returns the CPU time of one run in milliseconds. */
async function runOf(scenario: Scenario, seed: string, packages?: KeptPackages): Promise<number> {
  const options = packages === undefined ? { seed } : { seed, prepare: packages.prepare };
  const begin = processorSeconds();
  const result = await runScenarioInTurns(scenario, options, () => true);
  const [failure] = result!.failures;
  if (failure !== undefined) throw new Error(`the service failed: ${failure.error.message}`);
  return 1_000 * (processorSeconds() - begin);
}

/**
 * Returns the CPU time in milliseconds for the requests over real loopback, with both programs in
 * one process.
 */
async function onLoopback(requests: number): Promise<number> {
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
  const env = { ...process.env, PORT: String(await freePort()), HOST: '127.0.0.1' };
  const cwd = fileURLToPath(PROGRAMS);
  const answer = execFileSync(process.execPath, ['--input-type=module', '-e', script], {
    env,
    cwd,
  });
  return Number(answer.toString());
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}
