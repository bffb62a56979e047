// Turns a finding into the text of a failure: the calls, the differing values, and the usual fix.

import { because, fact, renderViolation, type Fact } from '../../../checker/index.ts';
import { shorten, toOneLine } from '../../../services/wire/index.ts';
import type { Call } from '../../../sim/index.ts';
import { alignLeft, maskSecrets, truncateToWidth, visible } from '../../../util/index.ts';
import type { CheckResult } from '../../checks/check-result.ts';
import { TABLE_ROW } from '../../run/run-result.ts';
import type { TrialRunner, Outcome } from './trial-runner.ts';
import { describeDifference } from './describe-difference.ts';
import { formatAcceptance, REQUESTS_ATOMIC, type Experiment } from '../../model/experiment.ts';
import type { Difference, Finding } from './finding.ts';
import { suggestFix } from './fixes.ts';
import { isBookkeeping, mayWrite } from './plan-experiments.ts';
import { findRoot } from './recording.ts';

const WIDTH = 94;
const COLUMN_WIDTH = 46;
const LABEL_WIDTH = 20;
const MAX_CALLS = 8;
const MAX_PLACES = 4;

export function summarize(experiment: Experiment, { summary }: Difference): string {
  if (experiment.check === REQUESTS_ATOMIC)
    return `After a fault, ${experiment.request.route} ${summary}`;
  const [first, second] = experiment.requests.map(({ route }) => route);
  return `${first === second ? `Two overlapping requests ${first!}` : `Overlapping requests ${first!} and ${second!}`} ${summary}`;
}

export function explainFailure(
  runner: TrialRunner,
  experiment: Experiment,
  finding: Finding,
): CheckResult {
  const difference = finding.difference!;
  const rows =
    experiment.check === REQUESTS_ATOMIC ? drawWrite(runner, finding) : drawRace(runner, finding);
  const toRow = (text: string): Fact => because(TABLE_ROW, fact`${text.trimEnd()}`);
  const fix = suggestFix(experiment, finding);
  const reasons = [
    ...[...rows, '', ...drawDifferences(finding), ''].map(toRow),
    ...(fix === null ? [] : [because('fix', fact`${fix}`)]),
    because(
      'accept',
      fact`If this is intended, add \`acceptedDifferences: ['${formatAcceptance(experiment)}']\` to the simulation.`,
    ),
  ];
  const anomaly = {
    ...fact`${summarize(experiment, difference)}.`,
    kind:
      formatAcceptance(experiment) +
      (difference.effect === undefined ? '' : ` (${difference.effect})`),
  };
  const { call, samples } = finding;
  return {
    verdict: 'violated',
    ...renderViolation(anomaly, reasons),
    nodes: [runner.getName(call?.from ?? samples[0]!.call.to)],
    procedure: 'experiment',
  };
}

const fit = (text: string, width: number): string =>
  truncateToWidth(visible(maskSecrets(toOneLine(text))), width);

const getRequest = ({ calls, connections }: Outcome, index: number): Call | undefined =>
  calls.find(({ connection }) => connection === connections[index]);

/** Keeps the disturbed call and the writes if there are too many. */
function selectCalls(calls: readonly Call[], disturbed: Call | null): Call[] {
  const rank = (call: Call): number => (call === disturbed ? 0 : mayWrite(call) ? 1 : 2);
  const kept = new Set(calls.toSorted((one, other) => rank(one) - rank(other)).slice(0, MAX_CALLS));
  return calls.filter((call) => kept.has(call));
}

