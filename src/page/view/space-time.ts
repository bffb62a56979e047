import type { Store } from '../app/store.ts';
import type { Theme } from '../app/theme.ts';
import { drawScene, type FrameStats } from '../draw/draw-scene.ts';
import { readPalette, type Palette } from '../draw/palette.ts';
import { buildStaticLayout, buildScene, type StaticLayout, type Scene } from '../draw/scene.ts';
import { prepareCanvas } from './canvas.ts';
import { byId } from './dom.ts';
import type { Hit } from './hit-test.ts';
import { SpaceTimePointer } from './space-time-pointer.ts';
import { showTooltip, hideTooltip } from './tooltip.ts';

/** The fraction of the window height that the diagram uses. It grows if the lanes need more. */
const HEIGHT_FRACTION = 0.46;
const MIN_HEIGHT = 240;
const MAX_HEIGHT = 640;

function computeHeight(windowHeight: number): number {
  return Math.min(MAX_HEIGHT, Math.max(MIN_HEIGHT, windowHeight * HEIGHT_FRACTION));
}

/** The space-time diagram, which shows messages, states, operations and faults over time. */
export class SpaceTime {
  readonly canvas: HTMLCanvasElement;
  readonly #store: Store;
  readonly #fixtures: (StaticLayout | undefined)[] = [];
  readonly #fixtureRuns: unknown[] = [];
  #palette: Palette | null = null;
  #scene: Scene | null = null;
  #onShown: (shown: FrameStats, scene: Scene) => void;
  readonly #run: number | null;
  /** The selected row at the time of the last draw. */
  #cursor = -1;

  /** `run` pins the diagram to one run. With null, it shows the store's current run. */
  constructor(
    store: Store,
    theme: Theme,
    canvasId: string,
    onShown: (shown: FrameStats, scene: Scene) => void,
    run: number | null = null,
  ) {
    this.#store = store;
    this.#run = run;
    this.canvas = byId(canvasId) as HTMLCanvasElement;
    this.#onShown = onShown;
    store.listen(() => {
      this.draw();
    });
    theme.listen(() => {
      this.#palette = null;
      this.draw();
    });
    new ResizeObserver(() => {
      this.draw();
    }).observe(this.canvas.parentElement!);
    new SpaceTimePointer(this.canvas, store, () => this.#scene, {
      hover: (hit, event) => {
        if (hit === null) hideTooltip();
        else showTooltip(hit.text, event);
      },
      click: (hit) => {
        this.#click(hit);
      },
    });
  }

  get scene(): Scene | null {
    return this.#scene;
  }

  get fixtures(): StaticLayout {
    const index = this.#run ?? this.#store.state.run;
    const run = this.#store.open(index);
    if (this.#fixtureRuns[index] !== run) {
      this.#fixtureRuns[index] = run;
      this.#fixtures[index] = buildStaticLayout(run);
    }
    return this.#fixtures[index]!;
  }

  draw(): void {
    const box = this.canvas.parentElement!;
    const size = { width: box.clientWidth, height: computeHeight(window.innerHeight) };
    if (size.width === 0) return;
    this.#palette ??= readPalette(this.canvas);
    const { state } = this.#store;
    const run = this.#store.open(this.#run ?? state.run);
    const scene = buildScene(run, state, this.fixtures, size, this.#palette);
    const context = prepareCanvas(this.canvas, size.width, scene.layout.height);
    this.#scene = scene;
    const shown = drawScene(context, scene);
    this.#onShown(shown, scene);
    if (state.cursor === this.#cursor) return;
    this.#cursor = state.cursor;
    this.#scrollToLane(run.model.data.rows.node[state.cursor] ?? -1, scene);
  }

  /** Scrolls the lane of the selected event into view if not all lanes fit. */
  #scrollToLane(node: number, { layout }: Scene): void {
    const box = this.canvas.parentElement!;
    const lane = layout.byNode[node];
    if (lane === undefined) return;
    const { scrollTop, clientHeight } = box;
    if (lane.top < scrollTop || lane.top + lane.height > scrollTop + clientHeight)
      box.scrollTop = lane.top + lane.height - clientHeight / 2;
  }

  #click(hit: Hit | null): void {
    if (hit === null) return;
    if (hit.unfolds === true) {
      hideTooltip();
      this.#store.set({ unfolded: true });
    }
    this.#store.moveTo(hit.row, hit.operation);
    if (hit.operation >= 0 && hit.row < 0) this.#store.set({ operation: hit.operation });
  }
}
