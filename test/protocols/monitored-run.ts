import type { ProtocolDefinition } from '../../src/protocols/kit/protocol.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';

/** A finished run and its monitor. */
export interface MonitoredRun<Monitor> {
  readonly result: RunResult;
  readonly monitor: Monitor;
}

/** Runs a scenario of `protocol` once and returns the result and the monitor. */
export function runWithMonitor<Config, Monitor>(
  protocol: ProtocolDefinition<Config, Monitor>,
  text: string,
  seed = '1',
): MonitoredRun<Monitor> {
  let monitor: Monitor | null = null;
  const instrumented: ProtocolDefinition<Config, Monitor> = {
    ...protocol,
    createMonitor: (...parameters) => (monitor = protocol.createMonitor(...parameters)),
  };
  const scenario = compileScenario(text, 'test.yaml', { [protocol.name]: instrumented });
  const result = runScenario(scenario, { seed, freeze: true });
  return { result, monitor: monitor! };
}

/** Returns the names of the properties with this verdict. */
export function withVerdict({ properties }: RunResult, verdict: string): readonly string[] {
  return properties.filter((property) => property.verdict === verdict).map(({ name }) => name);
}

/** Returns the value of a metric. */
export function getMetric({ figures }: RunResult, name: string): number {
  return figures.find((metric) => metric.name === name)!.value;
}

/**
 * Crashes `node` for `forMs` at every event of the fault-free run, once by a kill and once by a
 * power loss. Returns the violations and where they occurred. `maxEvents` spreads fewer crashes
 * evenly over the run.
 */
export function crashSweep<Config, Monitor>(
  protocol: ProtocolDefinition<Config, Monitor>,
  textWith: (faults: string) => string,
  node: string,
  forMs: number,
  maxEvents = Infinity,
): { readonly runs: number; readonly broken: readonly string[] } {
  const { events } = runWithMonitor(protocol, textWith('')).result;
  const broken: string[] = [];
  let runs = 0;
  const stride = Math.max(1, Math.floor(events / maxEvents));
  for (let event = 1; event <= events; event += stride)
    for (const kind of ['kill', 'power-loss']) {
      const fault = `faults: [{ id: crash, when: { event: ${event} }, kind: ${kind}, target: ${node}, for: ${forMs}ms, mayMiss: true }]`;
      runs += 1;
      for (const name of withVerdict(runWithMonitor(protocol, textWith(fault)).result, 'violated'))
        broken.push(`${name} after ${kind} of ${node} at event ${event}`);
    }
  return { runs, broken };
}
