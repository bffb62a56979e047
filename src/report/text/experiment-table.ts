// Draws a failed experiment: its calls, and the values that differ from those of serial runs.

import { because, fact, factText, type Fact } from '../../checker/index.ts';
import {
  DIFFERENCE,
  type ComparedValues,
  type InterruptedWrite,
  type ObservedCall,
  type PropertyResult,
  type RaceStep,
} from '../../scenario/index.ts';
import {
  alignLeft,
  maskSecrets,
  measureWidth,
  truncateToWidth,
  visible,
  toOneLine,
  cutToLine,
} from '../../util/index.ts';
import { wrap } from './format.ts';
import type { Item } from './screen.ts';

/** The `kind` of a reason that is a line of a table, and is printed as it is. */
const TABLE_ROW = 'table row';

const WIDTH = 94;
const COLUMN_WIDTH = 46;
const LABEL_WIDTH = 20;
const MAX_LINES = 3;
const VALUE_WIDTH = WIDTH - LABEL_WIDTH - 2;

/** Returns the property as reports and exports have it: without evidence, and with its table. */
export function drawEvidence({ evidence, ...property }: PropertyResult): PropertyResult {
  const table = drawExperiment({ ...property, ...(evidence && { evidence }) });
  if (table === null) return property;
  const rows = [...table.calls.flatMap(({ lines }) => lines), '', ...table.differences, ''];
  const reasons = [
    ...rows.map((row) => because(TABLE_ROW, fact`${row.trimEnd()}`)),
    ...table.reasons,
  ];
  return { ...property, reasons, because: reasons.map(factText) };
}

/** Returns the parts of the table and the reasons that it does not replace, or null without an experiment. */
export function drawExperiment({
  evidence,
  reasons = [],
}: Pick<PropertyResult, 'evidence' | 'reasons'>): {
  readonly calls: readonly Item[];
  readonly differences: readonly string[];
  readonly reasons: readonly Fact[];
} | null {
  if (evidence?.experiment === undefined) return null;
  const { steps, differences } = evidence.experiment;
  return {
    calls: steps.kind === 'race' ? drawRace(steps.steps) : drawWrite(steps),
    differences: differences.flatMap(drawDifference),
    reasons: reasons.filter(({ kind }) => kind !== DIFFERENCE),
  };
}

const clean = (text: string): string => visible(maskSecrets(toOneLine(text)));

function cut(line: string, width: number): string {
  return measureWidth(line) <= width ? line : `${truncateToWidth(line, width - 3)}...`;
}

const fit = (text: string, width: number): string => cut(clean(text), width);

/** The end of a statement or a value is often what tells it from another. */
function fitLines(text: string, width: number): string[] {
  const lines = wrap(clean(text), width, '    ');
  const rest = lines.splice(MAX_LINES).map((line) => line.trim());
  lines.push([lines.pop()!, ...rest].join(' '));
  return lines.map((line) => cut(line, width));
}

/** Puts a label before the first line, and indents the others as far. */
function withLabel(label: string, lines: readonly string[]): string[] {
  return lines.map((line, index) => `  ${alignLeft(index === 0 ? label : '', LABEL_WIDTH)}${line}`);
}

/** Returns a call, and below that its source line and its result. */
function drawCall(
  { text, site, expectsResponse, response }: ObservedCall,
  width: number,
): string[] {
  const result = response === null ? 'no response' : cutToLine(response, width / 2);
  const place = site?.replace(/.*\//, '') ?? '';
  return [
    ...fitLines(text, width),
    `  ${fit(expectsResponse ? `${place} -> ${result}`.trim() : place, width - 2)}`,
  ];
}

/** In both requests, the calls that are nearest to the position of the pause matter most. */
function drawRace(steps: readonly RaceStep[]): Item[] {
  const calls = steps.filter((step) => step.kind === 'call');
  const getPosition = (step: (typeof calls)[number]): number =>
    calls.filter(({ request }) => request === step.request).indexOf(step);
  const [pause = 0] = calls.filter(({ call }) => call.isDisturbed).map(getPosition);
  return steps.map((step) => ({
    rank: step.kind === 'call' ? Math.abs(getPosition(step) - pause) : 0,
    lines: drawStep(step).map((line) =>
      step.request === 0
        ? `${alignLeft(line, COLUMN_WIDTH)} |`
        : `${' '.repeat(COLUMN_WIDTH)} | ${line}`,
    ),
  }));
}

function drawStep(step: RaceStep): string[] {
  switch (step.kind) {
    case 'request':
      return [
        `${step.label}, on ${step.node}:`,
        ...(step.text === '' ? [] : fitLines(step.text, COLUMN_WIDTH)),
      ];
    case 'call':
      return [
        ...drawCall(step.call, COLUMN_WIDTH),
        ...(step.call.isDisturbed ? ['-- paused here --'] : []),
      ];
    case 'resumption':
      return ['-- resumed --'];
    case 'response':
      return [fit(step.text === null ? 'no response' : `responds ${step.text}`, COLUMN_WIDTH)];
  }
}

function drawWrite({ request, calls, missing }: InterruptedWrite): Item[] {
  const draw = (call: ObservedCall): string[] => [
    ...withLabel(fit(`${call.from} -> ${call.to}`, LABEL_WIDTH - 1), drawCall(call, VALUE_WIDTH)),
    ...(call.isDisturbed ? ['  -- the fault --'] : []),
  ];
  // The response of a missing call belongs to another run.
  const unsent = missing.map((call, rank) => ({
    rank,
    lines: [...(rank === 0 ? ['Never sent:'] : []), ...draw({ ...call, expectsResponse: false })],
  }));
  const fault = calls.findIndex(({ isDisturbed }) => isDisturbed);
  return [
    { lines: [fit(request, WIDTH)] },
    ...calls.map((call, index) => ({ lines: draw(call), rank: Math.abs(index - fault) })),
    ...unsent,
  ];
}

function drawDifference({ subject, values }: ComparedValues): string[] {
  return [
    fit(subject, WIDTH),
    ...values.flatMap(({ run, value }) => withLabel(run, fitLines(value, VALUE_WIDTH))),
  ];
}