/** Returns a call with its result, and below that its source line. */
function drawCall(
  { text, response, site, received, expectsResponse }: Call,
  width: number,
): string[] {
  const result =
    response === null || received === null ? 'no response' : shorten(response.text, width / 2);
  const place = site?.replace(/.*\//, '') ?? '';
  return [
    fit(text, width),
    `  ${fit(expectsResponse ? `${place} -> ${result}`.trim() : place, width - 2)}`,
  ];
}

function drawRace(runner: TrialRunner, { outcome, call: paused }: Finding): string[] {
  const events = [0, 1].flatMap((column) => {
    const request = getRequest(outcome, column);
    if (request === undefined) return [];
    const own = outcome.calls.filter((call) => call !== request && findRoot(call) === request);
    const title = `${column === 0 ? 'first' : 'second'}, on ${runner.getName(request.to)}`;
    const { sent, answered, text, body, response } = request;
    return [
      { column, at: sent, lines: [`${title}:`, fit(`${text} ${body ?? ''}`, COLUMN_WIDTH)] },
      ...selectCalls(own, paused).flatMap((call) => [
        {
          column,
          at: call.sent,
          lines: [
            ...drawCall(call, COLUMN_WIDTH),
            ...(call === paused ? ['-- paused here --'] : []),
          ],
        },
        ...(call === paused && call.received !== null
          ? [{ column, at: call.received, lines: ['-- resumed --'] }]
          : []),
      ]),
      {
        column,
        at: answered ?? { event: Infinity },
        lines: [
          fit(answered === null ? 'no response' : `responds ${response?.text ?? ''}`, COLUMN_WIDTH),
        ],
      },
    ];
  });
  // A call that follows the resumption is sent in the same event.
  return events
    .sort((one, other) => one.at.event - other.at.event)
    .flatMap(({ column, lines }) =>
      lines.map((line) =>
        column === 0
          ? `${alignLeft(line, COLUMN_WIDTH)} |`
          : `${' '.repeat(COLUMN_WIDTH)} | ${line}`,
      ),
    );
}

/** Shows the calls of the write, and then those that a run without the fault has and this one lacks. */
function drawWrite(
  runner: TrialRunner,
  { outcome, references: [done, omitted], call: struck, samples: [sample] }: Finding,
): string[] {
  const getKey = ({ pattern, site }: Call): string => `${pattern} ${site}`;
  const isMinor = (call: Call, one: Outcome): boolean =>
    isBookkeeping(call) && findRoot(call) !== getRequest(one, 0);
  const idle = new Set(omitted!.calls.map(getKey));
  const listOwn = (one: Outcome): Call[] =>
    one.calls.filter(
      (call) =>
        runner.recording.nodes[call.from]!.role === 'service' &&
        (call === struck || (!idle.has(getKey(call)) && !isMinor(call, one))) &&
        (call === struck ||
          call.site !== null ||
          call.protocol === 'http' ||
          findRoot(call) === getRequest(one, 0)),
    );
  const own = listOwn(outcome);
  const draw = (call: Call, isSent = true): string[] => {
    const [text, outcomeLine] = drawCall(call, WIDTH - LABEL_WIDTH - 2);
    const result = isSent ? outcomeLine : outcomeLine!.replace(/ ->.*/, '');
    const label = alignLeft(
      fit(`${runner.getName(call.from)} -> ${runner.getName(call.to)}`, LABEL_WIDTH - 1),
      LABEL_WIDTH,
    );
    return [
      `  ${label}${text!}`,
      `  ${' '.repeat(LABEL_WIDTH)}${result!}`,
      ...(call === struck ? ['  -- the fault --'] : []),
    ];
  };
  const missing = listOwn(done!).filter(
    (call) => mayWrite(call) && !own.some((other) => getKey(other) === getKey(call)),
  );
  return [
    fit(`${sample!.call.text} ${sample!.call.body ?? ''}`, WIDTH),
    ...selectCalls(own, struck).flatMap((call) => draw(call)),
    ...(missing.length === 0
      ? []
      : ['Never sent:', ...selectCalls(missing, null).flatMap((call) => draw(call, false))]),
  ];
}

function drawDifferences({ outcome, references, comparison, difference }: Finding): string[] {
  const all = [outcome, ...references];
  const labels = ['this run', ...references.map(({ label }) => label)];
  const draw = (title: string, values: readonly string[]): string[] => [
    fit(title, WIDTH),
    ...values.map(
      (value, index) =>
        `  ${alignLeft(labels[index]!, LABEL_WIDTH)}${fit(value, WIDTH - LABEL_WIDTH - 2)}`,
    ),
  ];
  const statuses = all.map(({ responses }) =>
    responses.map((one) => (one === null ? '-' : (one.status ?? 'no response'))).join(', '),
  );
  const titles = { reads: '', effects: 'executed by ', stored: 'stored in ', bodies: '' };
  return [
    ...draw('status', statuses),
    ...difference!.places
      .slice(0, MAX_PLACES)
      .flatMap(([part, place]) =>
        draw(
          titles[part] + place,
          describeDifference(all.map((one) => comparison.clean(one, part)[place])),
        ),
      ),
  ];
}
