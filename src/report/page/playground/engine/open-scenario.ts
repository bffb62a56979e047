import { createValueList, type ValueList } from '../../../html/value-list.ts';
import { OpenRun } from '../../app/open-run.ts';
import type { JOBS, Setup, Source } from './jobs.ts';
import type { PackedRun } from './pack-run.ts';

/** A scenario and its run. */
export interface OpenScenario extends Setup {
  readonly source: Source;
  readonly run: OpenRun;
}

export function openScenario(
  source: Source,
  { setup, run }: ReturnType<typeof JOBS.run>,
): OpenScenario {
  return { ...setup, source, run: unpackRun(run) };
}

export function unpackRun({ head, rows, payloads, states, deltas }: PackedRun): OpenRun {
  const parse = (json: string): ValueList => createValueList(JSON.parse(json) as unknown[]);
  const data = {
    head,
    rows,
    payloads: parse(payloads),
    states: { ...states, deltas: parse(deltas) },
  };
  return new OpenRun(data);
}
