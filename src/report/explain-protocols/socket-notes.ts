// Turns the TCP traffic of an adapter into its commands and messages.

import type { RunResult } from '../../scenario/index.ts';
import { Kind, Segment, type Call, type Point } from '../../sim/index.ts';
import { fact, isMapping, type Fact } from '../../util/index.ts';
import { formatSeconds } from '../text/format.ts';
import type { Note } from './causal-past.ts';
import { formatValue, shorten } from './format-data.ts';
import { describeRequest } from '../text/request-text.ts';

const MAX_REQUEST_LENGTH = 110;
const MAX_RESPONSE_LENGTH = 60;

/** @param lateUs A message is late if it takes longer than this. */
export function listSocketNotes(result: RunResult, lateUs: number): Note[] {
  const { calls = [] } = result.world.simulation.callLog ?? {};
  const undecoded = new Set(
    calls.filter(({ protocol }) => protocol === 'unknown').map(({ connection }) => connection),
  );
  return [
    ...calls
      .filter(({ routine, protocol }) => routine === null && protocol !== 'unknown')
      .flatMap((call) => listCallNotes(call, result, lateUs)),
    ...listStreamNotes(undecoded, result, lateUs),
  ];
}

/** A call is one step of its receiver. Its sender has a step only if something was late or lost. */
function listCallNotes(
  call: Call,
  { trace, world: { simulation } }: RunResult,
  lateUs: number,
): Note[] {
  const { from, to, sent, read, answered, received, response, site } = call;
  const request = shorten(call.brief ?? describeRequest(call), MAX_REQUEST_LENGTH);
  const [sender, receiver] = [simulation.nameOf(from), simulation.nameOf(to)];
  const formatTime = ({ atUs }: Point): string => formatSeconds(simulation.toElapsedUs(atUs));
  const createNote = ({ event }: Point, node: number, role: Note['role'], text: Fact): Note => ({
    row: trace.firstRowOf(event),
    node,
    role,
    text,
    shape: call.pattern,
    data: call.data.map(({ key }) => key),
  });
  const createInput = (start: Point, end: Point, node: number, text: Fact): Note => {
    const isIrregular = end.atUs - start.atUs > lateUs;
    const words = isIrregular ? fact`${text} late (sent at ${formatTime(start)})` : text;
    return { ...createNote(end, node, 'input', words), isIrregular };
  };
  if (read === null) {
    const sends = fact`sends ${request} to ${receiver}`;
    return [
      createNote(
        sent,
        from,
        'output',
        call.ended === null ? sends : fact`${sends}, which does not receive it`,
      ),
    ];
  }
  const arrival = fact`receives ${request} from ${site === null ? sender : `${sender} (${site})`}`;
  const notes: Note[] = [
    { ...createInput(sent, read, to, arrival), peer: from, isWrite: call.effect === 'write' },
  ];
  if (answered === null) return notes;

  const reply = shorten(response!.text, MAX_RESPONSE_LENGTH);
  const isPrompt = answered.atUs - read.atUs <= lateUs;
  const replies = isPrompt
    ? fact`replies ${reply}`
    : fact`replies ${reply} to ${request} from ${sender}`;
  const isLost = received === null && call.ended !== null;
  notes.push(
    createNote(
      isPrompt ? read : answered,
      to,
      'output',
      isLost ? fact`${replies}, which ${sender} does not receive` : replies,
    ),
  );
  if (received !== null && received.atUs - answered.atUs > lateUs)
    notes.push(
      createInput(
        answered,
        received,
        from,
        fact`receives the reply ${reply} to ${request} from ${receiver}`,
      ),
    );
  return notes;
}

/** In a protocol of the library's own, each write is a message. Retransmissions are left out. */
function listStreamNotes(
  connections: ReadonlySet<number>,
  { trace, world: { simulation } }: RunResult,
  lateUs: number,
): Note[] {
  const notes: Note[] = [];
  const firstSentUs = new Map<string, number>();
  const delivered = new Set<string>();
  for (let row = 0; connections.size > 0 && row < trace.rows; row += 1) {
    const { kind, node, peer, payload, timeUs } = trace.row(row);
    if (
      !(payload instanceof Segment) ||
      payload.length === 0 ||
      !connections.has(payload.connection)
    )
      continue;
    const key = `${payload.connection} ${payload.fromClient} ${payload.sequence}`;
    const data = decodeBytes(payload.bytes);
    const message = formatValue(data, { maxLength: MAX_REQUEST_LENGTH });
    const common = { row, node, data, shape: isMapping(data) ? Object.keys(data).join() : '' };
    if (kind === Kind.SEND && !firstSentUs.has(key)) {
      firstSentUs.set(key, timeUs);
      notes.push({
        ...common,
        role: 'output',
        text: fact`sends ${message} to ${simulation.nameOf(peer)}`,
      });
    } else if (kind === Kind.DELIVER && !delivered.has(key)) {
      delivered.add(key);
      const sentUs = firstSentUs.get(key) ?? timeUs;
      const isIrregular = timeUs - sentUs > lateUs;
      const text = fact`receives ${message} from ${simulation.nameOf(peer)}`;
      notes.push({
        ...common,
        role: 'input',
        isIrregular,
        text: isIrregular ? fact`${text} late (sent at ${formatSeconds(sentUs)})` : text,
      });
    }
  }
  return notes;
}

function decodeBytes(bytes: Uint8Array): unknown {
  const text = new TextDecoder().decode(bytes).trim();
  try {
    // A length or another header often precedes the JSON.
    return JSON.parse(text.slice(Math.max(0, text.search(/[[{]/))));
  } catch {
    return /[^\P{Cc}\s]|\uFFFD/u.test(text) ? `${bytes.length} bytes` : text;
  }
}
