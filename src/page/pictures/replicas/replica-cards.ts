import { compareText } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { t, translate } from '../../texts/translate.ts';
import { h, isolateText } from '../../view/dom.ts';
import { listAreas } from '../../model/moment.ts';
import { formatStored } from '../history/operations.ts';
import type { Frame } from '../live-picture.ts';
import { drawNodeName } from '../load/parts.ts';
import { findResponder, isOutdated, readReplicas, type ReplicaState } from './replica-model.ts';

const MAX_KEYS = 3;

/** Draws a card for each replica, grouped by the sides of a partition. */
export function drawReplicaCards(
  run: OpenRun,
  operations: readonly OperationData[],
  frame: Frame,
): HTMLElement {
  const { model } = run;
  const recentFirst = [...operations.toReversed(), ...model.data.head.operations];
  const keys = [...new Set(recentFirst.map(({ key }) => String(key)))]
    .slice(0, MAX_KEYS)
    .sort(compareText);
  const replicas = readReplicas(run, frame);
  const succeeded = operations.filter(({ status }) => status === 'ok');
  const latest = [...new Map(succeeded.map((operation) => [operation.node, operation])).values()];
  const areas = listAreas(model, frame);
  const rest = replicas.map(({ node }) => node).filter((node) => !areas.flat().includes(node));
  const groups = [...areas, rest]
    .filter((nodes) => nodes.length > 0)
    .map((nodes, area) => {
      const cards = replicas
        .filter(({ node }) => nodes.includes(node))
        .map((replica) =>
          drawNodeName(
            model,
            replica.node,
            replica.role,
            frame,
            ...drawDetails(replica, keys, operations),
            replica.values !== null && drawClients(run, replica.node, latest),
          ),
        );
      const title =
        nodes === rest
          ? t('Values on each replica')
          : t('Side: {nodes}', { nodes: nodes.map((node) => model.names[node]!).join(' ') });
      return h(
        'div',
        {
          class: nodes === rest ? null : `flow-area-${area % 4}`,
          style: `flex:${Math.max(1, cards.length)}`,
        },
        isolateText(title),
        h('div', {}, ...cards),
      );
    });
  return h(
    'div',
    {},
    h('div', { class: 'replica-areas' }, ...groups),
    h('div', { class: 'replica-value flow-note' }, describeHiddenWrites(model.names, replicas)),
  );
}

/** Says why a replica can show newer values than its primary. */
export function describeHiddenWrites(
  names: readonly string[],
  replicas: readonly ReplicaState[],
): string {
  const nodes = replicas
    .filter(({ role, hiddenWrites }) => role === 'primary' && hiddenWrites > 0)
    .map(({ node }) => names[node]!)
    .join(', ');
  return (
    nodes && t('Newer writes stay hidden on {nodes} until enough replicas confirm them.', { nodes })
  );
}

/** Names the clients whose latest response came from a server. */
function drawClients(run: OpenRun, server: number, latest: readonly OperationData[]): HTMLElement {
  const clients = latest
    .filter((operation) => findResponder(run, operation) === server)
    .map(({ node }) => run.model.names[node]!);
  return h(
    'span',
    { class: 'replica-value flow-note' },
    clients.length > 0 && isolateText(`⇄ ${clients.sort(compareText).join(' ')}`),
  );
}

function drawDetails(
  { role, values, lag, log }: ReplicaState,
  keys: readonly string[],
  operations: readonly OperationData[],
): (HTMLElement | false)[] {
  const title = h('span', {}, translate(role));
  if (values === null) return [title];
  // Such a replica only waits to hear that its latest writes were acknowledged.
  const hasAllWrites = log.length > 0 && lag === 0;
  const entries = keys.map((key) => {
    const value = Object.hasOwn(values, key) ? (values[key] ?? null) : null;
    return {
      text: `${key} = ${formatStored(value)}`,
      isStale: !hasAllWrites && isOutdated(key, value, operations),
    };
  });
  const hasStale = entries.some(({ isStale }) => isStale);
  const status = (lag ?? 0) > 0 ? t('{count} behind', { count: lag! }) : hasStale ? t('stale') : '';
  return [
    title,
    ...entries.map(({ text, isStale }) =>
      h('span', { class: `replica-value${isStale ? ' is-stale' : ''}` }, isolateText(text)),
    ),
    h('span', { class: 'replica-value flow-note' }, status),
  ];
}
