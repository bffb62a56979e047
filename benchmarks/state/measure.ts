import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';

/** Runs a suite's own topology and load without faults. Returns the peak of each table by name. */
export function measurePeaks(file: string, config: object, seconds: number) {
  const { name, protocol, topology, workload } = parse(readFileSync(file, 'utf8'));
  const definition = PROTOCOLS[protocol]!;
  const programs = new Map();
  const peaks = new Map<string, { size: number; keptBecause?: string }>();
  const track = (create) => (context) =>
    programs.set(context.env.id, create(context)).get(context.env.id);
  const measured = {
    ...definition,
    createServer: track(definition.createServer),
    createClient: track(definition.createClient),
    onEvent(monitor) {
      definition.onEvent?.(monitor);
      for (const program of programs.values())
        for (const table of definition.idleState?.listTables(
          program,
          scenario.config,
          scenario.recoveryContext,
        ) ?? [])
          if (table.size > (peaks.get(table.name)?.size ?? 0)) peaks.set(table.name, table);
    },
  };
  const text = JSON.stringify({
    name,
    protocol,
    topology,
    workload,
    config,
    duration: `${seconds}s`,
  });
  const scenario = compileScenario(text, file, { [protocol]: measured });
  const { properties } = runScenario(scenario, { seed: '1' });
  const violated = properties.find(({ verdict }) => verdict === 'violated');
  if (violated !== undefined) throw new Error(`${name}: ${violated.sentence}`);
  return peaks;
}
