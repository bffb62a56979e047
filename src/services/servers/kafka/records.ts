// The KafkaJS codec is not used because it is not a public API, and because the tests use KafkaJS
// as an independent client.
import { BytesReader, BytesWriter } from '../../wire/bytes.ts';

/** Reads Kafka's non-compact field encodings. Byte arrays are returned as latin1 strings. */
export class KafkaReader extends BytesReader {
  bool(): boolean {
    return this.uint8() !== 0;
  }

  text(): string {
    return this.nullableText() ?? '';
  }

  nullableText(): string | null {
    const length = this.int16();
    return length < 0 ? null : this.piece(length).toString('utf8');
  }

  data(): string {
    return this.piece(Math.max(0, this.int32())).toString('latin1');
  }

  list<T>(read: () => T): T[] {
    return this.nullableList(read) ?? [];
  }

  /** In many requests a null list means "all". */
  nullableList<T>(read: () => T): T[] | null {
    let left = this.int32();
    if (left < 0) return null;
    const items: T[] = [];
    for (; left > 0; left -= 1) items.push(read());
    return items;
  }
}

export class KafkaWriter extends BytesWriter {
  bool(value: boolean): this {
    return this.uint8(value ? 1 : 0);
  }

  text(text: string | null): this {
    if (text === null) return this.int16(-1);
    const bytes = Buffer.from(text, 'utf8');
    return this.int16(bytes.length).piece(bytes);
  }

  data(data: string): this {
    return this.int32(data.length).piece(Buffer.from(data, 'latin1'));
  }

  list<T>(items: readonly T[], write: (item: T) => void): this {
    this.int32(items.length);
    for (const item of items) write(item);
    return this;
  }
}

/** Kafka error codes (org.apache.kafka.common.protocol.Errors). */
export const ERROR = {
  none: 0,
  offsetOutOfRange: 1,
  corruptMessage: 2,
  unknownTopicOrPartition: 3,
  leaderNotAvailable: 5,
  invalidTopic: 17,
  illegalGeneration: 22,
  inconsistentGroupProtocol: 23,
  unknownMember: 25,
  invalidSessionTimeout: 26,
  rebalanceInProgress: 27,
  topicAlreadyExists: 36,
  invalidPartitions: 37,
  invalidReplicationFactor: 38,
  invalidConfig: 40,
  unsupportedForMessageFormat: 43,
  outOfOrderSequence: 45,
  transactionalIdRefused: 53,
} as const;

export type ErrorCode = (typeof ERROR)[keyof typeof ERROR];
