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
  from: optional('target', 'from', 'who sends; without it, any server', SERVERS),
  to: optional('target', 'to', 'who is sent to; without it, any server', SERVERS),
  types: optional('message types', 'types', 'only messages of these types', null),
  drop: optional('chance', 'dropPpm', 'how many are lost', 0),
  duplicate: optional('chance', 'duplicatePpm', 'how many arrive twice', 0),
  reorder: optional('chance', 'reorderPpm', 'how many are overtaken', 0),
  corrupt: optional('chance', 'corruptPpm', 'how many arrive broken, and are thrown away', 0),
  delay: optional('latency', 'delay', 'how much longer they take', null),
} as const;

/** Faults that let links stand and meddle with what is sent on them. */
export const MESSAGES = {
  messages: defineFault({
    says: 'messages are lost, doubled, overtaken, broken or late',
    on: 'messages',
    keys: MESSAGES_KEYS,
    oneOf: ['drop', 'duplicate', 'reorder', 'corrupt', 'delay'],
    mayLose: ({ types, dropPpm, corruptPpm }, type, reason) =>
      (types === null || types.includes(type)) && (reason === 'corrupt' ? corruptPpm : dropPpm) > 0,
    begin: (action, { world, effect, stream }) => {
      // What a client asks comes once and in order, as over TCP; so do the answers.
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
    words: ({ from, to, types, drop, duplicate, reorder, corrupt }, action) => {
      const does = [
        action.dropPpm > 0 ? `drop ${drop}` : '',
        action.duplicatePpm > 0 ? `duplicate ${duplicate}` : '',
        action.reorderPpm > 0 ? `reorder ${reorder}` : '',
        action.corruptPpm > 0 ? `corrupt ${corrupt}` : '',
        action.delay === null ? '' : 'delay',
      ].filter((word) => word !== '');
      return `${does.join(', ')} of ${types} from ${from} to ${to}`;
    },
    drawn: {
      drop: among('drop', '5 % to 50 % of the messages among servers are lost'),
      delay: among('delay', 'messages among servers take up to 10 ms to 200 ms longer'),
      duplicate: among('duplicate', '5 % to 50 % of the messages among servers arrive twice'),
      reorder: among('reorder', '5 % to 50 % of the messages among servers are overtaken'),
      'drop-clients': ofClients('drop', '5 % to 50 % of all requests, or of all answers, are lost'),
      'delay-clients': ofClients(
        'delay',
        'requests, or answers, take up to 10 ms to 200 ms longer',
      ),
      'duplicate-clients': ofClients(
        'duplicate',
        '5 % to 50 % of the requests, or of the answers, arrive twice',
      ),
      'reorder-clients': ofClients(
        'reorder',
        '5 % to 50 % of the requests, or of the answers, are overtaken',
      ),
    },
  }),
  clog: defineFault({
    says: 'what is sent waits, and comes all at once when it ends',
    on: 'messages',
    keys: {
      from: needed('target', 'from', 'who sends'),
      to: needed('target', 'to', 'who is sent to'),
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
    words: ({ from, to }) => `clog ${from} to ${to}`,
    drawn: {
      clog: {
        says: 'what the leader or one server sends to servers waits, and comes all at once',
        draw: (stream) => ({ from: leaderOrOne(stream), to: SERVERS }),
      },
      'clog-client': {
        says: 'what one client sends, or is sent, waits, and comes all at once',
        draw: (stream) => eitherWay(ONE_CLIENT, SERVERS, stream),
      },
    },
  }),
  message: defineFault({
    says: 'the journey of one message: it arrives at these times, or never',
    on: 'messages',
    keys: {
      type: needed('message type', 'type', 'the type of the one message that is meant'),
      from: needed('node', 'from', 'the one node that sends it'),
      to: needed('node', 'to', 'the one node it is sent to'),
      nth: optional(
        'count',
        'nth',
        'the how-many-th of its type on its link since the fault began, from 1',
        1,
      ),
      arrives: needed(
        'times',
        'arrivesUs',
        'when it arrives, once for each copy, and at once if that is past; none: it is lost',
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
      `${type} ${nth} from ${from} to ${to} ${arrivesUs.length === 0 ? 'is lost' : `arrives at ${arrives}`}`,
  }),
};

type MessagesFields = FieldsOf<typeof MESSAGES_KEYS>;
type Harm = 'drop' | 'delay' | 'duplicate' | 'reorder';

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

/** What becomes of messages, and how often. */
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
