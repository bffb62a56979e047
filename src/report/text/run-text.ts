import { FULLY_SIMULATED } from '../../scenario/checks/property-names.ts';
import {
  isFailure,
  outcomeOf,
  verdictWord,
  type PropertyResult,
  type RunOutcome,
  type RunResult,
} from '../../scenario/run/run-result.ts';
import { chartLines } from './chart-lines.ts';
import { evidenceLines, formatResponseLines } from './evidence-lines.ts';
import { faultLines } from './fault-lines.ts';
import {
  formatDuration,
  paint,
  SHORT_HASH_DIGITS,
  textWidth,
  verdictSign,
  visible,
  wrap,
  type Style,
} from './format.ts';
import { measureLines } from './measure-lines.ts';
import { momentLines } from './moment-lines.ts';
import { formatNotes } from './note-lines.ts';
import { propertyTable } from './property-table.ts';
import { propertyText, propertyLine } from './property-text.ts';
import { reproduceCommand } from '../reproduce.ts';
import { figureText } from '../../scenario/metrics/figure-text.ts';
import { formatTable } from '../../util/text/table.ts';

const WIDTH = 100;
/** Of the whole text of a failure, unless everything is asked for. */
const MAX_LINES = 40;
const MAX_OTHERS = 3;

const OUTCOMES: Readonly<
  Record<RunOutcome, { readonly sign: string; readonly color: 'green' | 'red' | 'yellow' }>
> = {
  passed: { sign: 'holds', color: 'green' },
  failed: { sign: 'violated', color: 'red' },
  inconclusive: { sign: 'inconclusive', color: 'yellow' },
};

/**
 * A run in words: one line and its evidence when all is as declared, the story of the failure otherwise, at most 40 lines of 100 columns
 * (only the `Reproduce` line may be longer). `verbose`: every property and nothing left out.
 */
export function runText(
  result: RunResult,
  style: Style,
  verbose: boolean,
  reproduce: string = reproduceCommand(result),
): string[] {
  const { story, again } = runStory(result, style, verbose, reproduce);
  return [...story, ...again];
}

/** As {@link runText}, with the line that says how to repeat the run by itself: there is none when all is as declared. */
export function runStory(
  result: RunResult,
  style: Style,
  verbose: boolean,
  reproduce: string,
): { readonly story: readonly string[]; readonly again: readonly string[] } {
  const { properties } = result;
  const outcome = outcomeOf(properties);
  const lines = headlines(result, outcome, style);
  if (outcome === 'passed')
    lines.push(...evidenceLines(result, style, verbose), ...momentLines(result, style, verbose));
  else lines.push(...formatResponseLines(result, style));
  if (!verbose) lines.push(...excusedLines(properties, style));
  lines.push(
    ...formatNotes(
      result.notes.map(({ message }) => message),
      style,
    ),
  );
  const measured = measureLines(result, outcome === 'passed');
  if (outcome === 'passed') lines.push(...measured);
  const figures = figureLines(result, verbose);
  if (!verbose) lines.push(...figures);
  lines.push(...chartLines(result, style));
  const told = toldProperties(properties, outcome);
  const [main, ...others] = told;
  // All figures and what held come last: who reads a run asks first what went wrong.
  const table = verbose
    ? [...(figures.length > 0 ? ['', ...figures] : []), '', ...propertyTable(properties, style)]
    : [];
  if (main === undefined) return { story: [...lines, ...table], again: [] };
  const tail = others
    .slice(0, verbose ? Infinity : MAX_OTHERS)
    .flatMap((other) => ['', ...propertyLine(result, other, style)]);
  if (others.length > MAX_OTHERS && !verbose)
    tail.push(`  (and ${others.length - MAX_OTHERS} more: --verbose shows them)`);
  if (outcome !== 'passed') {
    const faults = faultLines(result, lastMomentUs(result, main), style);
    if (faults.length > 0) tail.push('', '  Faults of this run', ...faults);
    const holding = properties.filter((property) => verdictWord(property) === 'holds').length;
    const soFar = result.virtualUs < result.scenario.durationUs ? ', as far as the run went' : '';
    if (measured.length > 0) tail.push('', '  Measured', ...measured);
    if (!verbose && holding > 0) tail.push('', `  ${holding} other properties hold${soFar}.`);
    tail.push(...table, '');
  } else tail.push(...table);
  const again = outcome === 'passed' ? [] : [`  Reproduce   ${reproduce}`];
  const room = verbose ? Infinity : MAX_LINES - lines.length - tail.length - again.length;
  return { story: [...lines, ...propertyText(result, main, style, room), ...tail], again };
}

