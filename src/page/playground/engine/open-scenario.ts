import type { MetricData } from '../../../report/html/report-data.ts';
import { createValueList, type ValueList } from '../../../report/html/value-list.ts';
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

/** Returns the name of the scenario before any edit. */
export function getOriginalName({ document }: OpenScenario): string {
  return document.name.replace(/-edited$/, '');
}

/** Whether this is the run that the scenario's file describes, with the expected result. */
export function isOriginal({ source, run }: OpenScenario): boolean {
  return 'name' in source && run.model.data.head.outcome === 'passed';
}

export function findMetric({ run }: OpenScenario, name: string): MetricData | undefined {
  return run.model.data.head.figures?.find((metric) => metric.name === name);
}
