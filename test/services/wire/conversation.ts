import { ConnectionDecoder } from '../../../src/services/wire/calls/connection-decoder.ts';
import type { Call } from '../../../src/sim/calls/call.ts';
import type { CallDecoderFactory } from '../../../src/sim/calls/call-decoder.ts';
import { TransactionTracker } from '../../../src/sim/calls/call-meaning.ts';
import { ConnectionCalls } from '../../../src/sim/calls/connection-calls.ts';
import { Segment } from '../../../src/sim/tcp/segment.ts';

const createDecoder: CallDecoderFactory = (sink) => new ConnectionDecoder(sink);

/** Returns the calls of a conversation whose turns alternate, starting with the client's. */
export function decode(
  turns: readonly string[],
  segmentBytes = Infinity,
  factory = createDecoder,
): Call[] {
  const calls: Call[] = [];
  const connection = new ConnectionCalls(
    {
      summarizes: false,
      transactions: new TransactionTracker(),
      keptNodes: new Set(),
      now: () => ({ event: 0, atUs: 0 }),
      findDecoder: () => factory,
      record: (stage, call) => {
        if (stage === 'sent') calls.push(call);
      },
    },
    { connection: 1, toPort: 80 },
    0,
    1,
  );
  const offsets = [0, 0];
  for (const [index, turn] of turns.entries())
    for (let at = 0; at < turn.length; at += segmentBytes) {
      const bytes = Buffer.from(turn.slice(at, at + segmentBytes), 'latin1');
      const route = {
        connection: 1,
        fromClient: index % 2 === 0,
        fromPort: 1,
        toPort: 1,
        serverAddress: '',
      };
      const numbers = { sequence: offsets[index % 2]!, acknowledged: 0, windowBytes: 0 };
      offsets[index % 2]! += bytes.length;
      // Every segment is retransmitted once.
      connection.onSegment(new Segment('tcp-data', route, numbers, bytes));
      connection.onSegment(new Segment('tcp-data', route, numbers, bytes));
    }
  return calls.slice(1);
}

export const int32 = (value: number): string =>
  Buffer.from(Int32Array.of(value).buffer).reverse().toString('latin1');

/** Encodes a Redis command. */
export const command = (...args: readonly string[]): string =>
  `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;

/** Encodes a PostgreSQL message. */
export const message = (type: string, body = ''): string => type + int32(body.length + 4) + body;
export const ready = message('Z', 'I');
export const login = [message('', '\0\x03\0\0user\0ann\0\0'), message('R', int32(0)) + ready];
