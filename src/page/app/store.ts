import type { RunData } from '../../report/html/report-data.ts';
import type { RunModel } from '../model/run-model.ts';
import { listProvenFaults } from '../model/stated-cause.ts';
import { OpenRun } from './open-run.ts';
import { formatHash, parseHash, type ViewState } from './state.ts';

type Listener = (state: ViewState, before: ViewState) => void;

/** Holds the view state. Listeners are notified at most once per animation frame. */
export class Store {
  #state: ViewState;
  readonly #runs: (OpenRun | undefined)[] = [];
  readonly #data: readonly RunData[];
  readonly #listeners: Listener[] = [];
  #drawn: ViewState;
  #scheduled = false;

  constructor(data: readonly RunData[], hash: string) {
    this.#data = data;
    this.#state = this.#fromHash(hash);
    this.#drawn = this.#state;
  }

  /** Restores the view state from a URL hash. */
  follow(hash: string): void {
    this.#state = this.#fromHash(hash);
    this.#schedule();
  }

  #fromHash(hash: string): ViewState {
    const requested = Number(/(?:^|[#&])r=(\d+)/.exec(hash)?.[1] ?? 0);
    const run = Math.min(requested, this.#data.length - 1);
    const { model } = this.open(run);
    const found = parseHash(hash, (event, offset) => {
      const row = model.rowOfEvent(event);
      return row < 0 ? -1 : Math.min(row + offset, model.lastRowOfEvent[row]!);
    });
    return { ...this.#initial(run), ...found, run };
  }

  get state(): ViewState {
    return this.#state;
  }

  get current(): OpenRun {
    return this.open(this.#state.run);
  }

  get runCount(): number {
    return this.#data.length;
  }

  open(run: number): OpenRun {
    return (this.#runs[run] ??= new OpenRun(this.#data[run]!));
  }

  /** Replaces a run after the page has rerun the scenario. */
  replace(run: number, opened: OpenRun): void {
    this.#runs[run] = opened;
    const { tab, axis, isExpanded } = this.#state;
    this.#state = { ...this.#initial(run), tab, isExpanded, axis: axis === 'rank' ? 'time' : axis };
    this.#schedule();
  }

  listen(listener: Listener): void {
    this.#listeners.push(listener);
  }

  set(change: Partial<ViewState>): void {
    const run = change.run ?? this.#state.run;
    const { tab, isExpanded } = this.#state;
    const base = run === this.#state.run ? this.#state : { ...this.#initial(run), tab, isExpanded };
    this.#state = { ...base, ...change };
    this.#schedule();
  }

  /** Shows the views below the first screen at once, so that the caller can scroll to one. */
  expand(): void {
    this.set({ isExpanded: true });
    this.flush();
  }

  /** Moves the cursor to a row and pans the view if the row is not visible. */
  moveTo(row: number, operation = -1): void {
    const { model } = this.current;
    if (row < 0 || row >= model.count) return;
    const found = operation >= 0 ? operation : model.operationOfRow[row]!;
    this.#select(row, found, this.current.axis(this.#state.axis).ofRow(row));
  }

  /** Selects an operation of a standalone history, which has no rows. */
  moveToOperation(index: number): void {
    const operation = this.current.model.operation(index);
    if (operation !== undefined) this.#select(-1, index, operation.invokeUs ?? operation.invoke);
  }

  #select(cursor: number, operation: number, at: number): void {
    const { from, to } = this.#state;
    const margin = (to - from) * 0.08;
    const shift =
      at < from + margin
        ? at - from - (to - from) * 0.3
        : at > to - margin
          ? at - to + (to - from) * 0.3
          : 0;
    this.set({ cursor, operation, from: from + shift, to: to + shift });
  }

  hash(): string {
    const { rows } = this.current.model.data;
    const { model } = this.current;
    return formatHash(this.#state, (row) => {
      const event = rows.event[row]!;
      const offset = row - model.rowOfEvent(event);
      return offset === 0 ? String(event) : `${event}.${offset}`;
    });
  }

  /** Notifies the listeners now instead of in the next frame. */
  flush(): void {
    this.#scheduled = false;
    const before = this.#drawn;
    this.#drawn = this.#state;
    for (const listener of this.#listeners) listener(this.#state, before);
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    requestAnimationFrame(() => {
      if (this.#scheduled) this.flush();
    });
  }

  /** Returns the initial view: the violation and its lead-up, or the whole run if there is none. */
  #initial(run: number): ViewState {
    const { model } = this.open(run);
    const { head } = model.data;
    const axis = this.open(run).axis('time');
    const row = head.violationRow;
    const [from, to] =
      findExperimentWindow(model) ??
      (row < 0 ? [0, axis.end] : findViolationWindow(model, row, model.endUs));
    const firstTab = head.isUnderLoad === true && row < 0 ? 'metrics' : 'events';
    return {
      run,
      isExpanded: false,
      cursor: findInitialRow(model),
      operation: head.culprit ?? -1,
      from,
      to,
      axis: 'time',
      tab: head.protocol === '' ? 'operations' : firstTab,
      repeats: false,
      unfolded: false,
      hidden: new Set(),
      filter: '',
      logNode: '',
      logFilter: '',
    };
  }
}

/** Returns a time range around the steps of a failed experiment, or null for another run. */
function findExperimentWindow(model: RunModel): [number, number] | null {
  const rows = (model.data.head.experiment?.events ?? [])
    .map((event) => model.rowOfEvent(event))
    .filter((row) => row >= 0);
  if (rows.length === 0) return null;
  const [fromUs, toUs] = [model.timeUs(rows[0]!), model.timeUs(rows.at(-1)!)];
  // The margin shows the request before the first step, and the response after the last.
  const marginUs = Math.max((toUs - fromUs) * 0.1, 16 * model.typicalLatencyUs);
  return [Math.max(0, fromUs - marginUs), Math.min(model.endUs, toUs + marginUs)];
}

/**
 * Returns a time range around the faults that had an effect. A check at the end of the run does not
 * point to any event, so the faults are the most likely place to look.
 */
function findFaultWindow({ data }: RunModel, endUs: number): [number, number] {
  const effective = data.head.faults.filter(
    ({ startUs, effect }) => startUs !== null && effect > 0,
  );
  if (effective.length === 0) return [0, endUs];
  const from = Math.min(...effective.map(({ startUs }) => startUs!));
  const to = Math.max(...effective.map((fault) => fault.endUs ?? endUs));
  const span = Math.max(to - from, endUs / 50);
  return [Math.max(0, from - span), Math.min(endUs, to + span)];
}

/**
 * Returns the initial cursor row, or -1 if nothing was violated. For a check at the end of the run,
 * this is a fault that it needs, or else the last fault that had an effect. For an experiment, it is
 * the call that was paused or interrupted.
 */
function findInitialRow(model: RunModel): number {
  const { data } = model;
  const { faults, violationRow, experiment } = data.head;
  if (experiment !== undefined)
    return model.findSendRow(experiment.disturbedEvent ?? experiment.events[0] ?? 0);
  if (violationRow < 0 || data.rows.node[violationRow]! >= 0) return violationRow;
  const fault =
    listProvenFaults(data.head).at(-1) ??
    faults.findLast(({ effect, startRow }) => effect > 0 && startRow >= 0);
  return fault?.startRow ?? violationRow;
}

/**
 * Returns a padded time range around the witness operations and the faults that preceded them. It
 * is based on a span of at least 1/50 of the run.
 */
export function findViolationWindow(model: RunModel, row: number, endUs: number): [number, number] {
  const { head } = model.data;
  const primary = head.properties[head.told];
  const witness = (primary?.operations ?? []).flatMap((index) => {
    const { invokeUs, completeUs } = head.operations[index]!;
    return [invokeUs, completeUs].filter((us) => us !== null);
  });
  const at = model.timeUs(row);
  if (witness.length === 0 && at >= endUs) return findFaultWindow(model, endUs);
  const first = Math.min(at, ...witness);
  // Clip operations that complete long after the violation.
  const last = Math.min(Math.max(at, ...witness), at + (at - first));
  const faults = head.faults
    .filter(({ startUs, effect }) => startUs !== null && effect > 0 && startUs <= at)
    .map(({ startUs }) => startUs!);
  // Ignore faults that began much earlier, because the view would be too coarse to show the
  // violation.
  const start = Math.min(
    first,
    ...faults.filter((us) => first - us <= Math.max(last - first, 500_000) * 3),
  );
  const span = Math.max(last - start, endUs / 50, 1_000);
  return [Math.max(0, start - span * 0.15), Math.min(endUs, last + span * 0.25)];
}
