/** A rectangle in CSS pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The kinds of labels in the diagram. A kind keeps its place against all that follow it. */
const PRIORITIES = [
  'node',
  'tick',
  'culprit',
  'moment',
  'fault',
  'witness',
  'outage',
  'leading state',
  'operation',
  'order',
  'moment text',
  'state',
  'healed',
  'clock',
  'drop reason',
  'message',
  'repeats',
] as const;
export type LabelKind = (typeof PRIORITIES)[number];

/** These kinds may cover a symbol, because the diagram cannot be read without them. */
const ESSENTIAL_KINDS: readonly LabelKind[] = ['node', 'tick', 'culprit', 'moment', 'fault'];

export interface LabelRequest<Option extends Box> {
  readonly kind: LabelKind;
  /** The acceptable forms and positions, best first. */
  readonly options: Iterable<Option>;
  /** The area that the label must not leave. */
  readonly bounds: Box;
}

/** The horizontal distance between two labels, in pixels. */
const GAP_PX = 1;
const STRIP_HEIGHT_PX = 16;

/**
 * Decides which labels are drawn, and where. In order of priority, each takes its first option that
 * is within its bounds and covers neither another label nor a symbol. Without one, it is dropped.
 */
export function placeLabels<Option extends Box>(
  requests: readonly LabelRequest<Option>[],
  symbols: readonly Box[],
): Option[] {
  const [labelBoxes, symbolBoxes] = [new BoxSet(), new BoxSet()];
  for (const symbol of symbols) symbolBoxes.add(symbol);
  const placed: Option[] = [];
  const rank = ({ kind }: LabelRequest<Option>): number => PRIORITIES.indexOf(kind);
  for (const { kind, options, bounds } of requests.toSorted((a, b) => rank(a) - rank(b)))
    for (const option of options) {
      if (!contains(bounds, option) || labelBoxes.touches(option)) continue;
      if (!ESSENTIAL_KINDS.includes(kind) && symbolBoxes.touches(option)) continue;
      labelBoxes.add(option);
      placed.push(option);
      break;
    }
  return placed;
}

function contains(outer: Box, { x, y, width, height }: Box): boolean {
  const fitsAcross = x >= outer.x && x + width <= outer.x + outer.width;
  return fitsAcross && y >= outer.y && y + height <= outer.y + outer.height;
}

/** Boxes by horizontal strip, so that a search only looks at those at the same height. */
class BoxSet {
  readonly #strips: Box[][] = [];

  add(box: Box): void {
    for (const strip of this.#findStrips(box)) strip.push(box);
  }

  touches(a: Box): boolean {
    return this.#findStrips(a).some((strip) =>
      strip.some(
        (b) =>
          a.x < b.x + b.width + GAP_PX &&
          b.x < a.x + a.width + GAP_PX &&
          a.y < b.y + b.height &&
          b.y < a.y + a.height,
      ),
    );
  }

  #findStrips({ y, height }: Box): Box[][] {
    const strips: Box[][] = [];
    const first = Math.max(0, Math.floor(y / STRIP_HEIGHT_PX));
    for (let index = first; index * STRIP_HEIGHT_PX < y + height; index += 1)
      strips.push((this.#strips[index] ??= []));
    return strips;
  }
}
