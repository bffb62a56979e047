// Recognizes a value in the messages and files of code whose formats are unknown.

import type { Operation } from '../../history/index.ts';
import { Kind } from '../../sim/index.ts';
import { isMapping } from '../../util/index.ts';
import type { Action } from './actions.ts';
import { decodeText, getLostBytes } from './file-contents.ts';
import { getFields } from './format-data.ts';
import { getWritten } from './wrong-value.ts';

/** The ways in which an action can carry a value. */
export type Channel = 'receives' | 'sends' | 'drops' | 'stores' | 'loses' | 'forgets' | 'applies';
export type CarrierTest = (action: Action, channel: Channel) => boolean;

/** A number in such a field equals a written value only by coincidence. */
const COUNTER =
  /term|index|seq|commit|reply|version|time|key|place|epoch|ballot|slot|code|(?:^|_)id$|^\$/i;

/** @guess Chooses the steps to show. */
export function createWriteTest(write: Operation): CarrierTest {
  const value = getWritten(write);
  // A write without a value, such as a delete, shows only in its name.
  const test = createTest((one) => one === (value ?? write.f));
  return (action, channel) => action.end.timeUs >= write.invokeTimeUs && test(action, channel);
}

/** Follows a command or a transaction by the id with which it starts. */
export function createIdTest(quoted: string): CarrierTest {
  const [id = quoted] = /[\w.-]+/.exec(quoted) ?? [];
  return createTest((one) => typeof one === 'string' && one.split(/[^\w.-]+/).includes(id));
}

function createTest(matches: (value: unknown) => boolean): CarrierTest {
  const holds = (data: unknown): boolean => {
    if (matches(data)) return true;
    if (typeof data === 'string') return /^[[{]/.test(data) && parseLines(data).some(holds);
    if (Array.isArray(data)) return data.some(holds);
    return (
      isMapping(data) &&
      Object.entries(data).some(
        ([name, value]) => !(typeof value === 'number' && COUNTER.test(name)) && holds(value),
      )
    );
  };
  return (action, channel) => holds(listData(action, channel));
}

function parseLines(text: string | null): unknown[] {
  return (text ?? '').split('\n').flatMap((line): unknown[] => {
    try {
      return [JSON.parse(line.slice(Math.max(0, line.search(/[[{]/))))];
    } catch {
      return line.split(/[^\w.-]+/).map((word) => (/^\d+$/.test(word) ? Number(word) : word));
    }
  });
}

function listData(
  { trigger, effects, notes, files, changes }: Action,
  channel: Channel,
): unknown[] {
  const ofNotes = (wanted: string): unknown[] =>
    notes.filter(({ role }) => role === wanted).map(({ data }) => data);
  switch (channel) {
    case 'receives':
      return [trigger.kind === Kind.DELIVER ? getFields(trigger.payload) : [], ofNotes('input')];
    case 'drops':
      return trigger.kind === Kind.DROP ? [getFields(trigger.payload)] : [];
    case 'sends':
      return [
        effects.filter(({ kind }) => kind === Kind.SEND).map(({ payload }) => getFields(payload)),
        ofNotes('output'),
      ];
    case 'applies':
      return ofNotes('told')
        .flat()
        .filter((value) => typeof value === 'string');
    case 'stores':
      return [
        files.map((act) =>
          act.kind === 'change' ? [act.file, parseLines(decodeText(act.bytes))] : [],
        ),
        changes.map(({ path, after }) => ({ [path.at(-1)!]: after })),
      ];
    case 'forgets':
      return changes.map(({ path, before }) => ({ [path.at(-1)!]: before }));
    case 'loses':
      return files.map((act) =>
        act.kind === 'loss' ? parseLines(decodeText(getLostBytes(act))) : [],
      );
  }
}