/** What has to be told, the most telling first: a broken rule explains an unserved client, never the other way round. */
export function toldProperties(
  properties: readonly PropertyResult[],
  outcome: RunOutcome,
): readonly PropertyResult[] {
  if (outcome === 'passed') return properties.filter(({ verdict }) => verdict === 'violated');
  const limit = properties.find(({ name }) => name === FULLY_SIMULATED);
  if (limit !== undefined) return [...properties.filter((property) => isFailure(property)), limit];
  const told = properties.filter(
    (property) => isFailure(property) || !['holds', 'violated'].includes(property.verdict),
  );
  const rank = (property: PropertyResult): number =>
    !isFailure(property) ? 3 : property.name === 'liveness' ? 2 : property.event === null ? 1 : 0;
  return told
    .map((property, index) => ({ property, index }))
    .sort((a, b) => rank(a.property) - rank(b.property) || a.index - b.index)
    .map(({ property }) => property);
}

/** One line that tools can find; on a terminal that is too narrow for it, several. */
function headlines(result: RunResult, outcome: RunOutcome, style: Style): string[] {
  const width = textWidth(style, WIDTH);
  const { sign, color } = OUTCOMES[outcome];
  const separator = style.ascii ? '>' : '›';
  const what = `${verdictSign(style, sign)} ${result.scenario.name} ${separator} ${outcomeWords(result, outcome)}`;
  const trace = `trace ${result.hash.slice(0, SHORT_HASH_DIGITS)}`;
  const facts = [`seed ${visible(result.seed)}`, `${formatDuration(result.virtualUs)} virtual`];
  const line = (all: readonly string[]): string => [what, ...all].join('   ');
  const long = [...facts, `${result.events} events`, trace];
  const chosen = line(long).length <= width ? long : [...facts, trace];
  if (style.width === undefined || line(chosen).length <= width)
    return [`${paint(style, color, what)}   ${paint(style, 'dim', chosen.join('   '))}`];
  return [
    ...wrap(what, width, '    ').map((part) => paint(style, color, part)),
    ...wrap(chosen.join('   '), width - 4, '').map((part) => `    ${paint(style, 'dim', part)}`),
  ];
}

function outcomeWords({ properties, unsupported }: RunResult, outcome: RunOutcome): string {
  if (outcome === 'failed')
    return toldProperties(properties, outcome)
      .filter((property) => isFailure(property))
      .map(({ name, declared }) =>
        declared === 'holds' ? name : `${name} (declared violated, but holds)`,
      )
      .join(', ');
  if (unsupported.length > 0)
    return `not simulated: ${unsupported.map(({ feature }) => visible(feature)).join(', ')}`;
  if (outcome === 'inconclusive')
    return properties
      .filter(({ verdict }) => verdict === 'inconclusive' || verdict === 'vacuous')
      .map(({ name, verdict }) => `${name} ${verdict}`)
      .join(', ');
  const violated = properties.filter(({ verdict }) => verdict === 'violated');
  return violated.length === 0
    ? holdingText(properties.filter((property) => verdictWord(property) === 'holds').length)
    : `${violated.map(({ name }) => name).join(', ')} violated, as declared`;
}

const holdingText = (count: number): string =>
  count === 1 ? 'the one property that was judged holds' : `all ${count} properties hold`;

/** What correct code broke by a rule is no alarm, and still news. */
function excusedLines(properties: readonly PropertyResult[], style: Style): string[] {
  return properties.flatMap(({ name, notJudged, procedure }) =>
    notJudged === undefined || procedure !== 'none'
      ? []
      : wrap(`${name} not judged: ${notJudged}`, textWidth(style, WIDTH) - 4, '').map(
          (line) => `    ${line}`,
        ),
  );
}

/** When the last operation of the witness ended: what began later did not cause it. Infinity when all of it matters. */
function lastMomentUs(result: RunResult, { operations }: PropertyResult): number {
  if (operations.length === 0) return Infinity;
  const ends = operations.map((index) => result.history.operation(index).completeTimeUs);
  return ends.some((end) => Number.isNaN(end)) ? Infinity : Math.max(...ends);
}

/** What a run measured, a line each: what the scenario asks for; `all`: everything. */
function figureLines({ figures, scenario }: RunResult, all: boolean): string[] {
  const asked = Object.keys(scenario.required.figures);
  const shown = figures.filter(({ name }) => all || asked.includes(name));
  const rows = shown.map((figure) => [figure.name, figureText(figure)]);
  return formatTable(rows, { indent: 4 });
}
