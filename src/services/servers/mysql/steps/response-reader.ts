import { COMMANDS, getPacketType, readLengthEncoded } from '../packets.ts';

const OK = 0x00;
const END = 0xfe;
const ERROR = 0xff;
/** A longer packet that starts with `END` is a row. */
const MAX_EOF_BYTES = 12;
/** Server status flags. */
const MORE_RESULTS = 0x08;
const CURSOR = 0x40;
const IN_TRANSACTION = 0x01;
const AUTOCOMMIT = 0x02;

/** The number of EOF packets in the result of each command that returns rows. */
const ENDS: Readonly<Record<number, number>> = {
  [COMMANDS.query]: 2,
  [COMMANDS.execute]: 2,
  [COMMANDS.fieldList]: 1,
  [COMMANDS.fetch]: 1,
};

export const isError = (one: Buffer): boolean => getPacketType(one) === ERROR;
export const isEnd = (one: Buffer): boolean =>
  getPacketType(one) === END && one.length <= MAX_EOF_BYTES;

/** Detects the last packet of the response to a command. */
export class ResponseReader {
  readonly #command: number;
  /** EOF packets remaining in the current result set, or null between result sets. */
  #endsLeft: number | null = null;
  /** Whether a transaction is open, or null if the response has not reported it. */
  isInTransaction: boolean | null = null;

  constructor(command: number) {
    this.#command = command;
  }

  isLast(one: Buffer): boolean {
    if (isError(one)) return true;
    if (this.#endsLeft === null) return this.#readFirstPacket(one);
    if (!isEnd(one)) return false;
    this.#endsLeft -= 1;
    const status = one.readUInt16LE(7);
    this.isInTransaction = (status & (IN_TRANSACTION | AUTOCOMMIT)) !== AUTOCOMMIT;
    const isPrepared = this.#command === COMMANDS.prepare;
    if (this.#endsLeft > 0) return !isPrepared && (status & CURSOR) !== 0;
    return isPrepared || this.#finishResult(status);
  }

  /** Handles the first packet of a result, and returns true if it completes the response. */
  #readFirstPacket(one: Buffer): boolean {
    if (this.#command === COMMANDS.prepare) {
      this.#endsLeft = [9, 11].filter((at) => one.readUInt16LE(at) > 0).length;
      return this.#endsLeft === 0;
    }
    const ends = ENDS[this.#command];
    if (ends === undefined) return true;
    if (getPacketType(one) === OK && ends === 2)
      return this.#finishResult(
        one.readUInt16LE(readLengthEncoded(one, readLengthEncoded(one, 5).end).end),
      );
    this.#endsLeft = ends;
    // This packet is already the first row, or even the EOF.
    return ends === 1 && this.isLast(one);
  }

  #finishResult(status: number): boolean {
    this.#endsLeft = null;
    this.isInTransaction = (status & (IN_TRANSACTION | AUTOCOMMIT)) !== AUTOCOMMIT;
    return (status & MORE_RESULTS) === 0;
  }
}
