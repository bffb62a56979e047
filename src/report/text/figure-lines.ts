import { figureText } from '../../scenario/metrics/figure-text.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { formatTable } from '../../util/text/table.ts';

/** What a run measured, a line each: what the scenario asks for; `all`: everything. */
export function figureLines({ figures, scenario }: RunResult, all: boolean): string[] {
  const asked = Object.keys(scenario.required.figures);
  const shown = figures.filter(({ name }) => all || asked.includes(name));
  const rows = shown.map((figure) => [figure.name, figureText(figure)]);
  return formatTable(rows, { indent: 4 });
}
