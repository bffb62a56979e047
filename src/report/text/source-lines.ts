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
      const label = `    [${index + 1}] ${visible(formatOrigin(origin.slice(0, 1)))}`;
      const code = sources.find(({ site }) => site === origin[isWrapper ? origin.length - 1 : 0]);
      const caller = origin.slice(1).map((site) => `< ${visible(site)}`);
      return { label, code: visible(code?.text ?? ''), caller: caller.join(' '), isWrapper };
    });
    // A label with a caller is too long to align the others with.
    const labelWidth = measureWidest(
      notes.flatMap(({ label, isWrapper }) => (isWrapper ? [] : label)),
    );
    return notes.flatMap(({ label, code, caller, isWrapper }) => {
      const findRoom = (start: string, end: string): number =>
        fullWidth - Math.max(labelWidth, start.length) - 2 - end.length;
      const quote = (start: string, end = ''): string => {
        const room = findRoom(start, end);
        if (room < MIN_CODE_WIDTH) return start + end;
        return `${alignLeft(start, labelWidth)}  ${clip(code, room, style)}${end}`;
      };
      const [start, end] = isWrapper ? [`${label} ${caller}`, ''] : [label, `  ${caller}`];
      const below = `        ${caller}`;
      let lines = [quote(label)];
      // Long paths move the caller to a line of its own, so that the code is still quoted.
      if (caller !== '' && findRoom(start, end) >= MIN_CODE_WIDTH) lines = [quote(start, end)];
      else if (caller !== '') lines = isWrapper ? [label, quote(below)] : [quote(label), below];
      return lines.flatMap((line) => wrapStrictly(line, width, '    '));
    });
  }
}

/** A step that an earlier release has stored has only its `site`. */
export function listOrigins({ origins, site }: StoryStep<FactOrText>): readonly Origin[] {
  return origins ?? (site === undefined ? [] : [[site]]);
}
