import { readFileSync } from 'node:fs';

import { Edit } from '../../../src/page/playground/actions.ts';
import { JOBS } from '../../../src/page/playground/engine/jobs.ts';
import { openScenario } from '../../../src/page/playground/engine/open-scenario.ts';
import { listFlights } from '../../../src/page/model/moment.ts';
import { listScenarioFiles } from '../../../src/search/index.ts';
import { RandomStream } from '../../../src/sim/index.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';

const FILES = listScenarioFiles();

export const open = (source) => openScenario(source, JOBS.run(source));

export const openBundled = (name: string) =>
  open({ name, text: readFileSync(FILES.find((file) => file.name === name)!.file, 'utf8') });

export const act = (scenario, timeUs: number, change: (edit: Edit) => Edit) =>
  open({ document: change(new Edit(scenario, timeUs)).document });

/** Returns the scenario after one action, and the time before which its run must be unchanged. */
export function actRandomly(scenario, random: RandomStream) {
  const { model } = scenario.run;
  const timeUs = model.timeUs(random.below(model.count));
  const [node, ...peers] = random.shuffle([...model.names.keys()]);
  const [flight] = listFlights(model, findCursorAt(model, timeUs)).filter(({ isLost }) => !isLost);
  const { f, key, value } = random.pick(scenario.requests);
  const clients = model.data.head.nodes.filter(({ kind }) => kind === 'client');
  const client = clients.length === 0 ? 'c1' : random.pick(clients).name;
  const edit = new Edit(scenario, timeUs);
  random.pick([
    () => edit.hold(random.pick(['kill', 'pause']), node),
    () => edit.release(node),
    () => peers.length > 0 && edit.cut(node, peers.slice(0, 2)),
    () => peers.length > 0 && edit.split(peers.slice(0, 2)),
    () => (random.below(2) === 0 ? edit.healAll() : edit.heal(node, peers.slice(0, 2))),
    () => flight && edit.intercept(flight, random.pick([null, 100_000])),
    () => edit.request({ client, do: f, key, ...(value !== null && { value }) }),
  ])();
  const pastUs = Math.min(flight?.startUs ?? timeUs, scenario.durationUs);
  return { next: open({ document: edit.document }), pastUs };
}

/** Returns a bundled scenario after each of `count` random actions. */
export function applyRandomActions(name: string, seed: string | number, count: number) {
  const random = new RandomStream(`${name} ${seed}`, 'test/playground/actions');
  let scenario = openBundled(name);
  return Array.from({ length: count }, () => (scenario = actRandomly(scenario, random).next));
}
