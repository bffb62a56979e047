import { canonicalJson } from '../../history/index.ts';
import type { Figure, FigureDefinition, MarkTexts, Outcome } from '../../protocols/index.ts';
import type { Message } from '../../sim/index.ts';
import { formatMetric } from '../spec/format-metric.ts';
import {
  formatAbsence,
  formatMark,
  formatMessage,
  KeyEventLog,
  type KeyEvent,
} from './key-events.ts';
import { fact, factText, phrase, type Fact } from '../../util/index.ts';
import type {
  RequiredEvent,
  RequiredMetric,
  RequiredOutcome,
  Requirements,
} from '../model/requirements.ts';

interface Now {
  readonly event: number;
  readonly timeUs: number;
}

/**
 * Records the events, outcomes and states that the scenario's `require` section mentions, and lists
 * the unmet requirements at the end.
 * @internal
 */
export class RequirementMonitor {
  /** Set when the final writes begin, whose events do not count. */
  isClosed = false;
  readonly #required: Requirements;
  readonly #markTexts: MarkTexts;
  readonly #counts: number[];
  readonly #outcomes = new Map<string, Outcome>();
  readonly #states = new Map<string, string>();
  readonly #log = new KeyEventLog();
  readonly #now: () => Now;

  constructor(required: Requirements, markTexts: MarkTexts, now: () => Now) {
    this.#required = required;
    this.#markTexts = markTexts;
    this.#now = now;
    this.#counts = required.events.map(() => 0);
  }

  /** True if the scenario requires nothing that this class tracks. */
  get idle(): boolean {
    const { outcomes, events, states, figures } = this.#required;
    return events.length === 0 && [outcomes, states, figures].every((all) => isEmpty(all));
  }

  /**
   * True if a requirement cannot be met by an empty run. The scenario then defines its own
   * coverage, so its operations need not succeed.
   */
  get definesCoverage(): boolean {
    const { outcomes, events, states, figures } = this.#required;
    return (
      events.length > 0 ||
      !isEmpty(outcomes) ||
      !isEmpty(states) ||
      Object.values(figures).some(({ atLeast }) => atLeast > 0)
    );
  }

  onMark(node: string, name: string, detail: Readonly<Record<string, unknown>>): void {
    this.#record(
      (event) =>
        event.kind === 'mark' &&
        event.name === name &&
        (event.node === null || event.node === node) &&
        hasFields(detail, event.where),
      (where) => formatMark(node, name, detail, where, this.#markTexts),
    );
  }

