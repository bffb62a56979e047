import { ALLOWED_BY_SETTINGS } from '../../scenario/index.ts';
import { splitExplanation, type Explanation } from '../explanation.ts';
import { MAX_WITNESS } from '../explain-protocols/citations.ts';
import { drawExperiment } from './experiment-table.ts';
import { getTextWidth, wrapMessage, type Style } from './format.ts';
import { createFindingSection, createPastSection } from './past-lines.ts';
import { listReasons, type Violation } from './property-text.ts';
import { createMessage, createSection, type Item, type Section } from './screen.ts';
import { listStorySections } from './story-lines.ts';

/** Lists what broke, the evidence and the steps, in the same way for every command. */
export function listViolationSections(
  violation: Violation,
  explanation: Explanation | null,
  style: Style,
): Section[] {
  const { story, past } = splitExplanation(explanation);
  const witness = (violation.witness ?? []).map((row) => ({
    lines: wrapMessage(row, getTextWidth(style), '    '),
  }));
  if (story !== undefined) return listStorySections(story, style, witness);
  const message = createMessage(violation.sentence, style);
  const experiment = drawExperiment(violation);
  if (experiment !== null)
    return [
      message,
      createSection('diagram', experiment.calls.map(indent), ['']),
      createSection('cause', indent({ lines: experiment.differences }).lines, ['']),
      // The fix, and the line that accepts the difference, are the user's next step.
      createSection('cause', listReasons({ because: [], ...experiment }, style), ['']),
    ];
  const all = listReasons(violation, style);
  const isAllowance = (at: number): boolean =>
    violation.reasons?.[at]?.kind === ALLOWED_BY_SETTINGS;
  const reasons = all.filter((_, at) => !isAllowance(at));
  // The operations of a long counterexample, such as a sum, say less than its reasons do.
  const isLong = witness.length > MAX_WITNESS;
  const [first, ...rest] = reasons;
  const why = first && { lines: ['', '  Why no valid order exists:', ...first.lines] };
  return [
    message,
    // The setting, and the line that accepts it, are the user's next step.
    createSection(
      'cause',
      all.filter((_, at) => isAllowance(at)),
      [''],
    ),
    ...(past === undefined ? [] : [createFindingSection(past, style)]),
    ...(witness.length <= 1
      ? [createSection('evidence', [...witness, ...reasons], [''])]
      : [
          createSection(isLong ? 'notes' : 'witness', witness, ['']),
          createSection(isLong ? 'evidence' : 'proof', why === undefined ? [] : [why, ...rest]),
        ]),
    ...(past === undefined ? [] : [createPastSection(past, style)]),
  ];
}

function indent(item: Item): Item {
  return { ...item, lines: item.lines.map((line) => `    ${line}`.trimEnd()) };
}
