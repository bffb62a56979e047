import type { RandomStream } from '../../engine/random.ts';
import { latencySampler } from '../../network/latency.ts';
import {
  CLIENTS,
  defineFault,
  eitherWay,
  leaderOrOne,
  ONE_CLIENT,
  SERVERS,
  type DrawnFault,
} from '../fault-definition.ts';
import { needed, optional, type FieldsOf } from '../fault-keys.ts';
import { nodeNamed, resolveEnd, resolveTarget } from '../fault-world.ts';
import { endingOf, forEachLink, isAmong, linksBetween, sendersOf } from '../link-endings.ts';

const MESSAGES_KEYS = {
  from: optional('target', 'from', 'the senders; defaults to all servers', SERVERS),
  to: optional('target', 'to', 'the receivers; defaults to all servers', SERVERS),
  types: optional(
    'message types',
    'types',
    'the message types to affect; defaults to all types',
    null,
  ),
  drop: optional('chance', 'dropPpm', 'the fraction of messages that are dropped', 0),
  duplicate: optional(
    'chance',
    'duplicatePpm',
    'the fraction of messages that are delivered twice',
    0,
  ),
  reorder: optional('chance', 'reorderPpm', 'the fraction of messages that are reordered', 0),
  corrupt: optional(
    'chance',
    'corruptPpm',
    'the fraction of messages that are corrupted, and discarded on arrival',
    0,
  ),
  delay: optional('latency', 'delay', 'the latency added to each message', null),
} as const;

