import { getOrCreate } from '../maps.ts';

/** The value of a placeholder in a {@link Fact}: a scalar, a nested message, or a list of these. */
export type Parameter = string | number | boolean | null | Fact | readonly Parameter[];

/**
 * A message as data: a template with the placeholders `{0}`, `{1}`, and so on, and their values.
 * Programs should read `kind` and `parameters`, and use `factText()` for the text.
 */
export interface Fact {
  /**
   * A stable identifier for the type of message. It does not change when the template is reworded.
   */
  readonly kind?: string;
  readonly template: string;
  readonly parameters: readonly Parameter[];
  /** By index, the message behind each string parameter that a translation may replace. */
  readonly words?: Readonly<Record<number, Fact>>;
  /** The event that these words refer to. See {@link cite}. @internal */
  readonly citation?: Citation;
}

/** The work of a node at one time. Without a node, it is the work of any. @internal */
export interface Citation {
  readonly node?: number;
  readonly atUs: number;
}

/** A structured message or a plain string. */
export type FactOrText = Fact | string;

export const toFact = (message: FactOrText): Fact =>
  typeof message === 'string' ? fact`${message}` : message;

/** Caches the template string of each call site. */
const templates = new WeakMap<TemplateStringsArray, string>();

/** A template tag that builds a structured message: fact`${client} removed ${value}` */
export function fact(pieces: TemplateStringsArray, ...parameters: readonly Parameter[]): Fact {
  const template = getOrCreate(templates, pieces, () =>
    pieces.reduce((text, piece, index) => `${text}{${index - 1}}${piece}`),
  );
  if (!parameters.some(isWord)) return { template, parameters };
  // Programs read a word, such as the name of an operation, as a string.
  return {
    template,
    parameters: parameters.map((value) => (isWord(value) ? factText(value) : value)),
    words: Object.fromEntries(
      parameters.flatMap((value, index) => (isWord(value) ? [[index, value]] : [])),
    ),
  };
}

const INLINE = 'inline';

/** Makes a message a string when it is a parameter of another. It stays translatable. */
export function inline(message: FactOrText): Fact {
  return { ...toFact(message), kind: INLINE };
}

/** Ties words of a violation to the event that they mention, which makes that event a step. */
export function cite(words: Fact, citation: Citation): Fact {
  return { ...words, citation };
}

/** */
export function listCitations(parameter: Parameter): Citation[] {
  if (typeof parameter !== 'object' || parameter === null) return [];
  if (!('template' in parameter)) return parameter.flatMap(listCitations);
  const { parameters, words = {}, citation } = parameter;
  return [citation ?? [], listCitations([...parameters, ...Object.values(words)])].flat();
}

function isWord(value: Parameter): value is Fact {
  return (
    typeof value === 'object' &&
    value !== null &&
    'template' in value &&
    (value.parameters.length === 0 || value.kind === INLINE)
  );
}

/** Marks a fixed text, such as a role or an outcome, as translatable. A string parameter is data. */
export function phrase(text: string): Fact {
  return { template: text, parameters: [] };
}

/** Formats a `Fact` as a sentence. */
export function factText({ template, parameters }: Fact): string {
  let text = '';
  let from = 0;
  // Marks are formatted in every run, and this loop is faster than a replacement callback.
  for (let open = template.indexOf('{'); open >= 0; open = template.indexOf('{', open + 1)) {
    const close = template.indexOf('}', open);
    const index = close > open + 1 ? Number(template.slice(open + 1, close)) : NaN;
    if (!(index in parameters)) continue;
    text += template.slice(from, open) + parameterText(parameters[index]!);
    from = close + 1;
  }
  return text + template.slice(from);
}

function parameterText(parameter: Parameter): string {
  if (typeof parameter !== 'object' || parameter === null) return String(parameter);
  return 'template' in parameter
    ? factText(parameter)
    : parameter.map((one) => parameterText(one)).join(', ');
}

/** Formats each value of a record. */
export function toTexts<Key extends string>(
  facts: Readonly<Record<Key, FactOrText>>,
): Record<Key, string> {
  const entries = Object.entries<FactOrText>(facts).map(([key, one]) => [key, parameterText(one)]);
  return Object.fromEntries(entries) as Record<Key, string>;
}

/** Joins the parts with `and`. */
export function joinFacts([first = '', ...others]: readonly FactOrText[]): FactOrText {
  return others.reduce((list, part) => fact`${list} and ${part}`, first);
}

/** Lists the values in a fact, without its words. */
export function listFactValues(parameter: Parameter): string[] {
  if (typeof parameter !== 'object' || parameter === null) return [String(parameter)];
  if (!('template' in parameter)) return parameter.flatMap(listFactValues);
  const { parameters, words = {} } = parameter;
  return parameters.flatMap((value, index) => listFactValues(words[index] ?? value));
}
