import { MARK_FACT, fact, factText, phrase, type Fact, type FactOrText } from '../../util/index.ts';
import { describeCompletion } from '../../history/index.ts';
import type { MarkTexts, OperationRequest, Outcome } from '../../protocols/index.ts';
import type { Message } from '../../sim/index.ts';
import type { RequiredEvent } from '../model/requirements.ts';

/** An occurrence of an event or outcome that the scenario requires. */
export interface KeyEvent {
  /** The event number. */
  readonly event: number;
  readonly timeUs: number;
  readonly text: string;
  /** The event as data, without the count of its occurrences. */
  readonly fact: Fact;
}

type Fields = Readonly<Record<string, unknown>>;

const MAX_VALUE_LENGTH = 40;
/** `print: each` lists at most this many occurrences. Of more, it lists the first few and the last. */
const MAX_LISTED = 10;
const LISTED_OF_MANY = 3;

/**
 * Collects the occurrences that a run prints.
 * @internal
 */
export class KeyEventLog {
  /** The first occurrences of each requirement, followed by the latest one. */
  readonly #kept = new Map<object, { count: number; each: boolean; events: OrderedEvent[] }>();
  #order = 0;

  /** Records one occurrence, which may match several requirements. */
  add(
    requirements: readonly { readonly printsEach?: boolean }[],
    create: () => Omit<KeyEvent, 'text'>,
  ): void {
    let event: OrderedEvent | undefined;
    for (const requirement of requirements) {
      const each = requirement.printsEach === true;
      const kept = this.#kept.get(requirement) ?? { count: 0, each, events: [] };
      this.#kept.set(requirement, kept);
      kept.count += 1;
      if (kept.count > 1 && !each) continue;
      event ??= { order: this.#order++, keyEvent: create() };
      kept.events[Math.min(kept.count, MAX_LISTED) - 1] = event;
    }
  }

  /** Returns the occurrences in order, each of them once. */
  list(): KeyEvent[] {
    const suffixes = new Map<OrderedEvent, string>();
    const include = (event: OrderedEvent, suffix = ''): void => {
      suffixes.set(event, suffix === '' ? (suffixes.get(event) ?? '') : suffix);
    };
    for (const { count, each, events } of this.#kept.values())
      if (!each) include(events[0]!, count === 1 ? '' : ` (first of ${count})`);
      else if (count <= MAX_LISTED) for (const event of events) include(event);
      else {
        for (const event of events.slice(0, LISTED_OF_MANY)) include(event);
        include(events.at(-1)!, ` (last of ${count})`);
      }
    return [...suffixes]
      .sort(([a], [b]) => a.order - b.order)
      .map(([{ keyEvent }, suffix]) => ({ ...keyEvent, text: factText(keyEvent.fact) + suffix }));
  }
}

interface OrderedEvent {
  readonly order: number;
  readonly keyEvent: Omit<KeyEvent, 'text'>;
}

/** Formats a completed operation: `c1 write x 2: ok`. */
export function formatCompletion(
  client: string,
  { f, key, value }: OperationRequest,
  { type, value: output, error }: Outcome,
): Fact {
  const operation = { f, key, input: value, output, status: type, error: error ?? null };
  return describeCompletion(client, operation);
}

/** Formats a mark as `NODE: summary`, as a sentence, or else with its fields: `n1 ready (term=2)`. */
export function formatMark(
  node: string,
  name: string,
  detail: Fields,
  where: Fields,
  texts: MarkTexts,
): Fact {
  const words = formatMarkWords(name, detail, where, texts);
  return typeof detail['summary'] === 'string' ? fact`${node}: ${words}` : fact`${node} ${words}`;
}

/** Returns the words of a mark that follow the node's name. */
export function formatMarkWords(
  name: string,
  detail: Fields,
  where: Fields,
  texts: MarkTexts,
): FactOrText {
  const { summary, text } = detail;
  const own = Reflect.get(detail, MARK_FACT) as Fact | undefined;
  if (typeof summary === 'string') return own ?? summary;
  if (typeof text === 'string') return own ?? text;
  if (!Object.hasOwn(texts, name)) return formatFields(name, detail, where);
  const [general, template = general] = texts[name]!;
  return fillTemplate(template, detail);
}

/** The fields of marks that hold a fixed word. All others hold names and values. */
const WORD_FIELDS: ReadonlySet<string> = new Set(['outcome', 'reason', 'via']);

function fillTemplate(named: string, detail: Fields): Fact {
  const parameters: FactOrText[] = [];
  const template = named
    .replaceAll(/\[([^\]]*\{(\w+)\}[^\]]*)\]/g, (_, part: string, field: string) =>
      (detail[field] ?? null) === null ? '' : part,
    )
    .replaceAll(/\{(\w+)\}/g, (_, field: string) => {
      const value = String(detail[field]);
      return `{${parameters.push(WORD_FIELDS.has(field) ? phrase(value) : value) - 1}}`;
    });
  return { template, parameters };
}

/** States that an event did not occur: `no node becomes leader`, `n2 never sends Ack`. */
export function formatAbsence(
  { kind, name, node, to, where }: RequiredEvent,
  texts: MarkTexts,
): Fact {
  const never = (who: string | null, action: Fact): Fact =>
    who === null ? fact`no node ${action}` : fact`${who} never ${action}`;
  if (kind === 'mark') {
    const action = Object.hasOwn(texts, name)
      ? phrase(texts[name]![0])
      : fact`emits the mark ${name}`;
    return never(node, fact`${action}${formatFields('', where, where)}`);
  }
  const message = formatFields(name, where, where);
  return kind === 'sent'
    ? never(node, to === null ? fact`sends ${message}` : fact`sends ${message} to ${to}`)
    : never(to, node === null ? fact`receives ${message}` : fact`receives ${message} from ${node}`);
}

/** Formats a message: `TryReply (ok=false)`. With `where`, only those fields are shown. */
export function formatMessage({ type, ...fields }: Message, where: Fields): string {
  return formatFields(type, Object.keys(where).length > 0 ? where : fields, where);
}

/** Includes the booleans, the fields in `where`, and the other scalar fields that fit. */
function formatFields(name: string, fields: Fields, where: Fields): string {
  const shown: string[] = [];
  for (const [field, value] of Object.entries(fields)) {
    if (!['string', 'number', 'boolean'].includes(typeof value)) continue;
    const text = `${field}=${String(value)}`;
    const isEssential = typeof value === 'boolean' || Object.hasOwn(where, field);
    if (isEssential || [name, ...shown, text].join(' ').length <= MAX_VALUE_LENGTH)
      shown.push(text);
  }
  return shown.length === 0 ? name : `${name} (${shown.join(', ')})`;
}
