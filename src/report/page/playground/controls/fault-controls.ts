import { labelMessage } from '../../model/message-label.ts';
import { clip, escapeControls, h } from '../../view/dom.ts';
import { findRowAt, listCuts, listHolds } from '../moment.ts';
import type { Workbench } from '../workbench.ts';
import { bar, button, group, setEnabled, setOptions } from './widgets.ts';

const OTHER_SERVERS = 'the other servers';
const ALL_NODES = 'all other nodes';
const DELAYS_MS = [10, 100, 1_000, 10_000];
const MAX_MESSAGE_LENGTH = 140;

/** Creates the controls for the selected node and its links. */
export function createNodeControls(bench: Workbench): HTMLElement {
  const getName = (): string => bench.scenario.run.model.names[bench.node]!;
  const nodes = h('select', { 'aria-label': 'Selected node' });
  nodes.onchange = () => {
    bench.select(bench.active, nodes.selectedIndex);
  };
  const peers = h('select', { 'aria-label': 'Other end of the link' });
  const listPeers = (): number[] =>
    bench.scenario.run.model.data.head.nodes.flatMap(({ name, kind }, node) =>
      node !== bench.node &&
      [name, ALL_NODES, kind === 'server' && OTHER_SERVERS].includes(peers.value)
        ? [node]
        : [],
    );
  const hold = (kind: 'kill' | 'pause') => (): void => {
    bench.act(`${kind} ${getName()}`, (edit) => edit.hold(kind, bench.node));
  };
  const link = (verb: 'cut' | 'heal') => (): void => {
    bench.act(`${verb} ${getName()} ↔ ${peers.value}`, (edit) =>
      edit[verb](bench.node, listPeers()),
    );
  };
  const [kill, pause] = [button('Kill', hold('kill')), button('Pause', hold('pause'))];
  const release = button('Restart', () => {
    bench.act(`${release.textContent.toLowerCase()} ${getName()}`, (edit) =>
      edit.release(bench.node),
    );
  });
  const [cut, heal] = [button('Cut', link('cut')), button('Heal', link('heal'))];
  const update = (): void => {
    const {
      node,
      player: { timeUs },
      scenario: {
        run: { model, states },
      },
    } = bench;
    const isDown = states.at(node, findRowAt(model, timeUs)).look.tone === 'down';
    const isPaused = !isDown && listHolds(model, timeUs, node).length > 0;
    const others = listPeers();
    const cuts = listCuts(model, timeUs)
      .flatMap(({ links }) => links)
      .filter((ends) => ends.includes(node) && ends.some((end) => others.includes(end)));
    const label = isPaused ? 'Resume' : 'Restart';
    if (release.textContent !== label) release.textContent = label;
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
      setOptions(peers, [OTHER_SERVERS, ALL_NODES, ...names.filter((name) => name !== getName())]);
    },
  );
  bench.watch(() => [bench.scenario, bench.node, bench.player.timeUs], update);
  return group(
    'Node',
    bar(nodes, kill, pause, release),
    bar('Its links to', peers),
    bar(cut, heal),
  );
}

/** Creates the controls for the selected message. */
export function createMessageControls(bench: Workbench): HTMLElement {
  const text = h('p', { class: 'count message' });
  const delay = h('select', { 'aria-label': 'Length of the delay' });
  setOptions(
    delay,
    DELAYS_MS.map((ms) => `${ms} ms`),
    '100 ms',
  );
  const intercept = (verb: 'drop' | 'delay') => (): void => {
    const { model } = bench.scenario.run;
    const flight = bench.flight!;
    const label = `${verb} ${labelMessage(model, flight.row)} to ${model.names[flight.to]!}`;
    bench.act(label, (edit) =>
      edit.intercept(flight, verb === 'drop' ? null : DELAYS_MS[delay.selectedIndex]! * 1_000),
    );
  };
  const buttons = [button('Drop', intercept('drop')), button('Delay', intercept('delay'))];
  const isInFlight = ({ flight, player: { timeUs } }: Workbench): boolean =>
    flight !== null && flight.startUs <= timeUs && timeUs < flight.endUs;
  bench.watch(
    () => [bench.flight, isInFlight(bench)],
    () => {
      text.textContent = isInFlight(bench)
        ? escapeControls(
            clip(bench.scenario.run.model.describe(bench.flight!.row), MAX_MESSAGE_LENGTH),
          )
        : 'Select a message in flight.';
      for (const one of buttons) setEnabled(one, isInFlight(bench) && !bench.flight!.isLost);
    },
  );
  return group('Message', bar(...buttons, 'by', delay), text);
}
