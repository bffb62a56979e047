import type { LaneValue } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import type { BrokerState } from './broker/broker-state.ts';
import { Broker } from './broker/broker.ts';
import { Consumer } from './consumer.ts';
import { Instance } from './instance.ts';
import { Producer } from './producer.ts';
import type { Puller } from './puller.ts';
import { RelayNode } from './relay-node.ts';
import { Replica } from './broker/replica.ts';
import { Worker } from './worker.ts';

/** Shows the producer's rows, the broker's half messages and queues, and the consumer's inbox. */
export const { view, lane } = combineViews([
  defineView(Producer, {
    role: 'producer',
    line: ({ rows }) => `producer with ${rows.size} keys`,
    lane: ({ rows, drift }) => ({
      tone: 'rest',
      role: 'producer',
      label: formatRows(rows.size),
      fields: {
        rows: Object.fromEntries([...rows].map(([key, { state }]) => [key, state])),
        drift: Object.fromEntries(drift),
      },
    }),
  }),
  defineView(Broker, {
    role: 'broker',
    line: ({ state }) =>
      `broker with ${state.halves.size} half messages and ${lengths(state)} messages`,
    lane: ({ state }) => {
      const { halves, queues, groups } = state;
      const behind = groups.some(({ offsets }) =>
        queues.some(({ length }, queue) => offsets[queue]! < length),
      );
      return {
        tone: halves.size > 0 ? 'bound' : behind ? 'lead' : 'rest',
        role: halves.size > 0 ? 'with half messages' : behind ? 'delivering' : 'broker',
        label: [...halves.values()].map(({ content }) => content.key).join(' '),
        fields: { halves: [...halves.keys()], ...queueFields(state) },
      };
    },
  }),
  defineView(Instance, {
    role: 'instance',
    line: () => 'instance of A',
    lane: () => ({ tone: 'rest', role: 'instance', label: '', fields: {} }),
  }),
  defineView(RelayNode, {
    role: 'relay',
    line: () => 'relay of the outbox',
    lane: () => ({ tone: 'rest', role: 'relay', label: '', fields: {} }),
  }),
  defineView(Replica, {
    role: 'replica',
    line: ({ state }) => `replica with ${lengths(state)} messages`,
    lane: ({ state }) => ({ tone: 'rest', role: 'replica', label: '', fields: queueFields(state) }),
  }),
  defineView(Worker, {
    role: 'worker',
    line: ({ puller }) => `worker of ${queuesText(puller)}`,
    lane: ({ puller: { positions } }) => ({
      tone: positions.length > 0 ? 'lead' : 'rest',
      role: 'worker',
      label: positions.map(({ queue, done }) => `q${queue}:${done}`).join(' '),
      fields: { positions: positions.map((position) => ({ ...position })) },
    }),
  }),
  defineView(Consumer, {
    role: 'consumer',
    line: ({ inbox }) => `consumer with ${inbox.size} inbox rows`,
    lane: ({ inbox, drift }) => ({
      tone: 'rest',
      role: 'consumer',
      label: formatRows(inbox.size),
      fields: { inbox: Object.fromEntries(inbox), credited: Object.fromEntries(drift) },
    }),
  }),
]);

function formatRows(count: number): string {
  return count === 0 ? '' : `with ${count} ${count === 1 ? 'row' : 'rows'}`;
}

function lengths({ queues }: BrokerState): string {
  return queues.map(({ length }) => length).join(' + ');
}

function queuesText({ positions }: Puller): string {
  if (positions.length === 0) return 'no queue';
  return `queue ${positions.map(({ queue, done }) => `${queue} from ${done}`).join(', ')}`;
}

function queueFields({
  queues,
  groups,
  retryQueueNumber,
}: BrokerState): Readonly<Record<string, LaneValue>> {
  return {
    lengths: queues.map(({ length }) => length),
    groups: groups.map(({ offsets, retryQueue, waiting, dead }) => ({
      offsets: offsets.slice(0, retryQueueNumber),
      retries: retryQueue.length,
      waiting: [...waiting.keys()],
      dead: [...dead],
    })),
  };
}
