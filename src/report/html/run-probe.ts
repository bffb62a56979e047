import type { LaneReader, LaneState } from '../../protocols/index.ts';
import { findStoryteller, type World } from '../../scenario/index.ts';
import { CallLog, type UnhashedAct, Kind } from '../../sim/index.ts';
import type { ClockPoint, LaneAppearance, StateColumns, TimerPoint } from './report-data.ts';
import { StationProbe } from '../load/station-probe.ts';
import { TiersProbe } from '../load/tiers-probe.ts';
import {
  MAX_PAST_EVENTS,
  type CodeAct,
  type RecordedMark,
} from '../explain-protocols/causal-past.ts';
import { recordCode } from '../explain-protocols/code-recorder.ts';
import { FieldTracker } from './field-tracker.ts';
import { createValueList } from './value-list.ts';

const DRIFT_BASE_US = 1_000_000;

interface ProbeOptions {
  /** Every heartbeat restarts a timer at random, which would make a stored report much larger. */
  readonly recordsTimers?: boolean;
  /** Only the steps of a failure need the marks and acts, which cost more than the run itself. */
  readonly recordsSteps?: boolean;
  /** Ends the recording of states, marks and acts after the first event for which it is true. */
  readonly isDone?: (world: World) => boolean;
}

/**
 * Records the data that a report needs beyond the trace: the state of each affected node after
 * every event, and clock changes. Pass {@link attach} to `runScenario` as `prepare`. It does not
 * affect the run.
 */
export class RunProbe {
  readonly clocks: ClockPoint[] = [];
  readonly electionTimers: TimerPoint[][] = [];
  readonly looks: LaneAppearance[] = [];
  /** The on-demand marks, which the trace lacks. */
  readonly marks: RecordedMark[] = [];
  /** `row` is the trace row before the act. */
  readonly acts: { readonly row: number; readonly node: number; readonly act: UnhashedAct }[] = [];
  /** Empty for a built-in protocol. */
  readonly codeActs: CodeAct[] = [];
  readonly stations = new StationProbe();
  tiers: TiersProbe | null = null;
  /** The event at which `isDone` ended the recording. */
  lastEvent = Infinity;
  readonly #appearanceIndexes = new Map<string, number>();
  readonly #fields: FieldTracker[] = [];
  readonly #current: number[] = [];
  readonly #rows: number[] = [];
  readonly #nodes: number[] = [];
  readonly #stateAppearances: number[] = [];
  readonly #deltas: unknown[] = [];
  readonly #touched = new Set<number>();
  readonly #clockChanged = new Set<number>();
  #world: World | null = null;
  #read: LaneReader | null = null;
  /** Index of the appearance of a node that is down. */
  #down = -1;
  readonly #recordsTimers: boolean;
  readonly #isDone: ProbeOptions['isDone'];
  #recordsSteps: boolean;

  constructor({ recordsTimers = false, recordsSteps = true, isDone }: ProbeOptions = {}) {
    this.#recordsTimers = recordsTimers;
    this.#recordsSteps = recordsSteps;
    this.#isDone = isDone;
  }

