// Overview: SQLite itself: the official WebAssembly build, with a VFS on the simulated disk, clock
// and randomness. `engine.ts` instantiates it, `vfs.ts` connects it to the machine, and
// `connection.ts` wraps its C API for the drivers.

import { readFileSync } from 'node:fs';

import { AmbientGuard } from '../../../../sim/index.ts';
import { getOrCreate, sqliteWasmPath } from '../../../../util/index.ts';
import type { CApi } from './c-api.ts';
import { getActiveZone } from '../../globals/local-time.ts';

/** The part of the engine that the C runtime works on. */
interface Heap {
  growTo(sizeBytes: number): boolean;
  writeInt(address: number, value: number): void;
}

const MS_PER_DAY = 86_400_000;

interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

interface Exports extends CApi {
  __wasm_call_ctors(): void;
  readonly __indirect_function_table: { grow(count: number, value: unknown): number };
}

interface Wasm {
  readonly Module: {
    new (bytes: Uint8Array): object;
    imports(module: object): { readonly module: string; readonly name: string }[];
  };
  readonly Instance: new (module: object, imports: object) => { readonly exports: object };
  readonly Memory: new (limits: { initial: number; maximum: number }) => Memory;
}

type Callback = (...args: never[]) => unknown;

const wasm = (globalThis as unknown as { readonly WebAssembly: Wasm }).WebAssembly;

const PAGE_BYTES = 65_536;
/** The limits that the binary declares for its memory. */
const MEMORY_PAGES = { initial: 128, maximum: 32_768 };
const SCRATCH_BYTES = 16;

/** Compiled once per thread, when the first database is opened. */
let sqliteModule: object | undefined;
const adapterModules = new Map<string, object>();

