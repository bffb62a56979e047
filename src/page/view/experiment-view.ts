import type {
  ComparedValues,
  InterruptedWrite,
  ObservedCall,
  RaceStep,
} from '../../scenario/index.ts';
import type { ExperimentData, SourceExcerpt } from '../../report/html/report-data.ts';
import { clip, escapeControls, h, isolateText } from './dom.ts';

const MAX_TEXT_LENGTH = 300;
const MAX_VALUE_LENGTH = 600;

/** Shows an event in the timeline. */
type Select = (event: number) => void;

/** Renders the calls of a failed experiment, how its outcome differs, and its source lines. */
export function renderExperiment(
  { steps, differences, sources }: ExperimentData,
  select: Select,
): HTMLElement {
  return h(
    'div',
    { class: 'experiment' },
    steps.kind === 'race' ? renderRace(steps.steps, select) : renderWrite(steps, select),
    h('div', {}, ...differences.map(renderDifference), ...sources.map(renderSource)),
  );
}

/** Each step has a row of its own, so that the order of the two operations is visible. */
function renderRace(steps: readonly RaceStep[], select: Select): HTMLElement {
  const rows: HTMLElement[] = [];
  const isPaused = [false, false];
  const addRow = (column: number, content: HTMLElement): void => {
    const cells = isPaused.map((waits, index) =>
      index === column ? h('div', {}, content) : h('div', { class: waits && 'paused' }),
    );
    rows.push(h('li', {}, ...cells));
  };
  for (const step of steps) {
    const { request: column } = step;
    const name = h('span', { class: 'visually-hidden' }, `Operation ${column + 1}: `);
    addRow(column, renderButton(step.kind, step.event, select, name, ...describeStep(step)));
    if (step.kind === 'resumption') isPaused[column] = false;
    if (step.kind === 'call' && step.call.isDisturbed) {
      addRow(column, h('p', { class: 'disturbance' }, 'paused here'));
      isPaused[column] = true;
    }
  }
  return h('ol', { class: 'calls race', 'aria-label': 'The two operations' }, ...rows);
}

function describeStep(step: RaceStep): (Node | string)[] {
  switch (step.kind) {
    case 'request':
      return [h('b', {}, escapeControls(`${step.label}, on ${step.node}`)), renderText(step.text)];
    case 'call':
      return describeCall(step.call, step.call.to);
    case 'resumption':
      return ['resumed'];
    case 'response':
      return [renderText(step.text === null ? 'no response' : `responds ${step.text}`)];
  }
}

function renderWrite({ request, calls, missing }: InterruptedWrite, select: Select): HTMLElement {
  const describe = (call: ObservedCall): Node[] => describeCall(call, `${call.from} → ${call.to}`);
  const rows = [
    h('div', { class: 'request' }, renderText(request)),
    ...calls.flatMap((call) => [
      renderButton('call', call.event, select, ...describe(call)),
      ...(call.isDisturbed ? [h('p', { class: 'disturbance' }, 'the fault')] : []),
    ]),
    // The event and the response of a missing call belong to another run.
    ...missing.map((call) =>
      h(
        'div',
        { class: 'missing' },
        h('b', {}, 'never sent'),
        ...describe({ ...call, expectsResponse: false }),
      ),
    ),
  ];
  return h(
    'ol',
    { class: 'calls', 'aria-label': 'The interrupted operation' },
    ...rows.map((row) => h('li', {}, h('div', {}, row))),
  );
}

function describeCall(
  { text, site, expectsResponse, response }: ObservedCall,
  route: string,
): Node[] {
  const result = expectsResponse ? [renderText(`→ ${response ?? 'no response'}`)] : [];
  const place = site === null ? route : `${route} · ${site}`;
  return [renderText(text), ...result, h('small', {}, isolateText(place))];
}

function renderButton(
  kind: RaceStep['kind'],
  event: number,
  select: Select,
  ...children: readonly (Node | string)[]
): HTMLElement {
  const onclick = (): void => {
    select(event);
  };
  return h(
    'button',
    { type: 'button', class: kind, title: 'Show in the timeline', onclick },
    ...children,
  );
}

function renderText(text: string, maxLength = MAX_TEXT_LENGTH): HTMLElement {
  return h('code', {}, isolateText(clip(text, maxLength)));
}

function renderDifference({ subject, values }: ComparedValues): HTMLElement {
  const rows = values.map(({ run, value }) =>
    h(
      'tr',
      {},
      h('th', { scope: 'row' }, isolateText(run)),
      h('td', {}, renderText(value, MAX_VALUE_LENGTH)),
    ),
  );
  return h(
    'table',
    { class: 'outcomes' },
    h('caption', {}, isolateText(subject)),
    h('tbody', {}, ...rows),
  );
}

function renderSource({ file, lines }: SourceExcerpt): HTMLElement {
  const rows = lines.map(({ number, text, isCall }, index) =>
    h(
      'div',
      { class: index > 0 && lines[index - 1]!.number < number - 1 && 'after-gap' },
      h('span', {}, String(number)),
      h(isCall ? 'mark' : 'code', {}, escapeControls(text)),
    ),
  );
  return h(
    'figure',
    { class: 'excerpt' },
    h('figcaption', {}, isolateText(file)),
    h('div', { tabindex: 0 }, ...rows),
  );
}
