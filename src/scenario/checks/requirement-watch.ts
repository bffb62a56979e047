import { canonicalJson } from '../../history/canonical-json.ts';
import type { Figure, FigureDefinition, Outcome } from '../../protocols/kit/protocol.ts';
import type { Message } from '../../sim/engine/env.ts';
import { figureText } from '../metrics/figure-text.ts';
import { messageText, type Moment } from '../run/moments.ts';
import type {
  RequiredEvent,
  RequiredFigure,
  RequiredOutcome,
  Requirements,
} from './requirements.ts';

interface Now {
  readonly event: number;
  readonly timeUs: number;
}

/**
 * Counts, while a run goes on, what its `require:` speaks of; says at the end what was not as told.
 * @internal
 */
export class RequirementWatch {
  readonly #required: Requirements;
  readonly #counts: number[];
  readonly #outcomes = new Map<string, Outcome>();
  readonly #states = new Map<string, string>();
  /** When what was asked for first happened, and whose count it has; null: it is the end of an operation. */
  readonly #seen: { readonly moment: Moment; readonly event: number | null }[] = [];
  readonly #now: () => Now;

  constructor(required: Requirements, now: () => Now) {
    this.#required = required;
    this.#now = now;
    this.#counts = required.events.map(() => 0);
  }

  /** True when there is nothing to watch. */
  get idle(): boolean {
    const { outcomes, events, states, figures } = this.#required;
    return events.length === 0 && [outcomes, states, figures].every((all) => isEmpty(all));
  }

  /**
   * Whether the file says what must be seen of the run, beyond bounds that a run without anything keeps, too: then nothing
   * else has to come of what clients ask for.
   */
  get tellsWhatHappens(): boolean {
    const { outcomes, events, states, figures } = this.#required;
    return (
      events.length > 0 ||
      !isEmpty(outcomes) ||
      !isEmpty(states) ||
      Object.values(figures).some(({ atLeast }) => atLeast > 0)
    );
  }

