import { labelMessage } from '../../model/message-label.ts';
import { t } from '../../texts/translate.ts';
import { clip, escapeControls, h, replace } from '../../view/dom.ts';
import { getLetter } from '../lesson/conclusion.ts';
import { listCuts, listHolds } from '../../model/moment.ts';
import type { Workbench } from '../workbench.ts';
import { bar, button, group, setEnabled, setOptions } from './widgets.ts';
import { findCursorAt } from '../../model/cursor.ts';

const DELAYS_MS = [10, 100, 1_000, 10_000];
const MAX_MESSAGE_LENGTH = 140;

/** Creates the controls for the selected node and its links. */
export function createNodeControls(bench: Workbench): HTMLElement {
  const getName = (): string => bench.scenario.run.model.names[bench.node]!;
  const nodes = h('select', { 'aria-label': t('Selected node') });
  nodes.onchange = () => {
    bench.select(bench.active, nodes.selectedIndex);
  };
  const peers = h('select', { 'aria-label': t('Other end of the link') });
  const listPeers = (): number[] =>
    bench.scenario.run.model.data.head.nodes.flatMap(({ name, kind }, node) =>
      node !== bench.node &&
      [name, t('all other nodes'), kind === 'server' && t('the other servers')].includes(
        peers.value,
      )
        ? [node]
        : [],
    );
  const hold = (label: string, kind: 'kill' | 'pause'): HTMLButtonElement =>
    button(label, () => {
      bench.act(`${label} ${getName()}`, (edit) => edit.hold(kind, bench.node));
    });
  const link = (label: string, verb: 'cut' | 'heal'): HTMLButtonElement =>
    button(label, () => {
      bench.act(`${label} ${getName()} ↔ ${peers.value}`, (edit) =>
        edit[verb](bench.node, listPeers()),
      );
    });
  const [kill, pause] = [hold(t('Kill'), 'kill'), hold(t('Pause'), 'pause')];
  const timeOut = button(t('Time out'), () => {
    bench.act(`${timeOut.textContent} ${getName()}`, (edit) => edit.timeOut(bench.node));
  });
  const release = button(t('Restart'), () => {
    bench.act(`${release.textContent} ${getName()}`, (edit) => edit.release(bench.node));
  });
  const [cut, heal] = [link(t('Cut'), 'cut'), link(t('Heal'), 'heal')];
  const update = (): void => {
    const { node, scenario } = bench;
    const { model, states } = scenario.run;
    const cursor = findCursorAt(model, bench.cursor.timeUs);
    const { look } = states.at(node, cursor.row);
    const isDown = look.tone === 'down';
    const isPaused = !isDown && listHolds(model, cursor, node).length > 0;
    const others = listPeers();
    const cuts = listCuts(model, cursor)
      .flatMap(({ links }) => links)
      .filter((ends) => ends.includes(node) && ends.some((end) => others.includes(end)));
    const label = isPaused ? t('Resume') : t('Restart');
    if (release.textContent !== label) release.textContent = label;
    timeOut.hidden = model.data.head.protocol !== 'raft';
    setEnabled(timeOut, !isPaused && /follower|candidate/.test(look.role));
    setEnabled(kill, !isDown);
    setEnabled(pause, !isDown && !isPaused);
    setEnabled(cut, new Set(cuts.map(String)).size < 2 * others.length);
    setEnabled(heal, cuts.length > 0);
  };
  peers.onchange = update;
  bench.watch(
    () => [bench.scenario, bench.node],
    () => {
      const { names } = bench.scenario.run.model;
      setOptions(nodes, names, getName());
      setOptions(peers, [
        t('the other servers'),
        t('all other nodes'),
        ...names.filter((name) => name !== getName()),
      ]);
    },
  );
  bench.watch(() => [bench.scenario, bench.node, bench.player.timeUs], update);
  return group(
    t('Node'),
    bar(createRunList(bench), nodes, kill, pause, release),
    bar(t('Its links to'), peers),
    bar(cut, heal, timeOut),
  );
}

/** Chooses the run of a comparison to which the actions apply. */
function createRunList(bench: Workbench): HTMLElement {
  const list = h('select', { 'aria-label': t('Selected run') });
  list.onchange = () => {
    bench.select(list.selectedIndex, 0);
  };
  bench.watch(
    () => [bench.scenarios.length, bench.active],
    () => {
      setOptions(list, [...bench.scenarios.keys()].map(getLetter), getLetter(bench.active));
      list.hidden = bench.scenarios.length === 1;
    },
  );
  return list;
}

/** Creates the controls that split the network in one step. */
export function createPartitionControls(bench: Workbench): HTMLElement {
  const choices = h('div', { class: 'bar sides' });
  const listChosen = (): number[] =>
    [...choices.querySelectorAll('input')].flatMap(({ checked }, node) => (checked ? node : []));
  const split = button(t('Split off'), () => {
    const names = listChosen().map((node) => bench.scenario.run.model.names[node]!);
    bench.act(`${t('Split off')} ${names.join(', ')}`, (edit) => edit.split(listChosen()));
  });
  const heal = button(t('Heal all'), () => {
    bench.act(heal.textContent, (edit) => edit.healAll());
  });
  const update = (): void => {
    const { model } = bench.scenario.run;
    setEnabled(split, listChosen().length > 0 && listChosen().length < model.names.length);
    setEnabled(heal, listCuts(model, findCursorAt(model, bench.cursor.timeUs)).length > 0);
  };
  choices.onchange = update;
  bench.watch(
    () => [bench.scenario],
    () => {
      replace(
        choices,
        ...bench.scenario.run.model.names.map((name) =>
          h('label', {}, h('input', { type: 'checkbox' }), name),
        ),
      );
    },
  );
  bench.watch(() => [bench.scenario, bench.player.timeUs], update);
  return group(t('Partition'), choices, bar(split, heal));
}

/** Creates the controls for the selected message. */
export function createMessageControls(bench: Workbench): HTMLElement {
  const text = h('p', { class: 'count message' });
  const delay = h('select', { 'aria-label': t('Length of the delay') });
  setOptions(
    delay,
    DELAYS_MS.map((ms) => `${ms} ms`),
    '100 ms',
  );
  const intercept = (verb: 'drop' | 'delay') => (): void => {
    const { model } = bench.scenario.run;
    const flight = bench.flight!;
    const label = `${verb === 'drop' ? t('Drop') : t('Delay')} ${labelMessage(model, flight.row)} → ${model.names[flight.to]!}`;
    bench.act(label, (edit) =>
      edit.intercept(flight, verb === 'drop' ? null : DELAYS_MS[delay.selectedIndex]! * 1_000),
    );
  };
  const buttons = [button(t('Drop'), intercept('drop')), button(t('Delay'), intercept('delay'))];
  const isInFlight = ({ flight, player: { timeUs } }: Workbench): boolean =>
    flight !== null && flight.startUs <= timeUs && timeUs < flight.endUs;
  bench.watch(
    () => [bench.flight, isInFlight(bench)],
    () => {
      text.textContent = isInFlight(bench)
        ? escapeControls(
            clip(bench.scenario.run.model.describe(bench.flight!.row), MAX_MESSAGE_LENGTH),
          )
        : t('Select a message in flight.');
      for (const one of buttons) setEnabled(one, isInFlight(bench) && !bench.flight!.isLost);
    },
  );
  return group(t('Message'), bar(...buttons, delay), text);
}
