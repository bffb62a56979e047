import { Segment } from '../../sim/tcp/segment.ts';
import { spokenIn } from '../../sim/tcp/spoken.ts';

const SIGNALS: Readonly<Record<string, string>> = {
  'tcp-syn': 'SYN',
  'tcp-syn-ack': 'SYN-ACK',
  'tcp-ack': 'ACK',
  'tcp-fin': 'FIN',
  'tcp-rst': 'RST',
};
const LONGEST_WORDS = 100;

/** Summarizes an application protocol message, and includes its body if that is JSON. */
function protocolWords(text: string): string | null {
  const spoken = spokenIn(text);
  if (spoken === null) return null;
  return /^[{[]/.test(spoken.body) ? `${spoken.words} ${spoken.body}` : spoken.words;
}

/**
 * A segment as the HTML report stores it. The summary is precomputed, because the bytes are not
 * stored.
 */
interface ToldSegment {
  readonly said: string;
  readonly fromClient: boolean;
  readonly serverPort: number;
  readonly line: string | null;
}

function isTold(payload: unknown): payload is ToldSegment {
  return typeof payload === 'object' && payload !== null && 'said' in payload && 'line' in payload;
}

/** Converts a payload to the form that the HTML report stores. */
export function toldPayload(payload: unknown): unknown {
  if (!(payload instanceof Segment)) return payload;
  const { type, connection, sequence, acknowledged, length, line, fromClient } = payload;
  const said = segmentText(payload)!;
  const serverPort = getServerPort(payload);
  return { type, connection, sequence, acknowledged, length, line, fromClient, serverPort, said };
}

/** Summarizes a TCP segment by its flag or its content. Returns null for any other payload. */
export function segmentText(payload: unknown): string | null {
  if (isTold(payload)) return payload.said;
  if (!(payload instanceof Segment)) return null;
  const { type, bytes, length } = payload;
  if (length === 0) return SIGNALS[type] ?? '0 bytes';
  const text = Buffer.from(bytes).toString();
  const words = protocolWords(text) ?? `${length} bytes`;
  const line = words.replaceAll(/\s+/g, ' ');
  return line.length > LONGEST_WORDS ? `${line.slice(0, LONGEST_WORDS)}...` : line;
}

/**
 * Returns the names of a segment's sender and receiver, with the port added to the server's.
 * Returns null if the payload is not a TCP segment.
 */
export function formatEndpoints(
  payload: unknown,
  from: string,
  to: string,
): readonly [from: string, to: string] | null {
  if (!(payload instanceof Segment || isTold(payload))) return null;
  const port = payload instanceof Segment ? getServerPort(payload) : payload.serverPort;
  return payload.fromClient ? [from, `${to}:${port}`] : [`${from}:${port}`, to];
}

function getServerPort({ fromClient, fromPort, toPort }: Segment): number {
  return fromClient ? toPort : fromPort;
}

/** Returns the source line that sent a segment, as ` (server.js:12)`, or an empty string. */
export function lineText(payload: unknown): string {
  const line = payload instanceof Segment || isTold(payload) ? payload.line : null;
  return line === null ? '' : ` (${line})`;
}

/** Returns whether a segment starts a message of a recognized application protocol. */
export function speaks(payload: unknown): boolean {
  return (
    payload instanceof Segment &&
    payload.length > 0 &&
    protocolWords(Buffer.from(payload.bytes).toString()) !== null
  );
}
