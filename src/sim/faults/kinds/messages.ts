import {
  fact,
  factText,
  phrase,
  joinFacts,
  type Fact,
  type FactOrText,
} from '../../../util/index.ts';
import type { RandomStream } from '../../engine/random.ts';
import { createLatencySampler } from '../../network/latency.ts';
import {
  CLIENTS,
  defineFault,
  pickDirection,
  pickLeaderOrRandomServer,
  RANDOM_CLIENT,
  SERVERS,
  type NemesisEntry,
} from '../fault-definition.ts';
import { omittableKey, requiredKey, optionalKey, type FieldsOf } from '../fault-keys.ts';
import { findNode, resolveLinkEnd, resolveTarget } from '../fault-world.ts';
import {
  createLinkUndo,
  forEachLink,
  isAmong,
  listLinksBetween,
  listSenders,
} from '../link-faults.ts';

const MESSAGES_KEYS = {
  from: optionalKey('target', 'from', 'the senders; defaults to all servers', SERVERS),
  to: optionalKey('target', 'to', 'the receivers; defaults to all servers', SERVERS),
  types: optionalKey(
    'message types',
    'types',
    'the message types to affect; defaults to all types',
    null,
  ),
  drop: optionalKey('chance', 'dropPpm', 'the fraction of messages that are dropped', 0),
  duplicate: optionalKey(
    'chance',
    'duplicatePpm',
    'the fraction of messages that are delivered twice',
    0,
  ),
  reorder: optionalKey('chance', 'reorderPpm', 'the fraction of messages that are reordered', 0),
  corrupt: optionalKey(
    'chance',
    'corruptPpm',
    'the fraction of messages that are corrupted, and discarded on arrival',
    0,
  ),
  delay: optionalKey('latency', 'delay', 'the latency added to each message', null),
} as const;

