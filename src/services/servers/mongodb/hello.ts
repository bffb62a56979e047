import type { Command } from './command.ts';
import { notSimulated } from './errors.ts';
import { toBsonDate, toDocument, isDocument, isEqual } from './values.ts';
import type { Document, Value } from './values.ts';

/** The MongoDB version that the server reports. */
const VERSION = [8, 0, 0, 0];
const WIRE_VERSION = 25;

export interface HelloContext {
  readonly replicaSet: string;
  readonly host: string;
  readonly port: number;
  readonly incarnation: number;
  readonly connection: number;
  readonly nowMs: number;
  /** True if the client used the legacy `isMaster` command. */
  readonly isLegacy: boolean;
}

/**
 * Identifies this incarnation. A `hello` that carries the current ID is answered when the topology
 * changes or `maxAwaitTimeMS` passes.
 */
const processId = (incarnation: number): Value => ({
  kind: 'objectId',
  of: incarnation.toString(16).padStart(24, '0'),
});

/**
 * Returns the delay in µs of the response to an awaitable `hello`, or null for any other request.
 */
export function getAwaitUs(body: Document, incarnation: number): number | null {
  const version = body.get('topologyVersion');
  if (!isDocument(version) || !body.has('maxAwaitTimeMS')) return null;
  const isKnown = isEqual(version.get('processId'), processId(incarnation));
  return isKnown ? Number(body.get('maxAwaitTimeMS')) * 1_000 : 0;
}

/** Builds a primary's response to `hello`. */
export function buildHelloResponse(context: HelloContext): Document {
  const me = `${context.host}:${context.port}`;
  return toDocument({
    topologyVersion: toDocument({ processId: processId(context.incarnation), counter: 0n }),
    helloOk: true,
    [context.isLegacy ? 'ismaster' : 'isWritablePrimary']: true,
    secondary: false,
    setName: context.replicaSet,
    setVersion: 1,
    hosts: [me],
    primary: me,
    me,
    // The ID increases with each election, which lets drivers recognize the newest primary.
    electionId: {
      kind: 'objectId',
      of: `7fffffff${context.incarnation.toString(16).padStart(16, '0')}`,
    },
    maxBsonObjectSize: 16_777_216,
    maxMessageSizeBytes: 48_000_000,
    maxWriteBatchSize: 100_000,
    localTime: toBsonDate(context.nowMs),
    logicalSessionTimeoutMinutes: 30,
    connectionId: context.connection,
    minWireVersion: 0,
    maxWireVersion: WIRE_VERSION,
    readOnly: false,
    ok: 1,
  });
}

const done: Command = { options: [], run: () => toDocument({ ok: 1 }) };
const rejectLogin: Command = {
  options: ['mechanism', 'payload', 'options'],
  run: () => {
    throw notSimulated('a login mechanism other than SCRAM');
  },
};

export const serverCommands: Readonly<Record<string, Command>> = {
  ping: done,
  endSessions: done,
  refreshSessions: done,
  authenticate: rejectLogin,
  buildInfo: {
    options: [],
    run: () =>
      toDocument({
        version: VERSION.slice(0, 3).join('.'),
        versionArray: VERSION,
        bits: 64,
        ok: 1,
      }),
  },
};