  readonly attach = (world: World): void => {
    this.#world = world;
    this.stations.attach(world);
    const { simulation, scenario } = world;
    if (scenario.subject.name === 'tiers') this.tiers = new TiersProbe(world);
    this.#read = scenario.subject.createLaneReader?.() ?? null;
    this.#down = this.#internAppearance({ tone: 'down', role: 'down', label: '' });
    for (const { id } of simulation.hosts) {
      this.#fields[id] = new FieldTracker();
      this.#current[id] = this.#down;
      this.#recordClock(id);
      if (this.#recordsTimers) this.electionTimers[id] = [];
    }
    if (scenario.subject.isOpaque === true) CallLog.of(simulation, { sites: true });
    const { trace } = simulation;
    if (this.#recordsSteps)
      world.onStepMark = (node, name, detail) => {
        this.marks.push({ row: trace.rows - 1, node, name, detail });
      };
    const record = trace.record.bind(trace);
    trace.record = (timeUs, kind, node, peer, a, digest, payload) => {
      record(timeUs, kind, node, peer, a, digest, payload);
      if (node >= 0 && kind !== Kind.DROP && kind !== Kind.DUPLICATE) this.#touched.add(node);
      if (kind === Kind.CLOCK) this.#clockChanged.add(node);
    };
    const observer = simulation.observer ?? {};
    simulation.observer = {
      ...observer,
      onAct: (node, act) => {
        if (this.#recordsSteps && scenario.subject.isOpaque !== true)
          this.acts.push({ row: trace.rows - 1, node, act });
      },
      onEvent: (event) => {
        if (this.lastEvent === Infinity) this.#finishEvent(world);
        observer.onEvent?.(event);
      },
    };
    if (!scenario.subject.isBuiltIn && findStoryteller(scenario) === undefined)
      simulation.observer = recordCode(world, simulation.observer, this.codeActs);
  };

  /** Returns the recorded state changes. */
  states(): StateColumns {
    return {
      row: Int32Array.from(this.#rows),
      node: Int16Array.from(this.#nodes),
      look: Int32Array.from(this.#stateAppearances),
      deltas: createValueList(this.#deltas),
    };
  }

  #finishEvent(world: World): void {
    this.#recordChanges();
    this.tiers?.onEvent();
    const { events } = world.simulation.trace;
    if (this.#isDone?.(world) === true) this.lastEvent = events;
    else if (events <= MAX_PAST_EVENTS) return;
    // A server that starts from now on does not format its marks at all.
    world.onStepMark = null;
    this.#recordsSteps = false;
  }

  #recordChanges(): void {
    for (const node of this.#touched) this.#recordState(node);
    if (this.#recordsTimers) for (const node of this.#touched) this.#recordTimer(node);
    this.#touched.clear();
    for (const node of this.#clockChanged) this.#recordClock(node);
    this.#clockChanged.clear();
  }

  #recordState(node: number): void {
    const { simulation } = this.#world!;
    const { program, status } = simulation.hosts[node]!;
    const up = program !== null && status !== 'down';
    const state = up ? (this.#read?.(program, (id) => simulation.nameOf(id)) ?? PLAIN_UP) : null;
    const look =
      state === null
        ? this.#down
        : hasAppearance(this.looks[this.#current[node]!]!, state)
          ? this.#current[node]!
          : this.#internAppearance(state);
    const delta =
      state === null
        ? null
        : this.#fields[node]!.change(this.tiers?.addQueue(node, state) ?? state);
    if (delta === null && look === this.#current[node]) return;
    this.#current[node] = look;
    this.#rows.push(simulation.trace.rows - 1);
    this.#nodes.push(node);
    this.#stateAppearances.push(look);
    this.#deltas.push(delta ?? {});
  }

  #internAppearance({ tone, role, label }: LaneAppearance): number {
    const name = JSON.stringify([tone, role, label]);
    let number = this.#appearanceIndexes.get(name);
    if (number === undefined) {
      number = this.looks.length;
      this.looks.push({ tone, role, label });
      this.#appearanceIndexes.set(name, number);
    }
    return number;
  }

  #recordTimer(node: number): void {
    const { elapsedUs, hosts } = this.#world!.simulation;
    const remainingUs = hosts[node]!.timers.getRemainingUs('election');
    const deadlineUs = remainingUs === Infinity ? null : elapsedUs + remainingUs;
    const points = this.electionTimers[node]!;
    if (deadlineUs !== (points.at(-1)?.deadlineUs ?? null))
      points.push({ timeUs: elapsedUs, row: this.#world!.simulation.trace.rows - 1, deadlineUs });
  }

  #recordClock(node: number): void {
    const { nowUs, elapsedUs, hosts } = this.#world!.simulation;
    const { clock } = hosts[node]!;
    const reading = clock.wallUs(nowUs);
    const offsetUs = reading - nowUs;
    const driftPpm = clock.wallUs(nowUs + DRIFT_BASE_US) - reading - DRIFT_BASE_US;
    const before = this.clocks.findLast((point) => point.node === node);
    if (before === undefined && offsetUs === 0 && driftPpm === 0) return;
    this.clocks.push({ node, timeUs: elapsedUs, offsetUs, driftPpm });
  }
}

function hasAppearance(look: LaneAppearance, { tone, role, label }: LaneAppearance): boolean {
  return look.tone === tone && look.role === role && look.label === label;
}

/** The state shown for a running node whose protocol does not expose any. */
const PLAIN_UP: LaneState = { tone: 'rest', role: 'up', label: '', fields: {} };