  onMark(node: string, name: string, detail: Readonly<Record<string, unknown>>): void {
    for (const [at, event] of this.#required.events.entries())
      if (
        event.kind === 'mark' &&
        event.name === name &&
        (event.node === null || event.node === node) &&
        Object.entries(event.where).every(([field, value]) => detail[field] === value)
      ) {
        const fields = Object.entries(event.where).map(
          ([field, value]) => ` ${field} ${String(value)}`,
        );
        this.#saw(at, `${node} ${name}${fields.join('')}`);
      }
  }

  /** `message`: all of it, for people. */
  onMessage(
    kind: 'sent' | 'delivered',
    from: string,
    to: string,
    type: string,
    message: Message = { type },
  ): void {
    for (const [at, event] of this.#required.events.entries())
      if (
        event.kind === kind &&
        event.name === type &&
        (event.node === null || event.node === from) &&
        (event.to === null || event.to === to)
      )
        this.#saw(
          at,
          kind === 'sent'
            ? `${from} sends ${to} ${messageText(message)}`
            : `${to} gets ${messageText(message)} from ${from}`,
        );
  }

  #saw(event: number, text: string): void {
    this.#counts[event]! += 1;
    if (this.#counts[event] === 1) this.#seen.push({ moment: { ...this.#now(), text }, event });
  }

  /** What the scenario is about, as it happened. */
  get moments(): readonly Moment[] {
    return this.#seen.map(({ moment, event }) => {
      const count = event === null ? 1 : this.#counts[event]!;
      return count === 1 ? moment : { ...moment, text: `${moment.text}, the first of ${count}` };
    });
  }

  /** `text`: the operation and its end, for people. */
  onOutcome(step: string, outcome: Outcome, text: () => string = () => step): void {
    this.#outcomes.set(step, outcome);
    if (step in this.#required.outcomes)
      this.#seen.push({ moment: { ...this.#now(), text: text() }, event: null });
  }

  /** The fault phase ends: how a server stands. */
  onHeal(server: string, state: string): void {
    this.#states.set(server, state);
  }

  /** What was found of each requirement, in a few words; figures are printed by themselves. */
  found(): string[] {
    const { outcomes, events } = this.#required;
    return [
      ...Object.entries(outcomes).map(([id, required]) => {
        const { type, value } = this.#outcomes.get(id) ?? { type: 'unanswered', value: null };
        const answer = 'answer' in required ? ` -> ${canonicalJson(value ?? null)}` : '';
        return `${id} ${type}${answer}`;
      }),
      ...events.map(({ text }, at) => `${text} ${this.#counts[at]!}x`),
      ...this.foundStates(),
    ];
  }

  /** Of that, how servers stood: all else has its {@link moments}. */
  foundStates(): string[] {
    const { states } = this.#required;
    return Object.keys(states).map((server) => `${server} "${this.#states.get(server) ?? ''}"`);
  }

  /** One sentence for each requirement that was not met. `measured`: the figures of the run. */
  unmet(measured: readonly Figure[]): string[] {
    const { outcomes, events, states, figures } = this.#required;
    return [
      ...Object.entries(outcomes).flatMap(([id, required]) =>
        outcomeUnmet(id, required, this.#outcomes.get(id)),
      ),
      ...events.flatMap((event, at) => eventUnmet(event, this.#counts[at]!)),
      ...Object.entries(states).flatMap(([server, required]) => {
        const state =
          this.#states.get(server) ?? 'never seen: the run ended before the fault phase';
        return state.startsWith(required)
          ? []
          : [`${server} should be "${required}" when the fault phase ends, and was "${state}".`];
      }),
      ...measured.flatMap((figure) => {
        const required = figures[figure.name];
        return required === undefined ? [] : figureUnmet(figure, required);
      }),
    ];
  }
}

/** One sentence for each bound on something that the run had nothing to measure by. */
export function unmeasured(
  { figures }: Requirements,
  measured: readonly Figure[],
  table: readonly FigureDefinition[],
): string[] {
  return Object.entries(figures).flatMap(([name, { atLeast, atMost }]) => {
    const isBound = atLeast > 0 || atMost < Infinity;
    if (!isBound || measured.some((figure) => figure.name === name)) return [];
    // Others are missing where nobody watches from inside.
    const needs = table.find((figure) => figure.name === name)?.needs;
    return needs === undefined
      ? []
      : [`${name} could not be measured in this run: it needs ${needs}.`];
  });
}

function outcomeUnmet(
  id: string,
  required: RequiredOutcome,
  outcome: Outcome | undefined,
): string[] {
  const type = outcome?.type ?? 'unanswered';
  const answered = outcome?.value === undefined ? '' : ` (${JSON.stringify(outcome.value)})`;
  if (type !== required.type)
    return [`${id} should end ${required.type}, and ended ${type}${answered}.`];
  if (!('answer' in required) || sameAnswer(outcome?.value, required.answer)) return [];
  return [`${id} should answer ${JSON.stringify(required.answer)}, and answered${answered}.`];
}

function isEmpty(record: Readonly<Record<string, unknown>>): boolean {
  return Object.keys(record).length === 0;
}

function figureUnmet(figure: Figure, { atLeast, atMost, isTime }: RequiredFigure): string[] {
  const { name, value, unit } = figure;
  if (isTime === true && unit !== 'us')
    return [`${name} is no time, it was ${figureText(figure)}: bound it by a whole number.`];
  if (value >= atLeast && value <= atMost) return [];
  const bound =
    value < atLeast
      ? `at least ${figureText({ ...figure, value: atLeast })}`
      : `at most ${figureText({ ...figure, value: atMost })}`;
  return [`${name} should be ${bound}, and was ${figureText(figure)}.`];
}

/** Equal as data. No answer at all is not the answer null. */
function sameAnswer(a: unknown, b: unknown): boolean {
  return (a === undefined) === (b === undefined) && canonicalJson(a) === canonicalJson(b);
}

function eventUnmet(event: RequiredEvent, count: number): string[] {
  if (count >= event.atLeast && count <= event.atMost) return [];
  const { atLeast, atMost } = event;
  const asked =
    atLeast === atMost
      ? `${atLeast} times`
      : count < atLeast
        ? `at least ${atLeast} times`
        : `at most ${atMost} times`;
  return [`${event.text} should happen ${asked}, and happened ${count} times.`];
}