  /** @param message The whole message, for `where` and for display. */
  onMessage(
    kind: 'sent' | 'delivered',
    from: string,
    to: string,
    type: string,
    message: Message = { type },
  ): void {
    this.#record(
      (event) =>
        event.kind === kind &&
        event.name === type &&
        (event.node === null || event.node === from) &&
        (event.to === null || event.to === to) &&
        hasFields(message, event.where),
      (where) =>
        kind === 'sent'
          ? fact`${from} sends ${formatMessage(message, where)} to ${to}`
          : fact`${to} receives ${formatMessage(message, where)} from ${from}`,
    );
  }

  /** Counts one occurrence for each requirement that it matches. */
  #record(
    matches: (event: RequiredEvent) => boolean,
    format: (where: RequiredEvent['where']) => Fact,
  ): void {
    const { events } = this.#required;
    if (this.isClosed || !events.some(matches)) return;
    const matched = events.filter(matches);
    for (const event of matched) this.#counts[events.indexOf(event)]! += 1;
    this.#log.add(matched, () => {
      const where = Object.fromEntries(matched.flatMap((event) => Object.entries(event.where)));
      return { ...this.#now(), fact: format(where) };
    });
  }

  /** The occurrences of the required events and outcomes that a run prints, in order. */
  get moments(): readonly KeyEvent[] {
    return this.#log.list();
  }

  /** The descriptions of the events in `require` that did not occur. */
  get absentEvents(): readonly string[] {
    return this.#required.events
      .filter((_, at) => this.#counts[at] === 0)
      .map((event) => factText(formatAbsence(event, this.#markTexts)));
  }

  /** The state of each server in `require.states`, at the end of the fault phase. */
  get states(): ReadonlyMap<string, string> {
    const servers = Object.keys(this.#required.states);
    return new Map(servers.map((server) => [server, this.#states.get(server) ?? '']));
  }

  /** @param text Formats the operation and its outcome for display. */
  onOutcome(step: string, outcome: Outcome, text: () => Fact = () => fact`${step}`): void {
    this.#outcomes.set(step, outcome);
    // Each outcome is a requirement of its own, which occurs once.
    if (step in this.#required.outcomes)
      this.#log.add([{}], () => ({ ...this.#now(), fact: text() }));
  }

  /** Records the state of a server at the end of the fault phase. */
  onHeal(server: string, state: string): void {
    this.#states.set(server, state);
  }

  /**
   * Summarizes what was observed for each requirement, except metrics, which are printed
   * separately.
   */
  summarize(): string[] {
    const { outcomes, events } = this.#required;
    return [
      ...Object.entries(outcomes).map(([id, required]) => {
        const { type, value } = this.#outcomes.get(id) ?? { type: 'unanswered', value: null };
        const returned = 'answer' in required ? ` -> ${canonicalJson(value ?? null)}` : '';
        return `${id} ${type}${returned}`;
      }),
      ...events.map(({ text }, index) => `${text} ${this.#counts[index]!}x`),
      ...[...this.states].map(([server, state]) => `${server} "${state}"`),
    ];
  }

  /** Returns one message for each unmet requirement. `measured` has the run's metrics. */
  listUnmet(measured: readonly Figure[]): Fact[] {
    const { outcomes, events, states, figures } = this.#required;
    return [
      ...Object.entries(outcomes).flatMap(([id, required]) =>
        checkOutcome(id, required, this.#outcomes.get(id)),
      ),
      ...events.flatMap((event, index) => checkEventCount(event, this.#counts[index]!)),
      ...Object.entries(states).flatMap(([server, required]) => {
        const state = this.#states.get(server) ?? 'unknown: the run ended during the fault phase';
        return state.startsWith(required)
          ? []
          : [
              fact`expected the state of ${server} to start with "${required}" at the end of the fault phase, but it was "${state}".`,
            ];
      }),
      ...measured.flatMap((metric) => {
        const required = figures[metric.name];
        return required === undefined ? [] : checkMetric(metric, required);
      }),
    ];
  }
}

/** Returns one message for each bounded metric that the run could not measure. */
export function listUnmeasured(
  { figures }: Requirements,
  measured: readonly Figure[],
  table: readonly FigureDefinition[],
): Fact[] {
  return Object.entries(figures).flatMap(([name, { atLeast, atMost }]) => {
    const isBound = atLeast > 0 || atMost < Infinity;
    if (!isBound || measured.some((metric) => metric.name === name)) return [];
    // A metric without `needs` is missing only if the protocol's monitor is turned off.
    const needs = table.find((metric) => metric.name === name)?.needs;
    return needs === undefined
      ? []
      : [fact`${phrase(name)} could not be measured in this run: it needs ${needs}.`];
  });
}

function checkOutcome(id: string, required: RequiredOutcome, outcome: Outcome | undefined): Fact[] {
  const type = outcome?.type ?? 'unanswered';
  const valueText = outcome?.value === undefined ? '' : ` (${JSON.stringify(outcome.value)})`;
  if (type !== required.type)
    return [
      fact`expected the outcome of ${id} to be ${phrase(required.type)}, but it was ${phrase(type)}${valueText}.`,
    ];
  if (!('answer' in required) || isSameValue(outcome?.value, required.answer)) return [];
  return [
    fact`expected ${id} to return ${JSON.stringify(required.answer)}, but it returned ${outcome?.value === undefined ? fact`no value` : JSON.stringify(outcome.value)}.`,
  ];
}

function hasFields(value: object, where: RequiredEvent['where']): boolean {
  return Object.entries(where).every(([field, wanted]) => Reflect.get(value, field) === wanted);
}

function isEmpty(record: Readonly<Record<string, unknown>>): boolean {
  return Object.keys(record).length === 0;
}

function checkMetric(metric: Figure, required: RequiredMetric): Fact[] {
  const { atLeast, atMost, isTime, isPercent } = required;
  const unit = isTime ? 'us' : isPercent ? 'percent' : metric.unit;
  const { name, value } = metric;
  if (unit !== metric.unit)
    return [
      fact`${phrase(name)} is not a ${unit === 'us' ? fact`duration` : fact`percentage`} (it was ${formatMetric(metric)}): write its bound in the same unit.`,
    ];
  if (value >= atLeast && value <= atMost) return [];
  const bound =
    value < atLeast
      ? fact`at least ${formatMetric({ ...metric, value: atLeast })}`
      : fact`at most ${formatMetric({ ...metric, value: atMost })}`;
  return [fact`expected ${phrase(name)} to be ${bound}, but it was ${formatMetric(metric)}.`];
}

/** Compares two values structurally. Undefined (no value) differs from null. */
function isSameValue(a: unknown, b: unknown): boolean {
  return (a === undefined) === (b === undefined) && canonicalJson(a) === canonicalJson(b);
}

function checkEventCount(event: RequiredEvent, count: number): Fact[] {
  if (count >= event.atLeast && count <= event.atMost) return [];
  const { atLeast, atMost } = event;
  const expected =
    atLeast === atMost
      ? fact`${atLeast} times`
      : count < atLeast
        ? fact`at least ${atLeast} times`
        : fact`at most ${atMost} times`;
  return [fact`expected ${event.text} to occur ${expected}, but it occurred ${count} times.`];
}
