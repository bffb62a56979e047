/** One row. Equal messages to or from several nodes share it, and so do their repetitions. */
export interface Step {
  readonly kind: 'message' | 'lost' | 'state' | 'result' | 'fault' | 'violation';
  /** The first trace row that it stands for. */
  readonly row: number;
  /** The type of its message, the name of its mark, or the status of its result. */
  readonly name: string;
  /** The text on its arrow or banner. */
  readonly label: string;
  /** Whether its message is late, duplicated or a refusal. */
  readonly isUnusual?: boolean;
  /** The first account whose balance it changes. */
  readonly account?: string;
  /** `row` is the trace row in which the message was first sent. */
  readonly arrows: {
    readonly row: number;
    readonly from: number;
    readonly to: number;
    count: number;
  }[];
  /** The text on each node's lifeline. */
  readonly notes: Map<number, string>;
  /** The text beside the diagram. */
  readonly remark: string;
}

export function createStep(kind: Step['kind'], row: number, parts: Partial<Step>): Step {
  return { kind, row, name: '', label: '', arrows: [], notes: new Map(), remark: '', ...parts };
}

/** Moves each step into an equal one shortly before it, unless that would reorder what a node did. */
export function mergeSteps(steps: readonly Step[]): Step[] {
  const merged: Step[] = [];
  for (const original of steps) {
    const step = {
      ...original,
      arrows: original.arrows.map((arrow) => ({ ...arrow })),
      notes: new Map(original.notes),
    };
    const index = merged.findLastIndex(
      ({ kind, name, label, remark }) =>
        kind === step.kind && name === step.name && label === step.label && remark === step.remark,
    );
    const target = merged[index];
    if (target === undefined || !tryMerge(step, target, merged.slice(index + 1))) merged.push(step);
  }
  return merged;
}

function tryMerge(step: Step, target: Step, between: readonly Step[]): boolean {
  if ([step, ...between].some(({ kind }) => kind === 'fault' || kind === 'violation')) return false;
  const [arrow] = step.arrows;
  const same = target.arrows.find(({ from, to }) => from === arrow!.from && to === arrow!.to);
  if (same !== undefined) {
    // A repetition belongs to the same round for as long as no state has changed.
    const isSameRound = between.every(({ kind }) => kind !== 'state' && kind !== 'result');
    if (isSameRound) same.count += 1;
    return isSameRound;
  }
  const actor = arrow?.from ?? [...step.notes.keys()][0]!;
  const involvesActor = ({ notes, arrows }: Step): boolean =>
    notes.has(actor) || arrows.some(({ to }) => to === actor);
  const hasOneHub =
    target.arrows.every(({ from }) => from === arrow!.from) ||
    target.arrows.every(({ to }) => to === arrow!.to);
  if (!hasOneHub || target.notes.has(actor) || between.some(involvesActor)) return false;
  target.arrows.push(...step.arrows);
  for (const [node, text] of step.notes) target.notes.set(node, text);
  return true;
}