/** Faults that affect individual messages without cutting the link. */
export const MESSAGES = {
  messages: defineFault({
    says: 'messages are dropped, duplicated, reordered, corrupted or delayed',
    on: 'messages',
    keys: MESSAGES_KEYS,
    oneOf: ['drop', 'duplicate', 'reorder', 'corrupt', 'delay'],
    mayLose: ({ types, dropPpm, corruptPpm }, type, reason) =>
      (types === null || types.includes(type)) && (reason === 'corrupt' ? corruptPpm : dropPpm) > 0,
    begin: (action, { world, effect, stream }) => {
      // Requests and responses of clients arrive once and in order, as they would over TCP.
      const asTold = action.duplicatePpm > 0 || action.reorderPpm > 0 ? resolveTarget : resolveEnd;
      const links = linksBetween(world, action.from, action.to, stream, asTold);
      const rule = {
        types: action.types === null ? null : new Set(action.types),
        dropPpm: action.dropPpm,
        duplicatePpm: action.duplicatePpm,
        corruptPpm: action.corruptPpm,
        reorderPpm: action.reorderPpm,
        delay: action.delay === null ? null : latencySampler(action.delay),
        effect,
      };
      forEachLink(links, (from, to) => {
        world.network.addRule(from, to, rule);
      });
      return {
        targets: sendersOf(links),
        links,
        ...endingOf(links, (from, to) => {
          world.network.removeRule(from, to, rule);
        }),
      };
    },
    words: (text, action) => describeRule(text, action, 'verb'),
    describePast: (text, action) => describeRule(text, action, 'past'),
    effectUnit: (action) => {
      const [only, ...others] = action === undefined ? [] : listOperations(action);
      return ['message', only === undefined || others.length > 0 ? 'affected' : only.past];
    },
    nemesisEntries: {
      drop: among('drop', '5% to 50% of the messages between servers are dropped'),
      delay: among(
        'delay',
        'messages between servers are delayed, by a maximum of 10 ms to 200 ms',
      ),
      duplicate: among(
        'duplicate',
        '5% to 50% of the messages between servers are delivered twice',
      ),
      reorder: among('reorder', '5% to 50% of the messages between servers are reordered'),
      'drop-clients': ofClients(
        'drop',
        '5% to 50% of either the requests or the responses are dropped',
      ),
      'delay-clients': ofClients(
        'delay',
        'either the requests or the responses are delayed, by a maximum of 10 ms to 200 ms',
      ),
      'duplicate-clients': ofClients(
        'duplicate',
        '5% to 50% of either the requests or the responses are delivered twice',
      ),
      'reorder-clients': ofClients(
        'reorder',
        '5% to 50% of either the requests or the responses are reordered',
      ),
    },
  }),
  clog: defineFault({
    says: 'messages are held back and delivered all at once when the fault ends',
    on: 'messages',
    keys: {
      from: needed('target', 'from', 'the senders'),
      to: needed('target', 'to', 'the receivers'),
    },
    begin: (action, { world, effect, stream }) => {
      const links = linksBetween(world, action.from, action.to, stream);
      forEachLink(links, (from, to) => {
        world.network.clog(from, to, effect);
      });
      return {
        targets: sendersOf(links),
        links,
        ...endingOf(links, (from, to) => {
          world.network.unclog(from, to, effect);
        }),
      };
    },
    words: ({ from, to }) => `hold back messages from ${from} to ${to}`,
    describePast: ({ from, to }) => `held back messages from ${from} to ${to}`,
    effectUnit: () => ['message', 'delayed'],
    nemesisEntries: {
      clog: {
        says: 'messages from the leader or one server to the servers are held back, then delivered at once',
        draw: (stream) => ({ from: leaderOrOne(stream), to: SERVERS }),
      },
      'clog-client': {
        says: 'messages to or from one client are held back, then delivered at once',
        draw: (stream) => eitherWay(ONE_CLIENT, SERVERS, stream),
      },
    },
  }),
  message: defineFault({
    says: 'one specific message is delivered at the given times, or dropped',
    on: 'messages',
    keys: {
      type: needed('message type', 'type', 'the type of the message'),
      from: needed('node', 'from', 'the sender'),
      to: needed('node', 'to', 'the receiver'),
      nth: optional(
        'count',
        'nth',
        'selects the nth message of this type on the link since the fault started, counting from 1',
        1,
      ),
      arrives: needed(
        'times',
        'arrivesUs',
        'the delivery time of each copy (a time in the past means immediately); an empty list drops the message',
      ),
    },
    mayLose: ({ type, arrivesUs }, lost, reason) =>
      reason === 'rule' && type === lost && arrivesUs.length === 0,
    begin: ({ type, from, to, nth, arrivesUs }, { world, effect }) => {
      const link = [nodeNamed(world, from), nodeNamed(world, to)] as const;
      const journey = { type, left: nth, arrivesUs, effect };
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
    words: ({ type, nth, from, to, arrives }, { arrivesUs }) =>
      arrivesUs.length === 0
        ? `drop ${type} #${nth} from ${from} to ${to}`
        : `deliver ${type} #${nth} from ${from} to ${to} at ${arrives}`,
    describePast: ({ type, nth, from, to, arrives }, { arrivesUs }) =>
      arrivesUs.length === 0
        ? `dropped ${type} #${nth} from ${from} to ${to}`
        : `delivered ${type} #${nth} from ${from} to ${to} at ${arrives}`,
    effectUnit: () => ['message', 'affected'],
  }),
};

type MessagesFields = FieldsOf<typeof MESSAGES_KEYS>;
type Harm = 'drop' | 'delay' | 'duplicate' | 'reorder';

const OPERATIONS = [
  { verb: 'drop', past: 'dropped', field: 'dropPpm' },
  { verb: 'duplicate', past: 'duplicated', field: 'duplicatePpm' },
  { verb: 'reorder', past: 'reordered', field: 'reorderPpm' },
  { verb: 'corrupt', past: 'corrupted', field: 'corruptPpm' },
  { verb: 'delay', past: 'delayed', field: 'delay' },
] as const;

function listOperations(action: MessagesFields): readonly (typeof OPERATIONS)[number][] {
  return OPERATIONS.filter(({ field }) => action[field] !== 0 && action[field] !== null);
}

/** For example, `drop 41% and duplicate 5% of messages from n1 to servers`. */
function describeRule(
  text: Readonly<Record<keyof typeof MESSAGES_KEYS, string>>,
  action: MessagesFields,
  tense: 'verb' | 'past',
): string {
  const parts = listOperations(action).map(
    (operation) =>
      `${operation[tense]} ${operation.verb === 'delay' ? 'all' : text[operation.verb]}`,
  );
  const messages = action.types === null ? 'messages' : `${text.types} messages`;
  const preposition = action.delay === null ? ' of' : '';
  return `${parts.join(' and ')}${preposition} ${messages} from ${text.from} to ${text.to}`;
}

function among(harm: Harm, says: string): DrawnFault<MessagesFields> {
  return { says, draw: (stream) => ({ ...unharmed(), ...drawHarm(harm, stream) }) };
}

function ofClients(harm: Harm, says: string): DrawnFault<MessagesFields> {
  return {
    says,
    draw: (stream) => ({
      ...unharmed(),
      ...eitherWay(CLIENTS, SERVERS, stream),
      ...drawHarm(harm, stream),
    }),
  };
}

function unharmed(): MessagesFields {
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
function drawHarm(harm: Harm, stream: RandomStream): Partial<MessagesFields> {
  if (harm === 'delay')
    return { delay: { kind: 'uniform', minUs: 0, maxUs: stream.between(10_000, 200_000) } };
  const ppm = stream.between(50_000, 500_000);
  switch (harm) {
    case 'drop':
      return { dropPpm: ppm };
    case 'duplicate':
      return { duplicatePpm: ppm };
    case 'reorder':
      return { reorderPpm: ppm };
  }
}
