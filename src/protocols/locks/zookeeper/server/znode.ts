import { byteLength } from '../../../../util/utf8.ts';
import { nameOf } from '../paths.ts';
import type { Stat } from './txn.ts';

/** What a snapshot keeps of a node and an undone transaction restores; never changed in place. */
export interface Fields {
  readonly data: string | null;
  readonly czxid: number;
  readonly mzxid: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  /** Names sequential children: counts the creates below this node, sequential or not; signed 32 bit. */
  readonly creates: number;
  readonly ephemeralOwner: number;
  readonly pzxid: number;
}

/** When and under which number a transaction is applied. */
export interface Stamp {
  readonly zxid: number;
  /** The leader's wall clock, ms. */
  readonly timeMs: number;
}

/** The fields of a new node; `creates`: where its counter begins. */
export function newFields(
  { zxid, timeMs }: Stamp,
  data: string | null,
  ephemeralOwner: number,
  creates: number,
): Fields {
  return {
    data,
    czxid: zxid,
    mzxid: zxid,
    ctime: timeMs,
    mtime: timeMs,
    version: 0,
    cversion: 0,
    creates,
    ephemeralOwner,
    pzxid: zxid,
  };
}

/** One node of the tree. Its children are kept beside its fields: a snapshot makes them anew. */
export class Znode {
  readonly path: string;
  /** The parent's path, and the rest. */
  readonly folder: string;
  readonly name: string;
  /** By name; null: it never had one. */
  children: Map<string, Znode> | null = null;
  fields: Fields;
  readonly #pathHash: number;

  constructor(path: string, folder: string, fields: Fields) {
    this.path = path;
    this.folder = folder;
    this.name = nameOf(path);
    this.fields = fields;
    let hash = 0x811c9dc5 | 0;
    for (let at = 0; at < path.length; at += 1) hash = mix(hash, path.charCodeAt(at));
    this.#pathHash = hash;
  }

  get childCount(): number {
    return this.children?.size ?? 0;
  }

  get data(): string | null {
    return this.fields.data;
  }

  get czxid(): number {
    return this.fields.czxid;
  }

  get version(): number {
    return this.fields.version;
  }

  get creates(): number {
    return this.fields.creates;
  }

  get ephemeralOwner(): number {
    return this.fields.ephemeralOwner;
  }

  stat(): Stat {
    const { fields } = this;
    return {
      czxid: fields.czxid,
      mzxid: fields.mzxid,
      ctime: fields.ctime,
      mtime: fields.mtime,
      version: fields.version,
      cversion: fields.cversion,
      aversion: 0,
      ephemeralOwner: fields.ephemeralOwner,
      dataLength: fields.data === null ? 0 : byteLength(fields.data),
      numChildren: this.childCount,
      pzxid: fields.pzxid,
    };
  }

  /** Its fields after a change of its data. */
  withData(data: string | null, { zxid, timeMs }: Stamp): Fields {
    return { ...this.fields, data, version: (this.version + 1) | 0, mzxid: zxid, mtime: timeMs };
  }

  /**
   * Its fields after a child came or went. Field by field: every lock that is taken comes here on every server, and a spread of
   * large numbers is slow.
   */
  withChild(change: 'created' | 'deleted', pzxid: number): Fields {
    const { data, czxid, mzxid, ctime, mtime, version, cversion, creates, ephemeralOwner } =
      this.fields;
    return {
      data,
      czxid,
      mzxid,
      ctime,
      mtime,
      version,
      cversion: (cversion + 1) | 0,
      creates: change === 'created' ? (creates + 1) | 0 : creates,
      ephemeralOwner,
      pzxid,
    };
  }

  /** 32 bit; covers what clients can see of the node. */
  get hash(): number {
    const { czxid, mzxid, pzxid, version, creates, ephemeralOwner } = this.fields;
    const hash = mix(mix(mix(this.#pathHash, czxid), mzxid), pzxid);
    return mix(mix(mix(hash, version), creates), ephemeralOwner);
  }
}

/** A step of FNV-1a, with the lower 32 bits of the number. */
function mix(hash: number, number: number): number {
  return Math.imul(hash ^ number, 0x01000193);
}
