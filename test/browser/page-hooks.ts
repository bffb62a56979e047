import { drawScene, type FrameStats } from '../../src/page/draw/draw-scene.ts';
import { findVisibleSends } from '../../src/page/draw/messages.ts';
import { measureFaultExtent } from '../../src/page/draw/bands.ts';
import { computeCausalCone, PAST } from '../../src/page/model/causality.ts';
import { Kind } from '../../src/sim/index.ts';
import type { MetricsPanel } from '../../src/page/view/metrics-panel.ts';
import type { SpaceTime } from '../../src/page/view/space-time.ts';
import type { ViewState } from '../../src/page/app/state.ts';
import type { Store } from '../../src/page/app/store.ts';

/** `window.__r`, with which tests assert on data instead of pixels. `inject-hooks.mjs` adds it to a page. */
class TestHooks {
  readonly #store: Store;
  readonly #diagram: SpaceTime;
  readonly #metrics: MetricsPanel;

  constructor(store: Store, diagram: SpaceTime, metrics: MetricsPanel) {
    this.#store = store;
    this.#diagram = diagram;
    this.#metrics = metrics;
  }

  state(): ViewState & { readonly event: number } {
    const { state } = this.#store;
    return { ...state, event: this.#store.current.model.data.rows.event[state.cursor] ?? -1 };
  }

  set(change: Partial<ViewState>): void {
    this.#store.set(change);
    this.#store.flush();
  }

  moveTo(row: number): void {
    this.#store.moveTo(row);
    this.#store.flush();
  }

  facts(): Record<string, unknown> {
    const { model } = this.#store.current;
    const { head } = model.data;
    const drops = model.data.rows.kind.reduce((sum, kind) => sum + (kind === Kind.DROP ? 1 : 0), 0);
    return {
      rows: model.count,
      hash: head.hash,
      outcome: head.outcome,
      nodes: model.names,
      culprit: head.culprit,
      violationRow: head.violationRow,
      faults: head.faults,
      drops,
      orders: head.orders,
      events: head.events,
    };
  }

  timeOf(row: number): number {
    return this.#store.current.model.timeUs(row);
  }

  /** Returns the rows of the kind with this name. */
  rowsOf(name: string): number[] {
    const { kind } = this.#store.current.model.data.rows;
    return [...kind.keys()].filter((row) => Kind.KIND_NAMES[kind[row]!] === name);
  }

  /** Returns a node's state fields at a row. */
  fieldsAt(node: number, row: number): unknown {
    return this.#store.current.states.at(node, row).fields;
  }

  coneOf(row: number): number[] {
    const grades = computeCausalCone(this.#store.current.model, row);
    return [...grades.entries()].filter(([, grade]) => grade === PAST).map(([at]) => at);
  }

  /** Returns the layout of the canvas, in CSS pixels from its top left corner. */
  geometry(): Record<string, unknown> {
    const scene = this.#diagram.scene!;
    return {
      left: scene.left,
      width: scene.width,
      height: scene.layout.height,
      lanes: scene.layout.lanes,
      faults: scene.model.data.head.faults.map((fault) => ({
        id: fault.id,
        extent: measureFaultExtent(scene, fault),
      })),
      crosses: findVisibleSends(scene).filter(
        (send) => scene.model.data.rows.kind[scene.model.outcomeRow[send]!] === Kind.DROP,
      ).length,
      messages: findVisibleSends(scene).length,
      segments: scene.staticLayout.segments.map((segments) =>
        segments.map(({ fromRow, look }) => ({ row: fromRow, ...look })),
      ),
      episodes: scene.staticLayout.episodes,
    };
  }

  xOfTime(us: number): number {
    const scene = this.#diagram.scene!;
    return scene.x(scene.axis.ofTime(us));
  }

  chartPositions(us: number): number[] {
    return this.#metrics.positions(us);
  }

  /**
   * Pans the diagram `frames` times and measures, in milliseconds, the script time per frame, the
   * time per frame including painting, and the time to compute one causal cone. It waits for each
   * frame to be painted, because a browser that has no time to paint batches the work into one
   * later frame.
   */
  async timings(
    frames: number,
  ): Promise<{ frameMs: number[]; shownMs: number[]; coneMs: number; shown: FrameStats | null }> {
    const { state } = this.#store;
    const span = state.to - state.from;
    const frameMs: number[] = [];
    const shownMs: number[] = [];
    await waitForPaint();
    for (let frame = 0; frame < frames; frame += 1) {
      const started = performance.now();
      this.set({ from: state.from + (frame * span) / 200, to: state.to + (frame * span) / 200 });
      frameMs.push(performance.now() - started);
      await waitForPaint();
      shownMs.push(performance.now() - started);
    }
    const started = performance.now();
    computeCausalCone(this.#store.current.model, Math.floor(this.#store.current.model.count / 2));
    const coneMs = performance.now() - started;
    const { scene, canvas } = this.#diagram;
    return {
      frameMs,
      shownMs,
      coneMs,
      shown: scene === null ? null : drawScene(canvas.getContext('2d')!, scene),
    };
  }
}

/** Resolves after the browser has painted the current frame. */
function waitForPaint(): Promise<void> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        resolve();
      };
      port2.postMessage(null);
    });
  });
}

Object.defineProperty(window, '__report', {
  set({ store, diagram, metrics }) {
    Object.assign(window, { __r: new TestHooks(store, diagram, metrics) });
  },
});
