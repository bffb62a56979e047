import { toTexts, fact } from '../../../util/index.ts';
import type { WriteDelay } from '../../tcp/simulated-tcp.ts';
import type { TcpEnd } from '../../tcp/tcp-end.ts';
import {
  breakConnections,
  ConnectionScope,
  getSides,
  quoteRequest,
  recordConnection,
  withTcp,
  type ConnectionSelector,
} from '../connection-faults.ts';
import {
  defineFault,
  type ActiveFault,
  type FaultContext,
  type FaultOutcome,
} from '../fault-definition.ts';
import { omittableKey, requiredKey } from '../fault-keys.ts';

const FROM = omittableKey('target', 'from', 'the nodes that opened the connections; default: any');
const TO = omittableKey('target', 'to', 'the nodes that accepted the connections; default: any');
const KEYS = {
  from: FROM,
  to: TO,
  which: omittableKey(
    'connections',
    'which',
    'one random connection (`any`), one that waits for a response (`busy`), one that does not (`idle`), or `all`; default: that of the request in `when`, or else `any`',
  ),
};

const EXTENSION_STEP_US = 5_000_000;

type RouteText = Readonly<Record<'from' | 'to', string>>;

/** Faults of single TCP connections. `from` is always the side that opened the connection. */
export const CONNECTIONS = {
  'reset-connection': defineFault({
    description:
      'one TCP connection is reset (ECONNRESET), and the data in flight is lost; an attempt to connect is refused',
    on: 'sockets',
    keys: KEYS,
    atOnce: true,
    endsItself: true,
    begin: (action, context) =>
      breakConnections(action, context, ({ middlebox }, client) => {
        middlebox.reset(client);
        return undefined;
      }),
    format: (text, action) => fact`reset ${describePlan(toTexts(text), action)}`,
    describePast: (text, action, outcome) => `reset ${describeHit(text, action, outcome)}`,
    effectUnit: () => ['connection', 'reset'],
  }),
  'close-connection': defineFault({
    description:
      'one TCP connection is closed without an error (FIN), as by a proxy, and the data in flight is lost',
    on: 'sockets',
    keys: KEYS,
    atOnce: true,
    endsItself: true,
    begin: (action, context) =>
      breakConnections(action, context, ({ middlebox }, client) => {
        middlebox.close(client);
        return undefined;
      }),
    format: (text, action) => fact`close ${describePlan(toTexts(text), action)}`,
    describePast: (text, action, outcome) => `closed ${describeHit(text, action, outcome)}`,
    effectUnit: () => ['connection', 'closed'],
  }),
  'half-open-connection': defineFault({
    description:
      'one TCP connection ends on the accepting side only; the other side is not told, and gets a reset when it next sends something',
    on: 'sockets',
    keys: KEYS,
    atOnce: true,
    endsItself: true,
    begin: (action, context) =>
      breakConnections(action, context, ({ middlebox }, client) => {
        middlebox.forget(client);
        return undefined;
      }),
    format: (text, action) => fact`leave ${describePlan(toTexts(text), action)} half-open`,
    describePast: (text, action, outcome) =>
      `silently cut ${describeHit(text, action, outcome)}, leaving it half-open`,
    effectUnit: () => ['connection', 'left half-open'],
  }),
  'drop-connection': defineFault({
    description:
      'all packets of one TCP connection are dropped until the fault ends, and then it is half-open; other connections work',
    on: 'sockets',
    keys: {
      ...KEYS,
      extendBy: omittableKey(
        'period',
        'extendByUs',
        'while the client keeps the connection open, the fault and `duration` last up to this much longer, so that keep-alive timeouts can expire',
      ),
    },
    begin: dropConnections,
    format: (text, action) =>
      fact`drop all packets of ${describePlan(toTexts(text), action)}${text.extendBy === '' ? '' : fact` (up to ${text.extendBy} longer while open)`}`,
    describePast: (text, action, outcome) =>
      `dropped all packets of ${describeHit(text, action, outcome)}`,
    effectUnit: () => ['connection', 'dropped'],
  }),
  'drop-idle-connections': defineFault({
    description:
      'every TCP connection without traffic for `idle` becomes half-open, as behind a NAT gateway or a load balancer',
    on: 'sockets',
    keys: {
      from: FROM,
      to: TO,
      idle: requiredKey('period', 'idleUs', 'the idle timeout; keep-alive probes count as traffic'),
    },
    begin: (action, context) => {
      const scope = new ConnectionScope(action, context);
      const { simulation } = context.world;
      const end = withTcp(context.world, (tcp) => {
        let isActive = true;
        const sweep = (): void => {
          if (!isActive) return;
          let nextUs = simulation.nowUs + action.idleUs;
          for (const client of scope.list(tcp)) {
            const expiresUs = client.lastSegmentUs + action.idleUs;
            if (expiresUs > simulation.nowUs) {
              nextUs = Math.min(nextUs, expiresUs);
              continue;
            }
            context.effect.count += 1;
            recordConnection(context, client);
            tcp.middlebox.forget(client);
          }
          simulation.control(nextUs, 'check for idle connections', sweep);
        };
        sweep();
        return () => {
          isActive = false;
        };
      });
      return { targets: scope.from, end, endAmong: end };
    },
    format: (text) =>
      fact`drop connections${describeRoute(toTexts(text))} that are idle for ${text.idle}`,
    describePast: (text) =>
      `silently dropped connections${describeRoute(text)} that were idle for ${text.idle}`,
    effectUnit: () => ['connection', 'left half-open'],
  }),
  'slow-responses': defineFault({
    description:
      'a server executes requests at once but responds late; TCP acknowledges them, so nothing is retransmitted',
    on: 'sockets',
    keys: {
      target: omittableKey(
        'target',
        'target',
        'the nodes that respond late; default: only the connection of the request in `when`',
      ),
      from: FROM,
      delay: requiredKey('delay', 'delayUs', 'the delay of each response'),
    },
    begin: ({ target, delayUs, ...selector }, context) => {
      const request = target === undefined ? context.request : null;
      const scope = new ConnectionScope({ ...selector, to: target }, context);
      const end = delayWrites(context, ({ host, peer, route }) => {
        if (route.fromClient || !scope.includes(peer, host.id)) return 0;
        return request === null || request.connection === route.connection ? delayUs : 0;
      });
      if (request === null) return { targets: scope.to, end, endAmong: end };
      const [, server] = getSides(request);
      const name = context.world.simulation.nameOf(server);
      context.effect.details =
        request.kind === 'push'
          ? `what ${name} sent after ${quoteRequest(request.text)}`
          : `the response of ${name} to ${quoteRequest(request.text)}`;
      return { targets: [server], end, endAmong: end };
    },
    format: (text) => fact`delay ${describeResponses(toTexts(text))}`,
    describePast: (text, _action, { details }) =>
      `delayed ${details === undefined ? describeResponses(text) : `${details} by ${text.delay}`}`,
    effectUnit: () => ['write', 'delayed'],
  }),
  jitter: defineFault({
    description:
      'each write to a TCP connection is delayed by a random time, so that concurrent requests interleave; each connection keeps its order',
    on: 'sockets',
    keys: {
      from: FROM,
      to: TO,
      delay: requiredKey('delay', 'delayUs', 'the longest delay, in each direction'),
    },
    begin: (action, context): ActiveFault => {
      const scope = new ConnectionScope(action, context);
      const end = delayWrites(context, ({ host, peer, route }) =>
        (route.fromClient ? scope.includes(host.id, peer) : scope.includes(peer, host.id))
          ? context.stream.between(0, action.delayUs)
          : 0,
      );
      return { targets: scope.from, end, endAmong: end };
    },
    format: (text) =>
      fact`add up to ${text.delay} of jitter to all connections${describeRoute(toTexts(text))}`,
    describePast: (text) =>
      `added up to ${text.delay} of jitter to all connections${describeRoute(text)}`,
    effectUnit: () => ['write', 'delayed'],
  }),
};