/** Faults that affect individual messages without cutting the link. */
export const MESSAGES = {
  messages: defineFault({
    description: 'messages are dropped, duplicated, reordered, corrupted or delayed',
    on: 'messages',
    keys: MESSAGES_KEYS,
    oneOf: ['drop', 'duplicate', 'reorder', 'corrupt', 'delay'],
    mayLose: ({ types, dropPpm, corruptPpm }, type, reason) =>
      (types === null || types.includes(type)) && (reason === 'corrupt' ? corruptPpm : dropPpm) > 0,
    traits: (action) => listOperations(action).map(({ trait }) => trait),
    begin: (action, { world, effect, stream }) => {
      // Requests and responses of clients arrive once and in order, as they would over TCP.
      const resolveNodes =
        action.duplicatePpm > 0 || action.reorderPpm > 0 ? resolveTarget : resolveLinkEnd;
      const links = listLinksBetween(world, action.from, action.to, stream, resolveNodes);
      const rule = {
        types: action.types === null ? null : new Set(action.types),
        dropPpm: action.dropPpm,
        duplicatePpm: action.duplicatePpm,
        corruptPpm: action.corruptPpm,
        reorderPpm: action.reorderPpm,
        delay: action.delay === null ? null : createLatencySampler(action.delay),
        effect,
      };
      forEachLink(links, (from, to) => {
        world.network.addRule(from, to, rule);
      });
      return {
        targets: listSenders(links),
        links,
        ...createLinkUndo(links, (from, to) => {
          world.network.removeRule(from, to, rule);
        }),
      };
    },
    format: (text, action) => describeRule(text, action, 'verb'),
    describePast: (text, action) => factText(describeRule(text, action, 'past')),
    effectUnit: (action) => {
      const [only, ...others] = action === undefined ? [] : listOperations(action);
      return ['message', only === undefined || others.length > 0 ? 'affected' : only.past];
    },
    nemesisEntries: {
      drop: defineServerEntry('drop', '5% to 50% of the messages between servers are dropped'),
      delay: defineServerEntry(
        'delay',
        'messages between servers are delayed, by a maximum of 10 ms to 200 ms',
      ),
      duplicate: defineServerEntry(
        'duplicate',
        '5% to 50% of the messages between servers are delivered twice',
      ),
      reorder: defineServerEntry(
        'reorder',
        '5% to 50% of the messages between servers are reordered',
      ),
      'drop-clients': defineClientEntry(
        'drop',
        '5% to 50% of either the requests or the responses are dropped',
      ),
      'delay-clients': defineClientEntry(
        'delay',
        'either the requests or the responses are delayed, by a maximum of 10 ms to 200 ms',
      ),
      'duplicate-clients': defineClientEntry(
        'duplicate',
        '5% to 50% of either the requests or the responses are delivered twice',
      ),
      'reorder-clients': defineClientEntry(
        'reorder',
        '5% to 50% of either the requests or the responses are reordered',
      ),
    },
  }),
  clog: defineFault({
    description: 'messages are held back and delivered all at once when the fault ends',
    on: 'messages',
    keys: {
      from: requiredKey('target', 'from', 'the senders'),
      to: requiredKey('target', 'to', 'the receivers'),
    },
    traits: ['holds-messages'],
    begin: (action, { world, effect, stream }) => {
      const links = listLinksBetween(world, action.from, action.to, stream);
      forEachLink(links, (from, to) => {
        world.network.clog(from, to, effect);
      });
      return {
        targets: listSenders(links),
        links,
        ...createLinkUndo(links, (from, to) => {
          world.network.unclog(from, to, effect);
        }),
      };
    },
    format: ({ from, to }) => fact`hold back messages from ${from} to ${to}`,
    describePast: ({ from, to }) => `held back messages from ${from} to ${to}`,
    effectUnit: () => ['message', 'delayed'],
    nemesisEntries: {
      clog: {
        description:
          'messages from the leader or one server to the servers are held back, then delivered at once',
        draw: (stream) => ({ from: pickLeaderOrRandomServer(stream), to: SERVERS }),
      },
      'clog-client': {
        description: 'messages to or from one client are held back, then delivered at once',
        draw: (stream) => pickDirection(RANDOM_CLIENT, SERVERS, stream),
      },
    },
  }),
  message: defineFault({
    description: 'one specific message is delivered at the given times, or dropped',
    on: 'messages',
    keys: {
      type: requiredKey('message type', 'type', 'the type of the message'),
      from: requiredKey('node', 'from', 'the sender'),
      to: requiredKey('node', 'to', 'the receiver'),
      nth: optionalKey(
        'count',
        'nth',
        'selects the nth message of this type on the link since the fault started, counting from 1',
        1,
      ),
      arrives: requiredKey(
        'times',
        'arrivesUs',
        'the delivery time of each copy (a time in the past means immediately); an empty list drops the message',
      ),
      copy: omittableKey(
        'flag',
        'isCopy',
        'true: the message travels as usual, and `arrives` lists further copies; default false',
      ),
      fifo: omittableKey(
        'flag',
        'isFifo',
        'true: on a `fifo` link, the message keeps its place in the order; default false',
      ),
    },
    mayLose: ({ type, arrivesUs, isCopy }, lost, reason) =>
      reason === 'rule' && type === lost && arrivesUs.length === 0 && isCopy !== true,
    traits: ({ arrivesUs: { length }, isCopy }) =>
      isCopy === true
        ? ['duplicates-messages']
        : length === 0
          ? ['drops-messages']
          : [
              'delays-messages',
              'reorders-messages',
              ...(length > 1 ? (['duplicates-messages'] as const) : []),
            ],
    begin: (
      { type, from, to, nth, arrivesUs, isFifo = false, isCopy = false },
      { world, effect },
    ) => {
      const link = [findNode(world, from), findNode(world, to)] as const;
      const journey = { type, left: nth, arrivesUs, isFifo, isCopy, effect };
      world.network.addJourney(...link, journey);
      return {
        targets: [link[0]],
        links: [link],
        end: () => {
          world.network.removeJourney(...link, journey);
        },
        endAmong: (nodes) => {
          if (isAmong(nodes)(link)) world.network.removeJourney(...link, journey);
        },
      };
    },
    format: ({ type, nth, from, to, arrives }, { arrivesUs, isCopy }) =>
      isCopy === true
        ? fact`deliver a copy of ${type} #${nth} from ${from} to ${to} at ${arrives}`
        : arrivesUs.length === 0
          ? fact`drop ${type} #${nth} from ${from} to ${to}`
          : fact`deliver ${type} #${nth} from ${from} to ${to} at ${arrives}`,
    describePast: ({ type, nth, from, to, arrives }, { arrivesUs, isCopy }) =>
      isCopy === true
        ? `delivered a copy of ${type} #${nth} from ${from} to ${to} no earlier than ${arrives}`
        : arrivesUs.length === 0
          ? `dropped ${type} #${nth} from ${from} to ${to}`
          : `delivered ${type} #${nth} from ${from} to ${to} no earlier than ${arrives}`,
    effectUnit: () => ['message', 'affected'],
  }),
};

