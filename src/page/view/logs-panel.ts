import type { OpenRun } from '../app/open-run.ts';
import type { Store } from '../app/store.ts';
import { filterOutputLines, listOutputLines, type OutputLine } from '../model/output-lines.ts';
import { byId, clipAndCount, h, isolateText, replace } from './dom.ts';

/** Lines wrap, so the list cannot be virtualized by height. It grows by this many lines instead. */
const PAGE_LINES = 300;
const MAX_LINE_LENGTH = 2000;

/** The Logs tab: the output of the processes with the faults, which follows and moves the cursor. */
export class LogsPanel {
  readonly #store: Store;
  readonly #nodes: HTMLSelectElement;
  readonly #query: HTMLInputElement;
  readonly #count = h('span', { class: 'count', 'data-testid': 'log-count' });
  readonly #scroller = h('div', {
    class: 'scroller log',
    tabindex: 0,
    role: 'region',
    'aria-label': 'Log lines',
  });
  #run: OpenRun | null = null;
  #allLines: readonly OutputLine[] = [];
  #lines: readonly OutputLine[] = [];
  /** The index of the first of `#lines` that is in the page, and the elements from there on. */
  #first = 0;
  #elements: readonly HTMLElement[] = [];
  #filterKey: string | null = null;

  constructor(store: Store) {
    this.#store = store;
    this.#nodes = h('select', {
      'aria-label': 'Service',
      onchange: () => {
        store.set({ logNode: this.#nodes.value });
      },
    });
    this.#query = h('input', {
      type: 'search',
      placeholder: 'filter: error ECONNRESET …',
      'aria-label': 'Filter log lines. A line must contain every word',
      oninput: () => {
        store.set({ logFilter: this.#query.value });
      },
    });
    replace(
      byId('panel-logs'),
      h('div', { class: 'bar' }, this.#nodes, this.#query, this.#count),
      this.#scroller,
    );
    store.listen((state, before) => {
      // A hidden page cannot scroll.
      if (state.tab !== 'logs' || this.#scroller.clientHeight === 0) return;
      if (this.#refilter() || state.cursor !== before.cursor || state.tab !== before.tab)
        this.#revealCursor();
    });
  }

  /** Returns whether the lines have changed. */
  #refilter(): boolean {
    const { current, state } = this.#store;
    const key = JSON.stringify([state.logNode, state.logFilter]);
    if (current === this.#run && key === this.#filterKey) return false;
    if (current !== this.#run) this.#load(current);
    this.#filterKey = key;
    this.#nodes.value = state.logNode;
    if (this.#query.value !== state.logFilter) this.#query.value = state.logFilter;
    this.#lines = filterOutputLines(this.#allLines, state.logNode, state.logFilter);
    const [shown, total] = [countOutput(this.#lines), countOutput(this.#allLines)];
    this.#count.textContent = `${shown === total ? '' : `${shown} of `}${total} ${total === 1 ? 'line' : 'lines'}`;
    this.#render(0, 0);
    return true;
  }

  #load(run: OpenRun): void {
    this.#run = run;
    this.#allLines = listOutputLines(run.model);
    const listed = new Set(this.#allLines.map(({ node }) => node));
    replace(
      this.#nodes,
      h('option', { value: '' }, 'all services'),
      ...run.model.names
        .filter((name) => listed.has(name))
        .map((name) => h('option', { value: name }, name)),
    );
  }

  /** Marks the last line at or before the cursor, and scrolls to it. */
  #revealCursor(): void {
    const { cursor } = this.#store.state;
    const index = this.#lines.findLastIndex(({ row }) => row <= cursor);
    if (this.#elements[Math.max(0, index) - this.#first] === undefined)
      this.#render(index - PAGE_LINES, index + PAGE_LINES);
    for (const [offset, element] of this.#elements.entries())
      element.setAttribute('aria-current', String(this.#first + offset === index));
    const element = this.#elements[index - this.#first];
    if (element === undefined) return;
    const { scrollTop, clientHeight } = this.#scroller;
    const top = element.offsetTop;
    if (top < scrollTop || top + element.offsetHeight > scrollTop + clientHeight)
      this.#scroller.scrollTop = top - clientHeight / 2;
  }

  #render(from: number, to: number): void {
    const [first, end] = [Math.max(0, from), Math.min(this.#lines.length, to)];
    const renderMore = (
      label: string,
      newFrom: number,
      newTo: number,
      anchor: number,
    ): HTMLElement =>
      h(
        'button',
        {
          class: 'small more',
          onclick: () => {
            this.#render(newFrom, newTo);
            this.#elements[anchor - this.#first]?.focus();
          },
        },
        label,
      );
    this.#first = first;
    this.#elements = this.#lines.slice(first, end).map((line) => this.#renderLine(line));
    replace(
      this.#scroller,
      first > 0 && renderMore('Show earlier lines', first - PAGE_LINES, end, first - 1),
      ...this.#elements,
      end < this.#lines.length && renderMore('Show later lines', first, end + PAGE_LINES, end),
    );
  }

  #renderLine({ row, kind, node, text }: OutputLine): HTMLElement {
    const timeUs = this.#store.current.model.timeUs(row);
    return h(
      'div',
      {
        class: `line ${kind}`,
        tabindex: -1,
        onclick: () => {
          this.#store.moveTo(row);
        },
      },
      h('span', { class: 'time' }, `${(timeUs / 1_000_000).toFixed(3)} s`),
      h('span', { class: 'node', title: node }, kind === 'fault' ? 'fault' : node),
      isolateText(clipAndCount(text, MAX_LINE_LENGTH)),
    );
  }
}

function countOutput(lines: readonly OutputLine[]): number {
  return lines.filter(({ kind }) => kind === 'output').length;
}
