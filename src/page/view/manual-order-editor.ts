import type { Store } from '../app/store.ts';
import { formatOutcome, formatRequest } from '../../history/index.ts';
import { checkOrder, formatState, type OrderProblem } from '../model/manual-order.ts';
import { RULES } from '../model/orders/levels.ts';
import { clip, isolateText, h, replace, escapeControls } from './dom.ts';

const MAX_TEXT_LENGTH = 40;

/**
 * Maximum number of operations to arrange by hand. A longer history starts with the checker's
 * order.
 */
export const MAX_OPERATIONS = 60;

/**
 * An editor in which the user orders the operations by mouse or keyboard. It reports
 * the first operation that makes the order invalid, and why.
 */
export class ManualOrderEditor {
  readonly element: HTMLElement;
  readonly #problem: OrderProblem;
  readonly #store: Store;
  readonly #order: number[] = [];
  readonly #placed = h('ol', {
    class: 'placed',
    'data-handles-keys': true,
    'aria-label': 'Your order',
  });
  readonly #pool = h('div', { class: 'pool', role: 'group', 'aria-label': 'Operations to place' });
  readonly #verdict = h('p', { class: 'verdict', role: 'status', 'data-testid': 'own-verdict' });

  constructor(store: Store, problem: OrderProblem, pickers: readonly (HTMLElement | null)[]) {
    this.#store = store;
    this.#problem = problem;
    const start = problem.level === undefined ? this.#checkersOrder() : [];
    const button = (text: string, title: string, act: () => void): HTMLElement =>
      h(
        'button',
        {
          class: 'small',
          title,
          onclick: () => {
            act();
            this.#render();
          },
        },
        text,
      );
    this.element = h(
      'section',
      { class: 'own-order' },
      h('h3', {}, 'Try your own order'),
      h(
        'p',
        {},
        'Click or drag the operations into the order in which you think they took effect. The page replays your order on the model and reports the first invalid operation.',
      ),
      problem.level !== undefined && h('p', {}, RULES[problem.level]),
      h(
        'div',
        { class: 'bar' },
        ...pickers,
        start.length > 0 &&
          button("checker's order", 'Use the longest valid order that the checker found', () => {
            this.#set(start);
          }),
        button('by completion time', 'Sort the operations by completion time', () => {
          this.#set(this.#sortByCompletion());
        }),
        button('clear', 'Remove all operations from the order', () => {
          this.#set([]);
        }),
      ),
      this.#verdict,
      this.#placed,
      this.#pool,
    );
    this.#set(problem.operations.length > MAX_OPERATIONS ? start : []);
    this.#render();
  }

  #checkersOrder(): readonly number[] {
    const { orders } = this.#store.current.model.data.head;
    const found =
      orders.find(({ object }) => object === this.#problem.object) ??
      (orders.length === 1 ? orders[0] : undefined);
    return (found?.order ?? []).filter((index) => this.#problem.calls.has(index));
  }

  #sortByCompletion(): number[] {
    return [...this.#problem.operations]
      .filter(({ index }) => !this.#problem.optional.has(index))
      .sort((a, b) => (a.complete ?? Infinity) - (b.complete ?? Infinity))
      .map(({ index }) => index);
  }

  #set(order: readonly number[]): void {
    this.#order.splice(0, this.#order.length, ...order);
  }

  #move(index: number, to: number): void {
    const at = this.#order.indexOf(index);
    if (at >= 0) this.#order.splice(at, 1);
    this.#order.splice(Math.max(0, Math.min(to, this.#order.length)), 0, index);
    this.#render(index);
  }

  #render(focus = -1): void {
    const verdict = checkOrder(this.#problem, this.#order);
    replace(
      this.#verdict,
      verdict.kind === 'explains' ? '✓ ' : verdict.kind === 'breaks' ? '✗ ' : '',
      isolateText(verdict.message),
    );
    this.#verdict.className = `verdict ${verdict.kind}`;
    const broken = this.#order.indexOf(verdict.operation);
    const shownFrom = Math.max(0, (broken >= 0 ? broken : this.#order.length) - MAX_OPERATIONS);
    replace(
      this.#placed,
      ...this.#order.slice(shownFrom, shownFrom + 2 * MAX_OPERATIONS).map((index, offset) => {
        const at = shownFrom + offset;
        const mark =
          at < verdict.states.length ? 'fine' : index === verdict.operation ? 'breaks' : 'after';
        return this.#item(index, at, mark, verdict.states[at]);
      }),
    );
    this.#placed.start = shownFrom + 1;
    const unplaced = this.#problem.operations.filter(({ index }) => !this.#order.includes(index));
    replace(
      this.#pool,
      ...unplaced.slice(0, MAX_OPERATIONS).map(({ index }) => this.#chip(index)),
      unplaced.length > MAX_OPERATIONS
        ? h('p', { class: 'count' }, `and ${unplaced.length - MAX_OPERATIONS} more`)
        : null,
    );
    if (focus >= 0) this.#placed.querySelector<HTMLElement>(`[data-operation="${focus}"]`)?.focus();
  }

  #text(index: number): HTMLElement {
    const operation = this.#store.current.model.operation(index)!;
    const client = this.#store.current.model.names[operation.node] ?? String(operation.process);
    const text = `#${index} ${client} ${formatRequest(operation)} ${formatOutcome(operation)}`;
    return isolateText(text.length > 90 ? `${text.slice(0, 90)}…` : text);
  }

  #chip(index: number): HTMLElement {
    const optional = this.#problem.optional.has(index);
    return h(
      'button',
      {
        class: optional ? 'chip optional' : 'chip',
        draggable: 'true',
        'data-operation': index,
        title: optional
          ? 'Its outcome is unknown, so the order may omit it'
          : 'Append to the order',
        onclick: () => {
          this.#order.push(index);
          this.#render();
        },
        ondragstart: (event: DragEvent) => {
          event.dataTransfer?.setData('text/plain', String(index));
        },
      },
      this.#text(index),
    );
  }

  #item(index: number, at: number, mark: string, state: unknown): HTMLElement {
    return h(
      'li',
      {
        class: mark,
        tabindex: 0,
        draggable: 'true',
        'data-operation': index,
        title: 'Press Alt+↑ or Alt+↓ to move, Delete to remove',
        ondragstart: (event: DragEvent) => {
          event.dataTransfer?.setData('text/plain', String(index));
        },
        ondragover: (event: DragEvent) => {
          event.preventDefault();
        },
        ondrop: (event: DragEvent) => {
          event.preventDefault();
          const dropped = Number(event.dataTransfer?.getData('text/plain'));
          if (this.#problem.calls.has(dropped)) this.#move(dropped, at);
        },
        onkeydown: (event: KeyboardEvent) => {
          this.#key(event, index, at);
        },
      },
      this.#text(index),
      mark === 'fine'
        ? h(
            'span',
            { class: 'after-state' },
            ` state: ${escapeControls(clip(formatState(state), MAX_TEXT_LENGTH))}`,
          )
        : null,
      h(
        'span',
        { class: 'tools' },
        h(
          'button',
          {
            class: 'small',
            'aria-label': `Move #${index} earlier`,
            onclick: () => {
              this.#move(index, at - 1);
            },
          },
          '↑',
        ),
        h(
          'button',
          {
            class: 'small',
            'aria-label': `Move #${index} later`,
            onclick: () => {
              this.#move(index, at + 1);
            },
          },
          '↓',
        ),
        h(
          'button',
          {
            class: 'small',
            'aria-label': `Remove #${index}`,
            onclick: () => {
              this.#order.splice(at, 1);
              this.#render();
            },
          },
          '×',
        ),
      ),
    );
  }

  #key(event: KeyboardEvent, index: number, at: number): void {
    if (event.key === 'Delete' || event.key === 'Backspace') {
      this.#order.splice(at, 1);
      this.#render();
    } else if (event.altKey && event.key === 'ArrowUp') this.#move(index, at - 1);
    else if (event.altKey && event.key === 'ArrowDown') this.#move(index, at + 1);
    else if (event.key === 'ArrowUp')
      (event.currentTarget as HTMLElement).previousElementSibling?.querySelector('button')?.focus();
    else return;
    event.preventDefault();
  }
}
