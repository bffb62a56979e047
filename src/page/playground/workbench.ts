import { findClaim, type Claim, type ScenarioDocument } from '../../search/index.ts';
import type { PlaygroundData } from '../../report/html/playground-data.ts';
import { formatReplayCommand } from '../../report/replay-command.ts';
import { t, translate } from '../texts/translate.ts';
import { Edit } from './actions.ts';
import { Cancellation, Engine } from './engine/engine.ts';
import { getOriginalName, type OpenScenario } from './engine/open-scenario.ts';
import type { Source } from './engine/jobs.ts';
import { createLesson, type Lesson } from './lesson/lesson.ts';
import { formatDataLink, formatLessonParts, formatRunLink, parseLink } from './link.ts';
import type { Flight } from '../model/moment.ts';
import type { LivePicture } from '../pictures/live-picture.ts';
import { Player, prefersReducedMotion } from './player.ts';
import { listDefaults } from './settings.ts';
import type { Cursor } from '../model/cursor.ts';

const EXTENSION_US = 5_000_000;

/** The state before one action. A run is repeated, because keeping it would cost memory. */
interface Undo {
  readonly label: string;
  readonly sources: readonly Source[];
  readonly timeUs: number;
}

/** The state of the playground: the open scenarios, the clock, the selection and the actions. */
export class Workbench {
  /** The scenarios that are shown side by side. Without any, the page shows the guide. */
  scenarios: readonly OpenScenario[] = [];
  /** Valid while a scenario is open. */
  lesson!: Lesson;
  /** The kind of picture that the reader has chosen. */
  view: LivePicture['kind'] | null = null;
  hasControls = false;
  hasReport = false;
  isPresenting = false;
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
  readonly #data: PlaygroundData;
  readonly #listeners: (() => void)[] = [];
  #firstViewListener: number | undefined;
  /** The id of the lesson's claim. */
  #claim: number | undefined;

  constructor(data: PlaygroundData) {
    this.#data = data;
  }

  /** A playground that a report has opened knows only that report's run. */
  get hasGuide(): boolean {
    return this.#data.scenarios.length > 0;
  }

  get isConcluded(): boolean {
    return this.lesson.checklist === null && this.player.stop === this.lesson.steps.length - 1;
  }

  get scenario(): OpenScenario {
    return this.scenarios[this.active]!;
  }

