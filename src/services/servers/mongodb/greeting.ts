import type { Command } from './command.ts';
import { notSimulated } from './errors.ts';
import { dateOf, documentOf, isDocument, isEqual } from './values.ts';
import type { Document, Value } from './values.ts';

/** What it is like. */
const VERSION = [8, 0, 0, 0];
const WIRE_VERSION = 25;

export interface Greeted {
  readonly replicaSet: string;
  readonly host: string;
  readonly port: number;
  readonly incarnation: number;
  readonly connection: number;
  readonly nowMs: number;
  /** It was asked by the name that the command had before `hello`. */
  readonly isOld: boolean;
}

/** Of this incarnation: a driver that knows it is answered when something changes, or its time is over. */
const processId = (incarnation: number): Value => ({
  kind: 'objectId',
  of: incarnation.toString(16).padStart(24, '0'),
});

/** How long the answer to `hello` may wait, µs; null: it may not. */
export function watchUs(body: Document, incarnation: number): number | null {
  const version = body.get('topologyVersion');
  if (!isDocument(version) || !body.has('maxAwaitTimeMS')) return null;
  const isKnown = isEqual(version.get('processId'), processId(incarnation));
  return isKnown ? Number(body.get('maxAwaitTimeMS')) * 1_000 : 0;
}

/** How a primary answers `hello`. */
export function greeting(greeted: Greeted): Document {
  const me = `${greeted.host}:${greeted.port}`;
  return documentOf({
    topologyVersion: documentOf({ processId: processId(greeted.incarnation), counter: 0n }),
    helloOk: true,
    [greeted.isOld ? 'ismaster' : 'isWritablePrimary']: true,
    secondary: false,
    setName: greeted.replicaSet,
    setVersion: 1,
    hosts: [me],
    primary: me,
    me,
    // Each election has a greater one: drivers tell by it who was elected last.
    electionId: {
      kind: 'objectId',
      of: `7fffffff${greeted.incarnation.toString(16).padStart(16, '0')}`,
    },
    maxBsonObjectSize: 16_777_216,
    maxMessageSizeBytes: 48_000_000,
    maxWriteBatchSize: 100_000,
    localTime: dateOf(greeted.nowMs),
    logicalSessionTimeoutMinutes: 30,
    connectionId: greeted.connection,
    minWireVersion: 0,
    maxWireVersion: WIRE_VERSION,
    readOnly: false,
    ok: 1,
  });
}

const done: Command = { options: [], run: () => documentOf({ ok: 1 }) };
const refuseLogin: Command = {
  options: ['mechanism', 'payload', 'options'],
  run: () => {
    throw notSimulated('logging in (leave user and password out of the URL)');
  },
};

export const serverCommands: Readonly<Record<string, Command>> = {
  ping: done,
  endSessions: done,
  refreshSessions: done,
  saslStart: refuseLogin,
  authenticate: refuseLogin,
  buildInfo: {
    options: [],
    run: () =>
      documentOf({
        version: VERSION.slice(0, 3).join('.'),
        versionArray: VERSION,
        bits: 64,
        ok: 1,
      }),
  },
};
