import type { LiveData, ReportData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { Cancellation, Engine } from '../playground/engine/engine.ts';
import { unpackRun } from '../playground/engine/open-scenario.ts';
import { byId, h, replace, escapeControls } from '../view/dom.ts';

/** Mounts the controls of a live report: a seed field, a checkbox per fault, and a run button. */
export function mountLive({ live }: ReportData, store: Store): void {
  if (live === null) return;
  const controls = new LiveControls(live, store);
  controls.mount(byId('live-controls'));
  // For browser tests and the console.
  Object.assign(window, { __live: controls });
}

class LiveControls {
  readonly #engine = new Engine();
  readonly #live: LiveData;
  readonly #store: Store;
  readonly #seed = h('input', {
    type: 'text',
    'aria-label': 'Seed',
    size: 14,
    spellcheck: 'false',
  });
  readonly #faults = h('span', { class: 'bar', role: 'group', 'aria-label': 'Faults' });
  readonly #status = h(
    'span',
    { role: 'status', 'data-testid': 'live-status' },
    'Change the seed or the faults, then press run.',
  );
  /** The seed whose faults are listed. */
  #listedSeed: string | null = null;
  /** The engine runs one job at a time, and one key press can ask for two. */
  #queue: Promise<void> = Promise.resolve();

  constructor(live: LiveData, store: Store) {
    this.#live = live;
    this.#store = store;
  }

  mount(box: HTMLElement): void {
    const seed = this.#seed;
    const list = (): void => {
      this.#enqueue(() => this.#listFaults(seed.value));
    };
    const run = (): void => {
      this.#enqueue(() => this.#run(seed.value));
    };
    const next = (): void => {
      seed.value = /^\d+$/.test(seed.value) ? String(BigInt(seed.value) + 1n) : `${seed.value}+`;
      run();
    };
    seed.value = this.#live.seed;
    seed.addEventListener('change', list);
    seed.addEventListener('keydown', ({ key }) => {
      if (key === 'Enter') run();
    });
    replace(
      box,
      h('strong', {}, 'Run again'),
      h('label', {}, 'seed ', seed),
      this.#faults,
      h('button', { id: 'live-run', onclick: run }, '▶ run'),
      h('button', { onclick: next }, 'next seed'),
      this.#status,
    );
    box.hidden = false;
    list();
  }

  async hashSeeds(seeds: readonly string[]): Promise<string[]> {
    await this.#queue;
    return this.#engine.call('hashSeeds', { live: this.#live, seeds });
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch((error: unknown) => {
      if (!(error instanceof Cancellation))
        this.#status.textContent = `✗ ${(error as Error).message}`;
    });
  }

  async #listFaults(seed: string): Promise<void> {
    if (seed === this.#listedSeed) return;
    const faults = await this.#engine.call('listFaults', { live: this.#live, seed });
    this.#listedSeed = seed;
    replace(
      this.#faults,
      ...faults.map(({ id, text }) =>
        h(
          'label',
          { title: text },
          h('input', { type: 'checkbox', checked: true, 'data-fault': id }),
          ` ${escapeControls(id)}`,
        ),
      ),
    );
  }

  async #run(seed: string): Promise<void> {
    this.#status.textContent = 'running…';
    await this.#listFaults(seed);
    const unchecked = this.#faults.querySelectorAll<HTMLElement>('input:not(:checked)');
    const without = [...unchecked].map(({ dataset }) => dataset['fault']!);
    const startMs = performance.now();
    const run = await this.#engine.call('runAgain', { live: this.#live, seed, without });
    this.#store.replace(this.#store.state.run, unpackRun(run));
    const { outcome, events, hash } = run.head;
    this.#status.textContent = `${outcome === 'passed' ? '✓' : '✗'} ${events} events in ${Math.round(performance.now() - startMs)} ms, trace ${hash}`;
  }
}
