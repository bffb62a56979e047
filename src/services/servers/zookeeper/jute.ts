import type { Stat } from '../../../protocols/locks/zookeeper/index.ts';
import { BytesReader, BytesWriter } from '../../wire/index.ts';

/** Reads ZooKeeper's Jute records. Znode data is returned as a latin1 string. */
export class JuteReader extends BytesReader {
  bool(): boolean {
    return this.uint8() !== 0;
  }

  data(): string | null {
    const length = this.int32();
    return length < 0 ? null : this.piece(length).toString('latin1');
  }

  text(): string {
    return this.piece(Math.max(0, this.int32())).toString('utf8');
  }

  vector<T>(read: () => T): T[] {
    const items: T[] = [];
    for (let left = this.int32(); left > 0; left -= 1) items.push(read());
    return items;
  }
}

export class JuteWriter extends BytesWriter {
  readonly #epochMs: number;

  /** @param epochMs The date from which the times of znodes count. */
  constructor(epochMs: number) {
    super();
    this.#epochMs = epochMs;
  }

  bool(value: boolean): this {
    return this.uint8(value ? 1 : 0);
  }

  data(data: string | null): this {
    if (data === null) return this.int32(-1);
    return this.int32(data.length).piece(Buffer.from(data, 'latin1'));
  }

  text(text: string): this {
    const bytes = Buffer.from(text, 'utf8');
    return this.int32(bytes.length).piece(bytes);
  }

  /**
   * `dataLength` is passed in because the store would count the UTF-8 bytes of the latin1 string.
   */
  stat(stat: Stat, dataLength: number): this {
    this.int64(stat.czxid).int64(stat.mzxid);
    this.int64(this.#epochMs + stat.ctime).int64(this.#epochMs + stat.mtime);
    this.int32(stat.version).int32(stat.cversion).int32(stat.aversion);
    this.int64(stat.ephemeralOwner).int32(dataLength).int32(stat.numChildren);
    return this.int64(stat.pzxid);
  }

  /** Returns the written bytes with a length prefix. */
  frame(): Buffer {
    const body = this.take();
    return new BytesWriter().int32(body.length).piece(body).take();
  }
}
