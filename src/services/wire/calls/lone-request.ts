import type { Call } from '../../../sim/calls/call.ts';
import type {
  CallDecoderFactory,
  CallDescription,
  CallSink,
} from '../../../sim/calls/call-decoder.ts';
import { ConnectionDecoder } from './connection-decoder.ts';
import { PostgresDecoder } from './postgres.ts';

/** A PostgreSQL Query or Parse message, whose length starts with a zero byte. */
const SQL_START = /^[QP]\0/;

/**
 * Describes the request in one write from the middle of a connection, for runs without a call log.
 * Returns null if that needs the earlier bytes.
 */
export function describeLoneRequest(
  bytes: Uint8Array,
  createDecoder: CallDecoderFactory | undefined,
): string | null {
  const data = Buffer.from(bytes);
  const found: CallDescription[] = [];
  const ignore = (): void => undefined;
  const sink: CallSink = {
    add: (description) => {
      found.push(description);
      return {} as Call;
    },
    answer: ignore,
    beginAnswer: ignore,
    abandon: ignore,
  };
  const isSql = SQL_START.test(data.toString('latin1', 0, 2));
  const decoder =
    createDecoder?.(sink) ??
    (isSql ? new PostgresDecoder(sink, true) : new ConnectionDecoder(sink));
  try {
    decoder.fromClient(data);
  } catch {
    return null;
  }
  const [first] = found;
  return first === undefined || first.kind === 'handshake' || first.protocol === 'unknown'
    ? null
    : first.text;
}