  get cursor(): Cursor {
    return this.player.cursors[this.active]!;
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

  /** Creates the views and the lesson in the current language, and drops the earlier views' listeners. */
  replaceViews(create: () => void): void {
    this.#listeners.length = this.#firstViewListener ??= this.#listeners.length;
    create();
    const { stop, timeUs, isAtStop } = this.player;
    this.#show(this.scenarios, timeUs);
    if (isAtStop) this.player.goTo(stop);
  }

  set(
    layout: Partial<Pick<Workbench, 'view' | 'hasControls' | 'hasReport' | 'isPresenting'>>,
  ): void {
    Object.assign(this, layout);
    this.#notify();
  }

  /** At its end, a lesson starts again, but a run with a fault of the reader goes on. */
  togglePlay(): void {
    const { player } = this;
    if (player.isPlaying) player.pause();
    else if (player.timeUs >= this.lesson.horizonUs) this.extend();
    else {
      if (this.isConcluded || player.timeUs >= player.endUs) player.seek(0);
      player.play();
    }
  }

  extend(): void {
    this.act(
      t('Run longer'),
      (edit) => edit.extend(EXTENSION_US),
      this.player.timeUs >= this.lesson.horizonUs,
    );
  }

  /** Selecting a message pauses the run, because the message would be gone a moment later. */
  select(active: number, node: number, flight: Flight | null = null): void {
    Object.assign(this, { active, node, flight, hasControls: true });
    if (flight === null) this.#notify();
    else this.player.pause();
  }

  open(hash: string): void {
    this.#engine.cancel();
    Object.assign(this, { task: null, node: 0, history: [], view: null, hasReport: false });
    this.#perform('run', async () => {
      this.#show([], 0);
      const { sources, atUs, claim, step } = await parseLink(
        hash,
        this.#data.scenarios,
        this.#data.chapters,
      );
      const start = hash === '' ? this.#data.start?.map((document) => ({ document })) : undefined;
      const scenarios = await this.#run(start ?? sources);
      if (scenarios.length === 0) return;
      this.#claim = this.#findClaim(scenarios, claim)?.id;
      this.hasControls = false;
      this.#show(scenarios, atUs ?? 0);
      this.hasControls = this.lesson.checklist !== null && matchMedia('(min-width: 900px)').matches;
      if (step >= 0) this.player.goTo(step);
      else if (atUs === null && !prefersReducedMotion()) this.player.play();
    });
  }

  /** Applies an action at the current moment, and continues from there. */
  act(label: string, change: (edit: Edit) => Edit, plays: boolean = this.player.isPlaying): void {
    this.#perform('run', async () => {
      const { timeUs } = this.cursor;
      const { scenario } = this;
      this.player.pause();
      const edit = change(new Edit(scenario, timeUs));
      await this.#replace(label, this.#withActive(edit.document), edit.doneUs);
      if (timeUs >= scenario.durationUs)
        this.status = t(
          'The fault phase had ended. It now lasts longer, and the recovery phase follows it.',
        );
      const { checklist, steps } = this.lesson;
      const leadsOn =
        checklist !== null && this.player.stop < steps.length - 1 && !prefersReducedMotion();
      if (plays || leadsOn) this.player.play();
    });
  }

  /** Changes a setting that applies to the whole run, such as the seed. */
  configure(label: string, document: ScenarioDocument): void {
    this.#perform('run', async () => {
      const { timeUs } = this.player;
      const wasDone = timeUs >= (this.lesson.checklist?.doneUs.at(-1) ?? Infinity);
      await this.#replace(label, this.#withActive(document), timeUs);
      // The setting may have moved the starter's last step.
      if (wasDone) this.player.goTo(this.lesson.steps.length - 1);
    });
  }

  undo(): void {
    const last = this.history.at(-1);
    if (last === undefined) return;
    this.#perform('run', async () => {
      const scenarios = await this.#run(last.sources);
      this.history = this.history.slice(0, -1);
      this.#show(scenarios, last.timeUs);
      await this.#updateAddress();
    });
  }

  /** Starts to search for a failure, or stops the search. */
  toggleSearch(): void {
    if (this.task?.kind === 'search') this.#engine.cancel();
    this.#perform('search', async () => {
      const { document } = this.scenario;
      const { protocol } = document;
      const bundled = this.#data.scenarios.filter((one) => one.protocol === protocol && !one.isOwn);
      const input = { document, bundled, fixed: listDefaults(protocol) };
      const found = await this.#engine.call('search', input, (progress) => {
        this.status = translate(progress);
        this.#notify();
      });
      this.status = translate(found.summary);
      if (found.document === undefined) return;
      // The failure is another run than the lesson's, so it opens alone.
      await this.#replace(t('Find a failure'), [{ document: found.document }], 0);
      if (!prefersReducedMotion()) this.player.play();
    });
  }

  share(deliver: (url: string) => Promise<void>): void {
    this.#perform('run', async () => {
      // A bundled lesson is linked by name, which keeps its written captions.
      const named = this.#claim === undefined ? null : this.#formatRunLink();
      const at = `&at=${Math.floor(this.player.timeUs)}`;
      const hash = named === null ? await this.#formatDataLink() : named + at;
      const step = this.player.isAtStop ? `&step=${this.player.stop + 1}` : '';
      await deliver(new URL(hash + step + formatLessonParts(this.#claim), location.href).href);
    });
  }

  save(deliver: (name: string, text: string) => void): void {
    this.#perform('run', async () => {
      const { document, run } = this.scenario;
      const file = `${document.name}.yaml`;
      deliver(file, await this.#engine.call('format', document));
      this.status = t('Saved. To repeat it: {command}', {
        command: formatReplayCommand(
          { target: file, seed: run.model.data.head.seed },
          run.model.data.head.hash,
        ),
      });
    });
  }

  #withActive(document: ScenarioDocument): Source[] {
    return this.scenarios.map(({ source }) => source).with(this.active, { document });
  }

  /** Runs the scenarios that are not open yet. */
  async #run(sources: readonly Source[]): Promise<OpenScenario[]> {
    const scenarios: OpenScenario[] = [];
    for (const source of sources)
      scenarios.push(
        this.scenarios.find((open) => open.source === source) ?? (await this.#engine.run(source)),
      );
    return scenarios;
  }

  async #replace(label: string, sources: readonly Source[], toUs: number): Promise<void> {
    const { timeUs } = this.player;
    const undo = { label, sources: this.scenarios.map(({ source }) => source), timeUs };
    const scenarios = await this.#run(sources);
    this.history = [...this.history, undo];
    this.#show(scenarios, toUs);
    await this.#updateAddress();
  }

  #findClaim(scenarios: readonly OpenScenario[], id = 0): Claim | undefined {
    const { chapters } = this.#data;
    const names = scenarios.map(getOriginalName);
    const isBundled = scenarios.every(({ source }) => 'isOwn' in source && source.isOwn === false);
    return findClaim(chapters, names, id) ?? (isBundled ? findClaim(chapters, names) : undefined);
  }

  #show(scenarios: readonly OpenScenario[], timeUs: number): void {
    Object.assign(this, { scenarios, flight: null });
    if (this.active >= scenarios.length) this.active = 0;
    if (scenarios[this.active]?.run.model.names[this.node] === undefined) this.node = 0;
    if (scenarios.length > 0) {
      this.lesson = createLesson(scenarios, this.#findClaim(scenarios, this.#claim));
      const { steps, horizonUs, checklist } = this.lesson;
      const models = scenarios.map(({ run }) => run.model);
      this.player.course = { models, stops: steps, horizonUs, pausesAtStops: checklist !== null };
    }
    this.player.seek(timeUs);
  }

  #formatRunLink(): string | null {
    const names = this.scenarios.flatMap(({ source }) => ('name' in source ? source.name : []));
    return names.length === this.scenarios.length ? formatRunLink(names) : null;
  }

  #formatDataLink(): Promise<string> {
    const documents = this.scenarios.map(({ document }) => document);
    return formatDataLink(documents, this.player.timeUs);
  }

  /** Keeps the reader's actions across a reload. */
  async #updateAddress(): Promise<void> {
    const { scenarios } = this;
    const hash = this.#formatRunLink() ?? (await this.#formatDataLink());
    if (scenarios === this.scenarios)
      history.replaceState(null, '', hash + formatLessonParts(this.#claim));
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
