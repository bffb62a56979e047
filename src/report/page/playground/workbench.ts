import type { ScenarioDocument } from '../../../search/index.ts';
import type { PlaygroundScenario } from '../../html/playground-data.ts';
import { formatReplayCommand } from '../../replay-command.ts';
import { Edit } from './actions.ts';
import { Cancellation, Engine } from './engine/engine.ts';
import type { OpenScenario } from './engine/open-scenario.ts';
import type { Source } from './engine/jobs.ts';
import { formatDataLink, formatRunLink, parseLink } from './link.ts';
import type { Flight } from './moment.ts';
import { Player, prefersReducedMotion } from './player.ts';

/** The state before one action. A run is repeated, because keeping it would cost memory. */
interface Undo {
  readonly label: string;
  readonly index: number;
  readonly source: Source;
  readonly timeUs: number;
}

/** The state of the playground: the open scenarios, the clock, the selection and the actions. */
export class Workbench {
  /** The scenarios that are shown side by side. Without any, the page shows the guide. */
  scenarios: readonly OpenScenario[] = [];
  /** The index of the scenario to which actions apply. */
  active = 0;
  node = 0;
  flight: Flight | null = null;
  history: readonly Undo[] = [];
  status = '';
  error = '';
  /** The work in progress. Only opening a link can interrupt it. */
  task: { readonly kind: 'run' | 'search' } | null = null;
  readonly player: Player = new Player(() => {
    this.#notify();
  });
  readonly #engine = new Engine();
  readonly #listed: readonly PlaygroundScenario[];
  readonly #listeners: (() => void)[] = [];

  constructor(listed: readonly PlaygroundScenario[]) {
    this.#listed = listed;
  }

  get scenario(): OpenScenario {
    return this.scenarios[this.active]!;
  }

  listen(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Calls `render` while a scenario is open, whenever one of the values from `read` has changed. */
  watch(read: () => readonly unknown[], render: () => void): void {
    let last: readonly unknown[] = [];
    this.listen(() => {
      const values = this.scenarios.length === 0 ? [] : read();
      const isSame = values.every((value, index) => value === last[index]);
      last = values;
      if (!isSame) render();
    });
  }

  /** Selecting a message pauses the run, because the message would be gone a moment later. */
  select(active: number, node: number, flight: Flight | null = null): void {
    Object.assign(this, { active, node, flight });
    if (flight === null) this.#notify();
    else this.player.pause();
  }

  open(hash: string): void {
    this.#engine.cancel();
    Object.assign(this, { task: null, active: 0, node: 0, history: [] });
    this.#perform('run', async () => {
      this.#show([], 0);
      const { sources, atUs } = await parseLink(hash, this.#listed);
      const scenarios: OpenScenario[] = [];
      for (const source of sources) scenarios.push(await this.#engine.run(source));
      this.#show(scenarios, atUs ?? 0);
      if (scenarios.length > 0 && atUs === null && !prefersReducedMotion()) this.player.play();
    });
  }

  /** Applies an action at the current moment, and continues from there. */
  act(label: string, change: (edit: Edit) => Edit): void {
    this.#perform('run', async () => {
      const { isPlaying, timeUs } = this.player;
      const { scenario } = this;
      this.player.pause();
      const edit = change(new Edit(scenario, timeUs));
      await this.#replace(this.active, label, edit.document, edit.doneUs);
      if (timeUs >= scenario.durationUs)
        this.status =
          'The fault phase had ended. It now lasts longer, and the recovery phase follows it.';
      if (isPlaying) this.player.play();
    });
  }

  /** Changes a setting that applies to the whole run, such as the seed. */
  configure(label: string, document: ScenarioDocument): void {
    this.#perform('run', () => this.#replace(this.active, label, document, this.player.timeUs));
  }

  undo(): void {
    const last = this.history.at(-1);
    if (last === undefined) return;
    this.#perform('run', async () => {
      const scenario = await this.#engine.run(last.source);
      this.history = this.history.slice(0, -1);
      this.#show(this.scenarios.with(last.index, scenario), last.timeUs);
      await this.#updateAddress();
    });
  }

  /** Starts to search for a failure, or stops the search. */
  toggleSearch(): void {
    if (this.task?.kind === 'search') this.#engine.cancel();
    this.#perform('search', async () => {
      const {
        active,
        scenario: { document },
      } = this;
      const bundled = this.#listed
        .filter(
          ({ protocol, isOwn }) =>
            protocol === document.protocol && document.bug !== undefined && !isOwn,
        )
        .map(({ text }) => text);
      const found = await this.#engine.call('search', { document, bundled }, (progress) => {
        this.status = progress;
        this.#notify();
      });
      this.status = found.summary;
      if (found.document === undefined) return;
      await this.#replace(active, 'find a failure', found.document, 0);
      if (!prefersReducedMotion()) this.player.play();
    });
  }

  share(deliver: (url: string) => Promise<void>): void {
    this.#perform('run', async () => {
      await deliver(new URL(await this.#formatDataLink(), location.href).href);
    });
  }

  save(deliver: (name: string, text: string) => void): void {
    this.#perform('run', async () => {
      const { document, run } = this.scenario;
      const file = `${document.name}.yaml`;
      deliver(file, await this.#engine.call('format', document));
      this.status = `Saved. To repeat it: ${formatReplayCommand(file, run.model.data.head.seed, [], run.model.data.head.hash)}`;
    });
  }

  async #replace(
    index: number,
    label: string,
    document: ScenarioDocument,
    toUs: number,
  ): Promise<void> {
    const undo = {
      label,
      index,
      source: this.scenarios[index]!.source,
      timeUs: this.player.timeUs,
    };
    const scenario = await this.#engine.run({ document });
    this.history = [...this.history, undo];
    this.#show(this.scenarios.with(index, scenario), toUs);
    await this.#updateAddress();
  }

  #show(scenarios: readonly OpenScenario[], timeUs: number): void {
    Object.assign(this, { scenarios, flight: null });
    if (scenarios[this.active]?.run.model.names[this.node] === undefined) this.node = 0;
    this.player.runs = scenarios.map(({ run }) => run);
    this.player.seek(timeUs);
  }

  #formatDataLink(): Promise<string> {
    return formatDataLink(
      this.scenarios.map(({ document }) => document),
      this.player.timeUs,
    );
  }

  /** Keeps the reader's actions across a reload. */
  async #updateAddress(): Promise<void> {
    const { scenarios } = this;
    const names = scenarios.flatMap(({ source }) => ('name' in source ? [source.name] : []));
    const hash =
      names.length === scenarios.length ? formatRunLink(names) : await this.#formatDataLink();
    if (scenarios === this.scenarios) history.replaceState(null, '', hash);
  }

  #perform(kind: 'run' | 'search', work: () => Promise<void>): void {
    if (this.task !== null) return;
    const task = { kind };
    const finish = (error?: unknown): void => {
      if (this.task !== task) return;
      this.task = null;
      if (error instanceof Error)
        Object.assign(this, {
          status: '',
          error: error instanceof Cancellation ? '' : error.message,
        });
      this.#notify();
    };
    Object.assign(this, { task, status: '', error: '' });
    work().then(finish, finish);
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