/** The SQLite library of one process in one run, and access to its memory. */
export class Engine {
  /** An address for the output parameters of C functions. */
  readonly scratch: number;
  /** An exception from a user's callback. It is rethrown once SQLite has returned. */
  callbackFailure: { readonly error: unknown } | null = null;
  #memory: Memory | null = new wasm.Memory(MEMORY_PAGES);
  #exports: Exports | null;
  #throwUnusable: () => never = () => {
    throw new Error('SQLite has not started');
  };
  #bytes: Buffer = Buffer.alloc(0);

  /** @param onSystemCall Called if SQLite bypasses the simulated VFS. */
  constructor(onSystemCall: () => never) {
    sqliteModule ??= new wasm.Module(
      AmbientGuard.runUnguarded(() => readFileSync(sqliteWasmPath())),
    );
    const provided = { memory: this.#memory, ...createSystemImports(this) };
    const imports: Record<string, Record<string, unknown>> = {};
    for (const { module, name } of wasm.Module.imports(sqliteModule))
      (imports[module] ??= {})[name] =
        Reflect.get(provided, name) ?? this.#stopOnThrow(onSystemCall);
    this.#exports = new wasm.Instance(sqliteModule, imports).exports as Exports;
    this.#exports.__wasm_call_ctors();
    this.scratch = this.allocate(SCRATCH_BYTES);
  }

  get c(): CApi {
    return this.#exports ?? this.#throwUnusable();
  }

  /** The whole memory. Any call into SQLite may replace this buffer. */
  get bytes(): Buffer {
    if (this.#bytes.length === 0)
      this.#bytes = Buffer.from((this.#memory ?? this.#throwUnusable()).buffer);
    return this.#bytes;
  }

  /** Releases the memory. Any later use calls `onUse`. */
  dispose(onUse: () => never): void {
    this.#throwUnusable = onUse;
    this.#exports = null;
    this.#memory = null;
    this.#bytes = Buffer.alloc(0);
  }

  /** Returns false if the memory cannot grow to that size. */
  growTo(sizeBytes: number): boolean {
    const pages = this.bytes.length / PAGE_BYTES;
    const needed = Math.ceil(sizeBytes / PAGE_BYTES);
    if (needed > MEMORY_PAGES.maximum) return false;
    this.#memory!.grow(Math.min(Math.max(needed, pages * 2), MEMORY_PAGES.maximum) - pages);
    return true;
  }

  /** Returns the address of zeroed memory, which `sqlite3_free` releases. */
  allocate(sizeBytes: number): number {
    const address = this.c.sqlite3_malloc(sizeBytes);
    if (address === 0) throw new RangeError('SQLite has reached its memory limit of 2 GB');
    this.view(address, sizeBytes).fill(0);
    return address;
  }

  /** Copies data into the memory, followed by a zero byte. */
  copyIn(data: string | Uint8Array): number {
    const address = this.allocate(Buffer.byteLength(data) + 1);
    if (typeof data === 'string') this.bytes.write(data, address, Buffer.byteLength(data));
    else this.bytes.set(data, address);
    return address;
  }

  withCopy<T>(data: string | Uint8Array, use: (address: number, sizeBytes: number) => T): T {
    const address = this.copyIn(data);
    try {
      return use(address, Buffer.byteLength(data));
    } finally {
      this.c.sqlite3_free(address);
    }
  }

  /** Allocates a struct whose fields are 32-bit integers or pointers. */
  createStruct(fields: readonly number[]): number {
    return this.copyIn(new Uint8Array(Int32Array.from(fields).buffer));
  }

  view(address: number, sizeBytes: number): Buffer {
    return this.bytes.subarray(address, address + sizeBytes);
  }

  /** Returns a copy that owns its whole `ArrayBuffer`. */
  copyOut(address: number, sizeBytes: number): Buffer {
    return Buffer.from(new Uint8Array(this.view(address, sizeBytes)).buffer);
  }

  readText(address: number, sizeBytes: number = this.bytes.indexOf(0, address) - address): string {
    return this.bytes.toString('utf8', address, address + sizeBytes);
  }

  readOptionalText(address: number): string | null {
    return address === 0 ? null : this.readText(address);
  }

  readInt(address: number): number {
    return this.bytes.readInt32LE(address);
  }

  writeInt(address: number, value: number): void {
    this.bytes.writeInt32LE(value, address);
  }

  /**
   * Returns a C function pointer to `callback`.
   * @param signature The result type, then the parameter types: `v` is void, `i` is a 32-bit
   * integer or pointer, and `j` is a 64-bit integer. A result of undefined becomes 0.
   */
  addFunction(signature: string, callback: Callback): number {
    const adapter = getOrCreate(adapterModules, signature, () => compileAdapter(signature));
    const { exports } = new wasm.Instance(adapter, { e: { f: this.#stopOnThrow(callback) } });
    return (this.c as Exports).__indirect_function_table.grow(1, Reflect.get(exports, 'f'));
  }

  /** Runs user code on behalf of SQLite. Returns `failed` if it throws, or has thrown already. */
  runCallback<T>(callback: () => T, failed: T): T {
    if (this.callbackFailure !== null) return failed;
    try {
      return callback();
    } catch (error) {
      this.callbackFailure = { error };
      return failed;
    }
  }

  /**
   * An exception that passes through SQLite, such as the end of the process, leaves its state
   * inconsistent. So every later call throws the same exception.
   */
  #stopOnThrow(callback: Callback): Callback {
    return (...args) => {
      try {
        return callback(...args);
      } catch (error) {
        this.#exports = null;
        this.#throwUnusable = () => {
          throw error;
        };
        throw error;
      }
    };
  }
}

/**
 * A function table accepts only WebAssembly functions. This module makes one from a JavaScript
 * function, by importing it as `e.f` and exporting it as `f`.
 */
function compileAdapter(signature: string): object {
  const [INT32, INT64, FUNCTION_TYPE, E, F] = [0x7f, 0x7e, 0x60, 0x65, 0x66];
  const parameters = Array.from(signature.slice(1), (type) => (type === 'j' ? INT64 : INT32));
  const results = signature.startsWith('v') ? [] : [INT32];
  const withLength = (bytes: readonly number[]): number[] => [bytes.length, ...bytes];
  const types = [1, FUNCTION_TYPE, ...withLength(parameters), ...withLength(results)];
  return new wasm.Module(
    Uint8Array.from([
      ...Buffer.from('\0asm\x01\0\0\0'),
      ...[1, ...withLength(types)],
      ...[2, ...withLength([1, 1, E, 1, F, 0, 0])],
      ...[7, ...withLength([1, 1, F, 0, 0])],
    ]),
  );
}

/**
 * The functions that SQLite's C runtime needs besides the VFS. The environment is empty, and local
 * time is that of the calling process.
 */
function createSystemImports(heap: Heap): object {
  return {
    emscripten_get_heap_max: () => 2 ** 31,
    emscripten_resize_heap: (sizeBytes: number) => Number(heap.growTo(sizeBytes >>> 0)),
    environ_sizes_get: (count: number, size: number) => {
      heap.writeInt(count, 0);
      heap.writeInt(size, 0);
    },
    environ_get: () => 0,
    _tzset_js: () => 0,
    _localtime_js: (timeS: bigint, struct: number) => {
      for (const [index, field] of splitTime(
        getActiveZone().toLocalMs(Number(timeS) * 1_000),
      ).entries())
        heap.writeInt(struct + 4 * index, field);
    },
  };
}

/** Returns the fields of a `struct tm`. */
function splitTime(timeMs: number): number[] {
  const date = new Date(timeMs);
  const year = date.getUTCFullYear();
  const dayOfYear = Math.floor((timeMs - Date.UTC(year, 0, 1)) / MS_PER_DAY);
  const time = [date.getUTCSeconds(), date.getUTCMinutes(), date.getUTCHours()];
  const day = [date.getUTCDate(), date.getUTCMonth(), year - 1900, date.getUTCDay(), dayOfYear];
  // SQLite reads neither of these.
  const [isSummerTime, offsetS] = [0, 0];
  return [...time, ...day, isSummerTime, offsetS];
}
