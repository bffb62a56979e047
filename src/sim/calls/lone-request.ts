import type { Call } from './call.ts';
import type { CallDecoderFactory, CallDescription, CallSink } from './call-decoder.ts';

/**
 * Describes the request in one write from the middle of a connection, for runs without a call log.
 * Returns null if that needs the earlier bytes.
 */
export function describeLoneRequest(
  bytes: Uint8Array,
  createDecoder: CallDecoderFactory,
): string | null {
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
  try {
    createDecoder(sink, true).fromClient(Buffer.from(bytes));
  } catch {
    return null;
  }
  const [first] = found;
  return first === undefined || first.kind === 'handshake' || first.protocol === 'unknown'
    ? null
    : first.text;
}