function dropConnections(
  { extendByUs = 0, ...selector }: ConnectionSelector & { readonly extendByUs?: number },
  context: FaultContext,
): ActiveFault {
  const dropped: TcpEnd[] = [];
  const fault = breakConnections(selector, context, ({ middlebox }, client) => {
    middlebox.blackHole(client);
    dropped.push(client);
    return () => {
      // The retransmission that would get the reset may be two minutes away by now, and that wait
      // would count as the service's time to recover.
      if (extendByUs > 0 && client.hasUnacknowledgedData) middlebox.reset(client);
      else middlebox.forget(client);
    };
  });
  const extend = (extendedUs: number): number =>
    dropped.some(({ isOpen, owner }) => isOpen && owner !== null)
      ? Math.min(EXTENSION_STEP_US, extendByUs - extendedUs)
      : 0;
  return Object.assign(fault, { extend });
}

/** Delays writes until the returned function is called, which also sends those that still wait. */
function delayWrites({ world, effect }: FaultContext, getDelayUs: WriteDelay): () => void {
  return withTcp(world, (tcp) =>
    tcp.delayWrites((end) => {
      const delayUs = getDelayUs(end);
      if (delayUs > 0) effect.count += 1;
      return delayUs;
    }),
  );
}

function describeRoute({ from, to }: RouteText): string {
  return `${from === '' ? '' : ` from ${from}`}${to === '' ? '' : ` to ${to}`}`;
}

function describeResponses(text: Readonly<Record<'target' | 'from' | 'delay', string>>): string {
  const callers = text.from === '' ? '' : ` to ${text.from}`;
  return `${text.target === '' ? 'the response' : `the responses of ${text.target}`}${callers} by ${text.delay}`;
}

const SUBJECTS = {
  any: 'a connection',
  busy: 'a busy connection',
  idle: 'an idle connection',
  all: 'all connections',
};

function describePlan(text: RouteText, { which = 'any' }: ConnectionSelector): string {
  return SUBJECTS[which] + describeRoute(text);
}

function describeHit(
  text: RouteText,
  action: ConnectionSelector,
  { details }: FaultOutcome,
): string {
  return details ?? describePlan(text, action);
}
