// Formats the user's lines behind the steps of a failure as footnotes.

import type { SourceLine, StoryStep } from '../../scenario/index.ts';
import { alignLeft, measureWidest, type FactOrText } from '../../util/index.ts';
import { clip, visible, wrapStrictly, type Style } from './format.ts';

const MIN_CODE_WIDTH = 20;

/** A line of the user's code, followed by its caller. */
type Origin = readonly string[];

export function formatOrigin(origin: Origin): string {
  return origin.join(' < ');
}

/** The numbered lines of the user's code that some steps refer to. */
export class Footnotes {
  readonly #origins: Map<string, Origin>;

  /** @param others Lines that belong to no step, such as the one that threw. */
  constructor(steps: readonly StoryStep<FactOrText>[], others: readonly string[] = []) {
    const origins = [...steps.flatMap(listOrigins), ...others.map((site) => [site])];
    this.#origins = new Map(origins.map((origin) => [formatOrigin(origin), origin]));
  }

  /** Returns the numbers of a step's lines, as in ` [1][3]`. */
  formatMarks(step: StoryStep<FactOrText>): string {
    const keys = [...this.#origins.keys()];
    const marks = listOrigins(step).map((origin) => `[${keys.indexOf(formatOrigin(origin)) + 1}]`);
    return marks.length === 0 ? '' : ` ${marks.join('')}`;
  }

  /** Each footnote quotes one line. If several go through one wrapper, that is its caller. */
  format(sources: readonly SourceLine[], style: Style, width: number, fullWidth: number): string[] {
    const origins = [...this.#origins.values()];
    const notes = origins.map((origin, index) => {
      const isWrapper = origins.some((other) => other !== origin && other[0] === origin[0]);
      const quoted = isWrapper ? origin.length : 1;
      const rest = origin.slice(quoted).map((site) => `  < ${visible(site)}`);
      return {
        label: `    [${index + 1}] ${visible(formatOrigin(origin.slice(0, quoted)))}`,
        code: sources.find(({ site }) => site === origin[quoted - 1])?.text ?? '',
        callers: rest.join(''),
        isWrapper,
      };
    });
    // A label with a caller is too long to align the others with.
    const labelWidth = measureWidest(
      notes.flatMap(({ label, isWrapper }) => (isWrapper ? [] : label)),
    );
    return notes.flatMap(({ label, code, callers }) => {
      const room = fullWidth - Math.max(labelWidth, label.length) - 2 - callers.length;
      const shown = room < MIN_CODE_WIDTH ? '' : clip(visible(code), room, style);
      return wrapStrictly(`${alignLeft(label, labelWidth)}  ${shown}${callers}`, width, '    ');
    });
  }
}

/** A step that an earlier release has stored has only its `site`. */
export function listOrigins({ origins, site }: StoryStep<FactOrText>): readonly Origin[] {
  return origins ?? (site === undefined ? [] : [[site]]);
}
