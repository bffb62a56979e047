// Draws a failed experiment: its calls, and the values that differ from those of serial runs.

import { because, fact, factText } from '../../checker/index.ts';
import {
  DIFFERENCE,
  type ComparedValues,
  type InterruptedWrite,
  type ObservedCall,
  type PropertyResult,
  type RaceStep,
} from '../../scenario/index.ts';
import { shorten, toOneLine } from '../../services/wire/index.ts';
import {
  alignLeft,
  maskSecrets,
  measureWidth,
  truncateToWidth,
  visible,
} from '../../util/index.ts';
import { wrap } from './format.ts';

/** The `kind` of a reason that is a line of a table, and is printed as it is. */
export const TABLE_ROW = 'table row';

const WIDTH = 94;
const COLUMN_WIDTH = 46;
const LABEL_WIDTH = 20;
const MAX_LINES = 3;
const VALUE_WIDTH = WIDTH - LABEL_WIDTH - 2;

/** Returns the property as reports and exports have it: without evidence, and with its table. */
export function drawEvidence({ evidence, ...property }: PropertyResult): PropertyResult {
  if (evidence?.experiment === undefined) return property;
  const { steps, differences } = evidence.experiment;
  const calls = steps.kind === 'race' ? drawRace(steps.steps) : drawWrite(steps);
  const rows = [...calls, '', ...differences.flatMap(drawDifference), ''];
  const reasons = [
    ...rows.map((row) => because(TABLE_ROW, fact`${row.trimEnd()}`)),
    ...(property.reasons ?? []).filter(({ kind }) => kind !== DIFFERENCE),
  ];
  return { ...property, reasons, because: reasons.map(factText) };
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
  const result = response === null ? 'no response' : shorten(response, width / 2);
  const place = site?.replace(/.*\//, '') ?? '';
  return [
    ...fitLines(text, width),
    `  ${fit(expectsResponse ? `${place} -> ${result}`.trim() : place, width - 2)}`,
  ];
}

function drawRace(steps: readonly RaceStep[]): string[] {
  return steps.flatMap((step) =>
    drawStep(step).map((line) =>
      step.request === 0
        ? `${alignLeft(line, COLUMN_WIDTH)} |`
        : `${' '.repeat(COLUMN_WIDTH)} | ${line}`,
    ),
  );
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

function drawWrite({ request, calls, missing }: InterruptedWrite): string[] {
  const draw = (call: ObservedCall): string[] => [
    ...withLabel(fit(`${call.from} -> ${call.to}`, LABEL_WIDTH - 1), drawCall(call, VALUE_WIDTH)),
    ...(call.isDisturbed ? ['  -- the fault --'] : []),
  ];
  // The response of a missing call belongs to another run.
  const unsent = missing.flatMap((call) => draw({ ...call, expectsResponse: false }));
  return [
    fit(request, WIDTH),
    ...calls.flatMap(draw),
    ...(unsent.length === 0 ? [] : ['Never sent:', ...unsent]),
  ];
}

function drawDifference({ subject, values }: ComparedValues): string[] {
  return [
    fit(subject, WIDTH),
    ...values.flatMap(({ run, value }) => withLabel(run, fitLines(value, VALUE_WIDTH))),
  ];
}
