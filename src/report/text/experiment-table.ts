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
import { alignLeft, maskSecrets, truncateToWidth, visible } from '../../util/index.ts';

/** The `kind` of a reason that is a line of a table, and is printed as it is. */
export const TABLE_ROW = 'table row';

const WIDTH = 94;
const COLUMN_WIDTH = 46;
const LABEL_WIDTH = 20;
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

const fit = (text: string, width: number): string =>
  truncateToWidth(visible(maskSecrets(toOneLine(text))), width);

/** Returns a call, and below that its source line and its result. */
function drawCall(
  { text, site, expectsResponse, response }: ObservedCall,
  width: number,
): string[] {
  const result = response === null ? 'no response' : shorten(response, width / 2);
  const place = site?.replace(/.*\//, '') ?? '';
  return [
    fit(text, width),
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
        ...(step.text === '' ? [] : [fit(step.text, COLUMN_WIDTH)]),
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
  const draw = (call: ObservedCall): string[] => {
    const [text, result] = drawCall(call, VALUE_WIDTH);
    return [
      `  ${alignLeft(fit(`${call.from} -> ${call.to}`, LABEL_WIDTH - 1), LABEL_WIDTH)}${text!}`,
      `  ${' '.repeat(LABEL_WIDTH)}${result!}`,
      ...(call.isDisturbed ? ['  -- the fault --'] : []),
    ];
  };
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
    ...values.map(({ run, value }) => `  ${alignLeft(run, LABEL_WIDTH)}${fit(value, VALUE_WIDTH)}`),
  ];
}
