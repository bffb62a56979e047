import { describeOutcome } from '../../../src/report/text/describe-fault.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { PRINT } from '../../../src/sim/engine/event-kind.ts';
import { define } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';

export function program(
  name: 'api' | 'caller' | 'proxy' | 'scheduler' | 'subscriber',
  env: Record<string, string> = {},
): Service {
  return { entry: new URL(`programs/${name}.cjs`, import.meta.url), env };
}

/** Runs `caller` against `api` for 3 s, unless the definition says otherwise. */
export async function runFaults(faults: object[], definition: Definition = {}, seed = '1') {
  const subject = await define({
    services: { api: program('api'), caller: program('caller') },
    duration: '3s',
    liveness: 'none',
    faults,
    ...definition,
  } as Definition);
  const options = { seed, trace: 'full' } as const;
  const result = (await runScenarioAsync(compileDocument(subject), options, () => true))!;
  const report = result.faults[0]!;
  return {
    result,
    report,
    get text() {
      return describeOutcome(result.schedule[0]!.action, report);
    },
    log: (node: string) => listLines(result, node).map(({ text }) => text),
    timeMs: (node: string, line: string) =>
      listLines(result, node).find(({ text }) => text === line)!.timeUs / 1_000,
  };
}

function listLines({ trace, world }: RunResult, node: string) {
  return Array.from({ length: trace.keptRows() }, (_, index) => trace.row(index))
    .filter((row) => row.kind === PRINT && world.simulation.nameOf(row.node) === node)
    .map(({ payload, timeUs }) => ({ text: String(payload), timeUs }));
}
