import { fact, factText, joinFacts, type Fact, type FactOrText } from '../../../util/index.ts';
import type { RandomStream } from '../../engine/random.ts';
import { createLatencySampler } from '../../network/latency.ts';
import type { LateRule, Link } from '../../network/link.ts';
import { WaitingCopies } from '../../network/waiting-copies.ts';
import {
  CLIENTS,
  defineFault,
  pickDirection,
  SERVERS,
  type NemesisEntry,
} from '../fault-definition.ts';
import { omittableKey, optionalKey, requiredKey, type FieldsOf } from '../fault-keys.ts';
import { resolveTarget } from '../fault-world.ts';
import { createLinkUndo, forEachLink, listLinksBetween, listSenders } from '../link-faults.ts';

const KEYS = {
  from: optionalKey('target', 'from', 'the senders; defaults to all servers', SERVERS),
  to: optionalKey('target', 'to', 'the receivers; defaults to all servers', SERVERS),
  types: optionalKey(
    'message types',
    'types',
    'the message types to affect; defaults to all types',
    null,
  ),
  except: optionalKey('message types', 'except', 'the message types to leave alone', null),
  reorder: optionalKey('chance', 'reorderPpm', 'the fraction of messages that arrive late', 0),
  duplicate: optionalKey(
    'chance',
    'duplicatePpm',
    'the fraction of messages of which a copy arrives late',
    0,
  ),
  delay: requiredKey('latency', 'delay', 'how late each of them arrives'),
  onRequest: omittableKey(
    'flag',
    'isOnRequest',
    'true: only replies are copied, and a copy arrives when its receiver asks again, if that is within `delay`',
  ),
} as const;

type LateFields = FieldsOf<typeof KEYS>;

const BETWEEN_SERVERS = {
  from: SERVERS,
  to: SERVERS,
  types: null,
  except: null,
  reorderPpm: 0,
  duplicatePpm: 0,
};

export const LATE_MESSAGES = {
  late: defineFault({
    description:
      'messages, or copies of them, arrive long after later ones, but no later than the end of the fault phase',
    on: 'messages',
    keys: KEYS,
    oneOf: ['reorder', 'duplicate'],
    traits: ({ reorderPpm, duplicatePpm }) => [
      ...(reorderPpm > 0 ? (['reorders-messages'] as const) : []),
      ...(duplicatePpm > 0 ? (['duplicates-messages'] as const) : []),
    ],
    begin: (action, { world, effect, stream }) => {
      const { types, except, reorderPpm, duplicatePpm, delay } = action;
      const links = listLinksBetween(world, action.from, action.to, stream, resolveTarget);
      const rule: LateRule = {
        matches: (type) => (types?.includes(type) ?? true) && except?.includes(type) !== true,
        reorderPpm,
        duplicatePpm,
        delay: createLatencySampler(delay!),
        // The liveness checks assume that no fault acts after the heal.
        lastArrivalUs: world.simulation.originUs + (world.getHealUs?.() ?? Infinity),
        stream,
        effect,
      };
      const rules = new Map<Link, LateRule>();
      forEachLink(links, (from, to) => {
        const own = action.isOnRequest === true ? { ...rule, waiting: new WaitingCopies() } : rule;
        rules.set(world.network.link(from, to), own);
        world.network.addLateRule(from, to, own);
      });
      return {
        targets: listSenders(links),
        links,
        ...createLinkUndo(links, (from, to) => {
          world.network.removeLateRule(from, to, rules.get(world.network.link(from, to))!);
        }),
      };
    },
    format: (text, action) => fact`deliver ${describeMessages(text, action)}`,
    describePast: (text, action) => `delivered ${factText(describeMessages(text, action))}`,
    effectUnit: (action) => ['message', action?.isOnRequest === true ? 'copied' : 'delivered late'],
    nemesisEntries: {
      late: defineEntry('1% to 10% of the messages between servers arrive late', (stream) => ({
        reorderPpm: drawPercent(stream, 1, 10),
      })),
      'late-copy': defineEntry(
        'copies of 10% to 100% of the messages between servers arrive late',
        (stream) => ({ duplicatePpm: drawPercent(stream, 10, 100) }),
      ),
      'late-reply': {
        description:
          'copies of the replies between servers arrive just when their receiver asks again',
        isLong: true,
        draw: (_stream, longUs) => ({
          ...BETWEEN_SERVERS,
          duplicatePpm: 1_000_000,
          isOnRequest: true,
          delay: { kind: 'constant', us: longUs },
        }),
      },
      'late-clients': defineEntry(
        '2% to 20% of either the requests or the responses arrive late',
        (stream) => ({
          ...pickDirection(CLIENTS, SERVERS, stream),
          reorderPpm: drawPercent(stream, 2, 20),
        }),
      ),
      'late-copy-clients': defineEntry(
        'copies of 10% to 100% of either the requests or the responses arrive late',
        (stream) => ({
          ...pickDirection(CLIENTS, SERVERS, stream),
          duplicatePpm: drawPercent(stream, 10, 100),
        }),
      ),
    },
  }),
};

function drawPercent(stream: RandomStream, min: number, max: number): number {
  return stream.between(min, max) * 10_000;
}

function defineEntry(
  description: string,
  draw: (stream: RandomStream) => Partial<LateFields>,
): NemesisEntry<LateFields> {
  return {
    description: `${description}, by up to a timeout and more`,
    isLong: true,
    draw: (stream, longUs) => ({
      ...BETWEEN_SERVERS,
      delay: { kind: 'uniform', minUs: 0, maxUs: longUs },
      ...draw(stream),
    }),
  };
}

/** For example, `copies of 40% of messages from clients to servers up to 2 s late`. */
function describeMessages(
  text: Readonly<Record<keyof typeof KEYS, FactOrText>>,
  { reorderPpm, duplicatePpm, types, except, delay, isOnRequest }: LateFields,
): Fact {
  const shares = [
    ...(reorderPpm > 0 ? [text.reorder] : []),
    ...(duplicatePpm > 0 ? [fact`copies of ${text.duplicate}`] : []),
  ];
  const messages = types === null ? fact`messages` : fact`${text.types} messages`;
  const exceptions = except === null ? '' : fact` (except ${text.except})`;
  const length =
    delay?.kind === 'constant' ? fact`${text.delay} late` : fact`late by ${text.delay}`;
  const selected = fact`${joinFacts(shares)} of ${messages}${exceptions} from ${text.from} to ${text.to}`;
  return isOnRequest === true
    ? fact`${selected} when their receiver asks again`
    : fact`${selected} ${length}`;
}
