import { formatDuration, type RunResult, type StoryStep } from '../../scenario/index.ts';
import { Kind, type Message } from '../../sim/index.ts';
import { fact, factText, isMapping, type Fact, type FactOrText } from '../../util/index.ts';
import type { Action, IndexedRow } from './actions.ts';
import { getValueKey, subtract, type Departure } from './departure.ts';
import {
  describeAction,
  describeEffects,
  describeSends,
  getValueFormat,
  joinParts,
} from './describe-action.ts';
import { formatChanges, formatValue } from './format-data.ts';

/** Once a version takes this much room, its further parts are left out. */
const ENOUGH_LENGTH = 90;
/** A shorter value is shown whole, and not only where it differs. */
const MAX_WHOLE_LENGTH = 60;
const MAX_RECORD_LENGTH = 110;

export function describeDeparture(
  { action, actual, correct }: Departure,
  result: RunResult,
): Required<Pick<StoryStep<Fact>, 'text' | 'departure'>> {
  const name = result.world.simulation.nameOf(action.trigger.node);
  const common = { ...subtract(action, actual), changes: [] };
  // The version that does nothing more may be waiting for it.
  const sync = common.acts.some(({ kind }) => kind === 'sync') ? [fact`starts an fsync`] : [];
  const words = joinParts([describeAction(common, result, true) ?? [], sync].flat());
  const departure = {
    shared: words === null ? fact`On ${name}` : fact`${name} ${words}`,
    actual: describeVersion(actual, correct, result),
    correct: describeVersion(correct, actual, result),
  };
  return {
    departure,
    text: fact`${departure.shared}. This code: ${departure.actual}. Correct code: ${departure.correct}`,
  };
}

function describeVersion(own: Action, other: Action, result: RunResult): Fact {
  const effects = own.effects.map((row) =>
    row.kind === Kind.SEND ? contrastSend(row, other) : row,
  );
  // The timeout of a call that only one version makes adds nothing to its message.
  const acts = own.acts.filter(({ kind }) => kind !== 'call' || effects.length === 0);
  const describeActs = (isOfDisk: boolean): Fact[] =>
    acts.filter((act) => 'file' in act === isOfDisk).map((act) => describeAct(act, other, result));
  const parts = [
    ...describeEffects(own, result),
    ...describeSends({ ...own, effects }, result, 'full'),
    ...describeActs(true),
    ...(own.changes.length === 0 ? [] : [fact`changes its state [${formatChanges(own.changes)}]`]),
    ...describeActs(false),
  ];
  const shown: FactOrText[] = [];
  for (const part of parts) {
    if (factText(joinParts(shown) ?? fact``).length > ENOUGH_LENGTH)
      return joinParts([...shown, '...'])!;
    shown.push(part);
  }
  return joinParts(shown) ?? fact`does nothing more`;
}

function contrastSend(row: IndexedRow, { effects }: Action): IndexedRow {
  const { type } = row.payload as Message;
  const counterpart = effects.find(
    ({ kind, peer, payload }) =>
      kind === Kind.SEND && peer === row.peer && (payload as Message).type === type,
  );
  return {
    ...row,
    payload: { ...(keepDifferences(row.payload, counterpart?.payload) as object), type },
  };
}

/** Reduces a long value to the parts in which it differs, so that they are not cut off. */
function keepDifferences(value: unknown, other: unknown): unknown {
  if (Math.max(getValueKey(value).length, getValueKey(other).length) <= MAX_WHOLE_LENGTH)
    return value;
  const differs = (a: unknown, b: unknown): boolean => getValueKey(a) !== getValueKey(b);
  if (Array.isArray(value) && Array.isArray(other)) {
    const start = [...(value as unknown[]), Symbol()].findIndex((item, index) =>
      differs(item, other[index]),
    );
    const rest = value
      .slice(start)
      .map((item, index) => keepDifferences(item, other[start + index]));
    return start === 0 ? rest : ['...', ...rest];
  }
  if (!isMapping(value) || !isMapping(other)) return value;
  const fields = Object.entries(value).filter(([name, field]) => differs(field, other[name]));
  return Object.fromEntries(
    fields.map(([name, field]) => [name, keepDifferences(field, other[name])]),
  );
}

function describeAct(act: Action['acts'][number], other: Action, result: RunResult): Fact {
  switch (act.kind) {
    case 'timer':
      return act.delayUs === null
        ? fact`cancels its timer ${act.name}`
        : fact`sets its timer ${act.name} to ${formatDuration(act.delayUs)}`;
    case 'sleep':
      return fact`waits for ${formatDuration(act.delayUs)}`;
    case 'call':
      return fact`waits up to ${formatDuration(act.delayUs)} for a reply`;
    case 'sync':
      return fact`starts an fsync`;
    case 'remove':
      return fact`removes the file ${act.file}`;
    case 'truncate':
      return fact`truncates the file ${act.file} to length ${String(act.argument)}`;
    case 'append':
    case 'put': {
      const [counterpart] = other.acts.flatMap((one) =>
        'file' in one && one.file === act.file ? [one.argument] : [],
      );
      const record = formatValue(keepDifferences(act.argument, counterpart), {
        ...getValueFormat(result),
        maxLength: MAX_RECORD_LENGTH,
      });
      return fact`writes ${record} to the file ${act.file}`;
    }
  }
}