type MessagesFields = FieldsOf<typeof MESSAGES_KEYS>;
type MessageFaultKind = 'drop' | 'delay' | 'duplicate' | 'reorder';

const OPERATIONS = [
  { verb: 'drop', past: 'dropped', field: 'dropPpm', trait: 'drops-messages' },
  { verb: 'duplicate', past: 'duplicated', field: 'duplicatePpm', trait: 'duplicates-messages' },
  { verb: 'reorder', past: 'reordered', field: 'reorderPpm', trait: 'reorders-messages' },
  { verb: 'corrupt', past: 'corrupted', field: 'corruptPpm', trait: 'drops-messages' },
  { verb: 'delay', past: 'delayed', field: 'delay', trait: 'delays-messages' },
] as const;

function listOperations(action: MessagesFields): readonly (typeof OPERATIONS)[number][] {
  return OPERATIONS.filter(({ field }) => action[field] !== 0 && action[field] !== null);
}

/** For example, `drop 41% and duplicate 5% of messages from n1 to servers`. */
function describeRule(
  text: Readonly<Record<keyof typeof MESSAGES_KEYS, FactOrText>>,
  action: MessagesFields,
  tense: 'verb' | 'past',
): Fact {
  const parts = listOperations(action).map((operation) =>
    operation.verb === 'delay'
      ? fact`${phrase(operation[tense])} all`
      : fact`${phrase(operation[tense])} ${text[operation.verb]}`,
  );
  const messages = action.types === null ? fact`messages` : fact`${text.types} messages`;

  const length = text.delay === '' ? '' : fact` by ${text.delay}`;
  return action.delay === null
    ? fact`${joinFacts(parts)} of ${messages} from ${text.from} to ${text.to}`
    : fact`${joinFacts(parts)} ${messages} from ${text.from} to ${text.to}${length}`;
}

function defineServerEntry(
  kind: MessageFaultKind,
  description: string,
): NemesisEntry<MessagesFields> {
  return {
    description,
    draw: (stream) => ({ ...createDefaultFields(), ...generateFields(kind, stream) }),
  };
}

function defineClientEntry(
  kind: MessageFaultKind,
  description: string,
): NemesisEntry<MessagesFields> {
  return {
    description,
    draw: (stream) => ({
      ...createDefaultFields(),
      ...pickDirection(CLIENTS, SERVERS, stream),
      ...generateFields(kind, stream),
    }),
  };
}

function createDefaultFields(): MessagesFields {
  return {
    from: SERVERS,
    to: SERVERS,
    types: null,
    dropPpm: 0,
    duplicatePpm: 0,
    reorderPpm: 0,
    corruptPpm: 0,
    delay: null,
  };
}

/** Generates a random probability or delay for one kind of message fault. */
function generateFields(kind: MessageFaultKind, stream: RandomStream): Partial<MessagesFields> {
  if (kind === 'delay')
    return { delay: { kind: 'uniform', minUs: 0, maxUs: stream.between(10_000, 200_000) } };
  const ppm = stream.between(50_000, 500_000);
  switch (kind) {
    case 'drop':
      return { dropPpm: ppm };
    case 'duplicate':
      return { duplicatePpm: ppm };
    case 'reorder':
      return { reorderPpm: ppm };
  }
}
