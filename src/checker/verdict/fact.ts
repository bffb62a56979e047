/** What fills a place of a {@link Fact}: a name, a number, a value as JSON, a fact of its own, or a list of them. */
export type Parameter = string | number | boolean | null | Fact | readonly Parameter[];

/**
 * A message as data: a template with the placeholders `{0}`, `{1}`, and so on, and their values.
 * Programs should read `kind` and `parameters`, and use `factText()` for the text.
 */
export interface Fact {
  /** Which fact it is, where others have to tell it apart; never changed with the words. */
  readonly kind?: string;
  readonly template: string;
  readonly parameters: readonly Parameter[];
}

/**
 * Describes a violation. Violations with the same `kind`, such as `stale read`, count as the same
 * failure.
 */
export interface Anomaly extends Fact {
  readonly kind: string;
}

/** A fact, or words of which nobody has made one. */
export type Sentence = Fact | string;

export const factOf = (said: Sentence): Fact => (typeof said === 'string' ? fact`${said}` : said);

/** By the place in the code that says it. */
// eslint-disable-next-line determinism/no-module-state -- caches a pure function
const templates = new WeakMap<TemplateStringsArray, string>();

/** Writes a fact as the sentence that it becomes: fact`${client} took out ${value}` */
export function fact(pieces: TemplateStringsArray, ...parameters: readonly Parameter[]): Fact {
  let template = templates.get(pieces);
  if (template === undefined) {
    template = pieces.reduce((text, piece, place) => `${text}{${place - 1}}${piece}`);
    templates.set(pieces, template);
  }
  return { template, parameters };
}

/** A reason of a kind: because('ended first', fact`#${earlier} ended before #${later} began.`) */
export function because(kind: string, told: Fact): Fact {
  return { ...told, kind };
}

/** An anomaly by its name, with which the sentence begins: anomaly('stale read', fact`${client} read 1.`) */
export function anomaly(kind: string, { template, parameters }: Fact): Anomaly {
  const title = `${kind.charAt(0).toUpperCase()}${kind.slice(1)}`;
  return { kind, template: `${title}: ${template}`, parameters };
}

/** Formats a `Fact` as a sentence. */
export function factText({ template, parameters }: Fact): string {
  return template.replace(/\{(\d+)\}/g, (_place, number: string) =>
    parameterText(parameters[Number(number)]!),
  );
}

function parameterText(parameter: Parameter): string {
  if (typeof parameter !== 'object' || parameter === null) return String(parameter);
  return 'template' in parameter
    ? factText(parameter)
    : parameter.map((one) => parameterText(one)).join(', ');
}

/** What went wrong and why, as data and in words. */
export interface Told {
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
  readonly sentence: string;
  /** The reasons, a sentence each. */
  readonly because: readonly string[];
}

export function tell(wrong: Anomaly, reasons: readonly Fact[] = []): Told {
  return {
    anomaly: wrong,
    reasons,
    sentence: factText(wrong),
    because: reasons.map((reason) => factText(reason)),
  };
}

/** What closes a list of reasons and is none itself. */
const REMARKS: ReadonlySet<string | undefined> = new Set([
  'minimal',
  'not minimal',
  'settled',
  'thrown at',
]);

/** A reason as a line of a list. */
export function reasonLine(reason: Fact): string {
  return `${REMARKS.has(reason.kind) ? '' : '- '}${factText(reason)}`;
}
