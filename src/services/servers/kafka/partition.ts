import { TORN_RECORD, type Disk } from '../../../sim/engine/env.ts';
import { MalformedMessage } from '../../wire/bytes.ts';
import { ERROR, KafkaReader, type ErrorCode } from './records.ts';

/**
 * A record batch as the producer sent it. The broker does not decode or decompress its contents.
 */
interface Batch {
  readonly firstOffset: number;
  readonly nextOffset: number;
  readonly maxTimestamp: number;
  /** The producer ID, or -1 for a producer that is not idempotent. */
  readonly producer: number;
  readonly firstSequence: number;
  readonly nextSequence: number;
  /** The batch without the header fields that the broker writes. */
  readonly bytes: string;
}

const FORMAT = 2;
/** Size of the base offset, length and leader epoch, which the broker writes. */
const HEAD_BYTES = 16;
/** Number of a producer's latest batches that are checked for duplicates (ProducerStateEntry). */
const DEDUPLICATION_WINDOW = 5;

export interface Appended {
  readonly error: ErrorCode;
  readonly firstOffset: number;
}

/** The log of one partition. */
export class Partition {
  readonly #disk: Disk;
  readonly #file: string;
  readonly #batches: Batch[] = [];

  constructor(disk: Disk, file: string) {
    this.#disk = disk;
    this.#file = file;
    const records = disk.read(file);
    const torn = records.indexOf(TORN_RECORD);
    if (torn !== -1) disk.truncate(file, torn);
    this.#batches.push(...((torn === -1 ? records : records.slice(0, torn)) as readonly Batch[]));
  }

  get nextOffset(): number {
    return this.#batches.at(-1)?.nextOffset ?? 0;
  }

  /** Appends all batches or none. */
  append(bytes: string): Appended {
    const firstOffset = this.nextOffset;
    const batches: Batch[] = [];
    for (let at = 0; at < bytes.length;) {
      const batch = parseBatch(bytes.slice(at), batches.at(-1)?.nextOffset ?? firstOffset);
      if (batch === null) return { error: ERROR.unsupportedForMessageFormat, firstOffset: -1 };
      batches.push(batch);
      at += HEAD_BYTES + batch.bytes.length;
    }
    for (const batch of batches) {
      const known = this.#checkSequence(batch);
      if (typeof known !== 'boolean') return known;
    }
    for (const batch of batches) {
      this.#batches.push(batch);
      this.#disk.append(this.#file, batch);
    }
    return { error: ERROR.none, firstOffset };
  }

  /**
   * Deduplicates the retries of an idempotent producer. Returns false if the batch is new and in
   * sequence.
   */
  #checkSequence({ producer, firstSequence }: Batch): Appended | false {
    if (producer === -1) return false;
    const earlier = this.#batches.filter((batch) => batch.producer === producer);
    const again = earlier
      .slice(-DEDUPLICATION_WINDOW)
      .find((one) => one.firstSequence === firstSequence);
    if (again !== undefined) return { error: ERROR.none, firstOffset: again.firstOffset };
    const last = earlier.at(-1);
    if (last === undefined || last.nextSequence === firstSequence) return false;
    return { error: ERROR.outOfOrderSequence, firstOffset: -1 };
  }

  /**
   * Reads whole batches, starting with the one that contains `offset`. The first is returned even
   * if it exceeds `maxBytes`.
   */
  read(offset: number, maxBytes: number): Buffer {
    const pieces: Buffer[] = [];
    let length = 0;
    for (let at = this.#indexOf(offset); at < this.#batches.length; at += 1) {
      const { firstOffset, bytes } = this.#batches[at]!;
      length += HEAD_BYTES + bytes.length;
      if (length > maxBytes && pieces.length > 0) break;
      const head = Buffer.alloc(HEAD_BYTES);
      head.writeBigInt64BE(BigInt(firstOffset), 0);
      head.writeInt32BE(bytes.length + 4, 8);
      pieces.push(head, Buffer.from(bytes, 'latin1'));
    }
    return Buffer.concat(pieces);
  }

  /** Returns the start of the first batch with a record at or after `timestamp`, or null. */
  at(timestamp: number): { readonly offset: number; readonly timestamp: number } | null {
    const batch = this.#batches.find(({ maxTimestamp }) => maxTimestamp >= timestamp);
    return batch === undefined
      ? null
      : { offset: batch.firstOffset, timestamp: batch.maxTimestamp };
  }

  delete(): void {
    this.#disk.remove(this.#file);
  }

  #indexOf(offset: number): number {
    let [low, high] = [0, this.#batches.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#batches[middle]!.nextOffset <= offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Parses the first batch. Returns null if it uses an older message format. */
function parseBatch(bytes: string, firstOffset: number): Batch | null {
  const reader = new KafkaReader(Buffer.from(bytes.slice(0, 61), 'latin1'));
  reader.int64();
  const length = reader.int32();
  reader.int32();
  if (reader.int8() !== FORMAT) return null;
  reader.int32();
  reader.int16();
  const lastDelta = reader.int32();
  reader.int64();
  const maxTimestamp = reader.int64();
  const producer = reader.int64();
  reader.int16();
  const firstSequence = reader.int32();
  const end = HEAD_BYTES - 4 + length;
  if (length < 49 || end > bytes.length) throw new MalformedMessage('a batch ends too early');
  return {
    firstOffset,
    nextOffset: firstOffset + lastDelta + 1,
    maxTimestamp,
    producer,
    firstSequence,
    nextSequence: firstSequence + lastDelta + 1,
    bytes: bytes.slice(HEAD_BYTES, end),
  };
}
