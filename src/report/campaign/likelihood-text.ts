import type { Likelihood, LikelihoodPoint } from '../../search/index.ts';
import { describeRow } from '../text/describe-row.ts';
import { formatNumber, paint, visible, type Style } from '../text/format.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { isOurs } from '../text/node-fields.ts';

const BAR = 40;

/** Formats the failure probability at each branch point, and the events at its largest increase. */
export function* formatLikelihood(
  run: RecordedRun,
  property: string,
  { points, jump }: Likelihood,
  style: Style,
  finished = true,
): Generator<string> {
  const { result, names } = run;
  yield `${result.scenario.name}: how often ${property} is still violated when the run is reseeded after an event`;
  yield `${'after'.padStart(8)}  ${'time'.padStart(11)}  ${'fails'.padStart(6)}`;
  for (const point of points) {
    const { event } = point;
    const timeUs = event === 0 ? 0 : result.trace.row(result.trace.firstRowOf(event)).timeUs;
    const isJump = point === jump?.after;
    const mark = isJump ? (style.ascii ? ' <' : ' ◄') : '';
    const line = `${formatNumber(event).padStart(8)}  ${(timeUs / 1_000_000).toFixed(6).padStart(9)} s  ${formatPercent(point).padStart(6)}  ${formatBar(point, style)}${mark}`;
    yield isJump ? paint(style, 'bold', line) : line;
  }
  if (jump === null) {
    if (finished)
      yield 'The failure rate never rises: no event makes the failure more likely than it is at the start.';
    return;
  }
  const { before, after } = jump;
  if (!finished) yield 'Incomplete: this is the largest rise among the points measured so far.';
  yield `The largest rise, from ${formatPercent(before)} to ${formatPercent(after)}, occurs at ${before.event + 1 === after.event ? `event ${after.event}` : `events ${before.event + 1} to ${after.event}`}:`;
  const { trace } = result;
  for (
    let index = trace.firstRowOf(before.event + 1), shown = 0;
    index < trace.firstRowOf(after.event + 1) && shown < 8;
    index += 1, shown += 1
  ) {
    const row = trace.row(index);
    yield `  ${String(row.event).padStart(6)}  ${visible(describeRow(row, names, { namesNodes: isOurs(result.scenario) }).trim())}`;
  }
}

function formatPercent({ failed, runs }: LikelihoodPoint): string {
  return `${Math.round((failed * 100) / runs)}%`;
}

function formatBar({ failed, runs }: LikelihoodPoint, { ascii }: Style): string {
  return (ascii ? '#' : '█').repeat(Math.round((failed * BAR) / runs));
}
