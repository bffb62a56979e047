import type { FailureStory } from '../../scenario/index.ts';
import { getTextWidth, PLAIN, visible, wrap, wrapMessage, type Style } from './format.ts';
import { createMessage, createSection, type Item, type Section } from './screen.ts';
import { Footnotes, listOrigins } from './source-lines.ts';
import { formatSteps, WIDTH, type StepList } from './step-lines.ts';

export const MAX_DIAGRAM_LINES = 25;

type Diagram = Pick<FailureStory, 'participants' | 'steps' | 'values' | 'sources'>;

/**
 * Lists the headline of a story, its explanation, its sequence diagram and its source lines.
 * `operations` is the table of the history's operations, which the evidence refers to.
 */
export function listStorySections(
  story: FailureStory,
  style: Style,
  operations: readonly Item[] = [],
): Section[] {
  const width = getTextWidth(style, WIDTH);
  const indent = (text: string, margin: string): string[] =>
    wrapMessage(escapeLines(text), width - margin.length).map((line) =>
      `${margin}${line}`.trimEnd(),
    );
  const evidence = story.evidence.map((text) => ({
    lines: wrap(`- ${visible(text)}`, width - 4, '  ').map((line) => `    ${line}`),
  }));
  const list = toStepList(story);
  const sources = list.footnotes.format(story.sources, style, width, Math.max(width, WIDTH));
  return [
    createMessage(escapeLines(story.headline), style),
    createSection(
      'message',
      story.error.flatMap((text) => indent(text, '    ')),
      [''],
    ),
    createSection(
      'cause',
      story.why.flatMap((text) => indent(text, '  ')),
      [''],
    ),
    {
      role: 'diagram',
      format: (maxLines) => [
        '',
        ...fitDiagram({ ...list, steps: story.steps }, style, maxLines - 1),
      ],
    },
    createSection('evidence', sources, ['']),
    // The diagram has the operations of a short proof.
    createSection('proof', [...(operations.length > 2 ? operations : []), ...evidence], ['']),
  ];
}

/** Escapes the control characters of a text, except for its line breaks. */
function escapeLines(text: string): string {
  return text.split(/\r?\n/).map(visible).join('\n');
}

/** Leaves out the earliest of the least relevant steps until the diagram fits. */
function fitDiagram(
  story: StepList & Pick<Diagram, 'steps'>,
  style: Style,
  maxLines: number,
): string[] {
  const lines = formatSteps(story, style, getTextWidth(style, WIDTH), maxLines);
  if (lines.length <= maxLines || story.steps.length <= 1) return lines;
  const all: Diagram['steps'] = story.steps;
  const weights = all.slice(0, -1).map(({ kind, problem, operation, text, result = '' }) => {
    if (kind === 'fault' || problem !== undefined) return 3;
    if (kind === 'process' || operation !== undefined) return 2;
    return Number(story.values.some((value) => text.includes(value) || result.includes(value)));
  });
  const steps = all.toSpliced(weights.indexOf(Math.min(...weights)), 1);
  return fitDiagram({ ...story, steps }, style, maxLines);
}

function toStepList(story: Diagram): StepList {
  const used = new Set(story.steps.flatMap((step) => listOrigins(step).flat()));
  const others = story.sources.map(({ site }) => site).filter((site) => !used.has(site));
  return { ...story, footnotes: new Footnotes(story.steps, others) };
}

/** Returns the height of a diagram at the default width. */
export function countDiagramLines(story: Diagram, hasWholeQueries: boolean): number {
  return formatSteps(toStepList(story), PLAIN, WIDTH, hasWholeQueries ? Infinity : 0).length;
}
