import type { FaultNecessity, Slack } from '../../search/shrink/necessity.ts';
import type { ShrinkFindings, ShrunkRun } from '../../search/shrink/shrink.ts';
import type { ScenarioNotes } from '../../search/documents/write-scenario.ts';
import { compileDocument, withDocument } from '../../search/documents/document.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import { describeFault } from '../text/describe-fault.ts';
import { formatDuration, paint, verdictSign, wrap, type Style } from '../text/format.ts';

const WIDTH = 100;

/** What shrinking found, for people. `moreTime`: the option that gives an unfinished search more of it. */
export function shrinkText(shrunk: ShrunkRun, style: Style, moreTime: string): string[] {
  const { failure, subject, seed } = shrunk;
  const name = subject.document.name;
  const lines = [
    paint(style, 'red', `${verdictSign(style, 'violated')} ${name}: ${failure.signature}`) +
      paint(style, 'dim', `   seed ${seed}   trace ${shrunk.hash.slice(0, 8)}`),
    '',
    ...wrap(failure.sentence, WIDTH - 2, '  ').map((line) => `  ${line}`),
    '',
    ...shrinkStory(shrunk),
  ];
  const unfinished =
    shrunk.minimal && shrunk.explained ? '' : `, unfinished; ${moreTime} gives it more time`;
  lines.push(
    '',
    `  ${shrunk.runs} runs in ${(shrunk.elapsedMs / 1_000).toFixed(1)} s${unfinished}`,
  );
  return lines;
}

/** The smallest run, what each of its faults is needed for, and where the nearest passing run parts from it. */
export function shrinkStory(shrunk: ShrunkRun): string[] {
  const { before, after, subject } = shrunk;
  const sizes = (['faults', 'operations', 'clients', 'servers', 'events'] as const).map(
    (key) => `${key} ${before[key]} -> ${after[key]}`,
  );
  const { faults } = compileDocument(withDocument(subject, shrunk.document));
  return storyOf(sizes, faults, shrunk);
}

function storyOf(
  sizes: readonly string[],
  schedule: readonly Fault[],
  {
    necessity,
    twin,
    minimal,
    words = {},
  }: Pick<ShrinkFindings, 'necessity' | 'twin' | 'minimal' | 'words'>,
): string[] {
  const lines = indented(`Smallest run that still fails   ${sizes.join(', ')}`, 2);
  for (const fault of schedule) {
    lines.push(...indented(describeFault(fault), 4));
    if (fault.id in words) lines.push(...indented(words[fault.id]!, 8));
    const entry = necessity.find(({ id }) => id === fault.id);
    if (entry !== undefined) lines.push(...indented(necessityText(entry), 8));
  }
  if (!minimal)
    lines.push('    (unfinished: it ended before everything was tried, and more might go)');
  if (twin !== null) {
    lines.push(
      '',
      ...indented(
        `Nearest run that passes (${twin.difference}): first difference at event ${twin.event}`,
        2,
      ),
      ...indented(
        `failing: ${twin.failing}${twin.source === null ? '' : `   at ${twin.source}`}`,
        4,
      ),
      ...indented(`passing: ${twin.passing}`, 4),
    );
  }
  return lines;
}

function indented(text: string, columns: number): string[] {
  const margin = ' '.repeat(columns);
  return wrap(text, WIDTH - columns, '  ').map((line) => margin + line);
}

const NOT_NEEDED = {
  same: 'not needed alone: without it this run still fails',
  different: 'not proven to be needed: without it this run has a different violation',
  unknown: 'not proven to be needed: without it this scenario has no verdict',
};

/** `needed: without it 0 of 20 other seeds fail, with it 14   begins within [1.2 s, 1.9 s]`. */
export function necessityText(fault: FaultNecessity): string {
  const { needed, unproven, failWith, failWithout, seedsTried, slack } = fault;
  const others =
    seedsTried === 0
      ? ''
      : `, and ${failWithout} of ${seedsTried} other seeds fail (with it ${failWith})`;
  const need = needed
    ? `needed: without it this run passes${others}`
    : NOT_NEEDED[unproven ?? 'same'];
  return [need, ...slack.map(slackText)].join('; ');
}

function slackText({ of, fromUs, toUs, passesBelowUs, passesAboveUs }: Slack): string {
  const what = of === 'for' ? 'lasts' : of === 'at' ? 'begins' : 'follows after';
  if (passesBelowUs === null && passesAboveUs === null) return `${what} any time`;
  if (passesAboveUs === null) return `${what} ${formatDuration(fromUs)} or more`;
  if (passesBelowUs === null) return `${what} ${formatDuration(toUs)} or less`;
  return `${what} within [${formatDuration(fromUs)}, ${formatDuration(toUs)}]`;
}

/** Comments for the shrunk scenario file. */
export function shrinkNotes(shrunk: ShrunkRun): ScenarioNotes {
  const { subject, seed, failure, before, after, twin } = shrunk;
  return {
    head: [
      `The smallest run found that shows: ${failure.signature}`,
      ...wrap(failure.sentence, WIDTH, ''),
      `Shrunk from ${subject.document.name} seed ${seed}: faults ${before.faults} to ${after.faults}, operations ${before.operations} to ${after.operations},`,
      `clients ${before.clients} to ${after.clients}, servers ${before.servers} to ${after.servers}.`,
      ...(twin === null
        ? []
        : [
            `Nearest run that passes: ${twin.difference}; they part at event ${twin.event}${twin.source === null ? '' : ` (${twin.source})`}.`,
          ]),
      ...(shrunk.document.faults?.some(({ mayMiss }) => mayMiss === true) === true
        ? [
            'mayMiss: a fault may go without effect here; whether the failure is still there tells enough.',
          ]
        : []),
    ],
    faults: new Map(shrunk.necessity.map((fault) => [fault.id, necessityText(fault)])),
  };
}

/** As data; seeds and hashes are strings. */
export function shrinkJson(shrunk: ShrunkRun, file: string): Record<string, unknown> {
  return {
    scenario: shrunk.subject.document.name,
    seed: shrunk.seed,
    signature: shrunk.failure.signature,
    property: shrunk.failure.property,
    sentence: shrunk.failure.sentence,
    hash: shrunk.hash,
    file,
    before: shrunk.before,
    after: shrunk.after,
    minimal: shrunk.minimal,
    explained: shrunk.explained,
    faults: shrunk.necessity,
    twin: shrunk.twin,
    runs: shrunk.runs,
    elapsedMs: Math.round(shrunk.elapsedMs),
  };
}
