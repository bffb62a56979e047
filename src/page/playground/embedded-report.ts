import { REPORT_FORMAT } from '../../report/html/report-data.ts';
import { mountViews } from '../app/start-page.ts';
import { Store } from '../app/store.ts';
import type { Theme } from '../app/theme.ts';
import { byId } from '../view/dom.ts';
import type { OpenScenario } from './engine/open-scenario.ts';
import type { Workbench } from './workbench.ts';

/** Shows the report of the active run below the lesson, on request. Its cursor and the animation follow each other. */
export function embedReport(bench: Workbench, theme: Theme): void {
  const { player } = bench;
  let store: Store | undefined;
  let shown: OpenScenario | undefined;
  let isUpdating = false;
  let isScheduled = false;
  const mount = ({ run }: OpenScenario): Store => {
    const runs = [run.model.data];
    const created = new Store(runs, '');
    created.set({ isExpanded: true });
    mountViews(
      {
        format: REPORT_FORMAT,
        splitbrain: '',
        title: '',
        runs,
        divergence: null,
        campaign: null,
        live: null,
      },
      created,
      theme,
    );
    created.listen(({ cursor }, before) => {
      if (!isUpdating && cursor !== before.cursor && cursor >= 0)
        player.seekEvent(bench.active, cursor);
    });
    return created;
  };
  const update = (): void => {
    isScheduled = false;
    if (bench.scenarios.length === 0 || !bench.hasReport) return;
    const { scenario } = bench;
    const { model } = scenario.run;
    isUpdating = true;
    const wasHidden = byId('page').hidden === true;
    byId('page').hidden = false;
    if (scenario !== shown) store?.replace(0, scenario.run);
    store ??= mount(scenario);
    const { row } = bench.cursor;
    // An event has several rows, and the reader may have selected any of them.
    if (!player.isPlaying && model.lastRowOfEvent[store.state.cursor] !== row)
      store.moveTo(model.findEventStart(row));
    store.flush();
    if (wasHidden) byId('page').scrollIntoView();
    shown = scenario;
    isUpdating = false;
  };
  bench.listen(() => {
    if (bench.scenarios.length === 0 || !bench.hasReport) byId('page').hidden = true;
  });
  // The report takes longer to draw than the stage, so it waits until the stage has been painted.
  bench.watch(
    () => [bench.scenario, bench.hasReport, player.isPlaying || bench.cursor.row],
    () => {
      if (!isScheduled) requestAnimationFrame(() => setTimeout(update));
      isScheduled = true;
    },
  );
}
