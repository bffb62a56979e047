// An `import` of one of Node's modules loads all that it has, also what Node itself leaves until it is asked for.
const fs = process.getBuiltinModule('node:fs');
const timers = process.getBuiltinModule('node:timers');
const vm = process.getBuiltinModule('node:vm');
const zlib = process.getBuiltinModule('node:zlib');

/** Test runners end their workers without notice: what is compiled by then is written. */
const WRITE_AFTER_MS = 2000;
/** Of V8's code: what it begins with names the version and the flags that it is for. */
const TAG_BYTES = 16;
/** So many uses add to the code of one script. */
const MOST_USES = 32;

/** What stands in a line before the code of a script. */
interface Label {
  /** Checksums. V8 itself compares only the lengths of sources, and runs damaged code. */
  readonly ofSource: number;
  readonly ofCode: number;
  /** V8 compiles a function when it is first called: each new use adds those that it called. */
  readonly uses: readonly string[];
}

interface Unwritten {
  readonly script: InstanceType<typeof vm.Script>;
  readonly file: string;
  readonly ofSource: number;
  readonly uses: readonly string[];
}

/**
 * Evaluates scripts, and keeps what V8 compiled of them in a folder, as Python does in `__pycache__`. The folder lies in the package, so
 * whoever can change it could change the scripts, too. Where it cannot be written, scripts are compiled each time.
 */
export class CompiledScripts {
  /** Jest and some pools of vitest give each test file globals of its own, which a `Script` would not see. */
  readonly #isSandboxed = vm.runInThisContext('Object') !== Object;
  /** Null: nothing is kept. */
  readonly #folder: string | null;
  readonly #use: string;
  #unwritten: Unwritten[] = [];

  /** `use`: what this process is for. */
  constructor(folder: string, use: string = commandOf(process.argv)) {
    const keeps =
      !this.#isSandboxed &&
      process.versions['bun'] === undefined &&
      (process.env['NODE_DISABLE_COMPILE_CACHE'] ?? '') === '';
    this.#folder = keeps ? `${folder}/${process.arch}-${compilerTag()}` : null;
    this.#use = use;
  }

  /** The value of the script at this path, which is ASCII. `filename`: what stacks call it, a URL. */
  evaluate(path: string, filename: string): unknown {
    const bytes = fs.readFileSync(path);
    const text = bytes.toString('latin1');
    if (this.#isSandboxed) return (0, eval)(`${text}\n//# sourceURL=${filename}`);
    if (this.#folder === null) return vm.runInThisContext(text, { filename });
    const file = `${this.#folder}${filename.slice(filename.lastIndexOf('/'))}.v8`;
    // The code tells the name that it was compiled under, also when the package has moved since.
    const ofSource = zlib.crc32(bytes, zlib.crc32(filename));
    const kept = read(file, ofSource);
    const script = new vm.Script(text, { filename, cachedData: kept?.code });
    const uses = kept === null || script.cachedDataRejected === true ? [] : kept.uses;
    if (!uses.includes(this.#use) && uses.length < MOST_USES)
      this.#unwritten.push({ script, file, ofSource, uses: [...uses, this.#use] });
    return script.runInThisContext();
  }

  /** Calls {@link write} when most of what this process needs has been compiled. */
  writeInTime(): void {
    if (this.#folder === null) return;
    const write = (): void => {
      this.write();
    };
    process.once('exit', write);
    timers.setTimeout(write, WRITE_AFTER_MS).unref();
  }

  /** Keeps what is compiled by now of the scripts that were new to this use. */
  write(): void {
    const unwritten = this.#unwritten;
    this.#unwritten = [];
    if (this.#folder === null || unwritten.length === 0) return;
    try {
      fs.mkdirSync(this.#folder, { recursive: true });
      fs.accessSync(this.#folder, fs.constants.W_OK);
      for (const one of unwritten) keep(one);
    } catch {
      // Installed for reading only, or the disk is full: the next start is as slow as this one.
    }
  }
}

/** `run` of `splitbrain run showcase`. */
function commandOf([, , word = '']: readonly string[]): string {
  return /^[a-z-]{1,20}$/.test(word) ? word : '';
}

function compilerTag(): string {
  return new vm.Script('').createCachedData().toString('hex', 0, TAG_BYTES);
}

/** Null: there is none for this source, or it is damaged. */
function read(file: string, ofSource: number): { uses: readonly string[]; code: Buffer } | null {
  try {
    const bytes = fs.readFileSync(file);
    const start = bytes.indexOf('\n') + 1;
    const label = JSON.parse(bytes.toString('latin1', 0, start)) as Label;
    const code = bytes.subarray(start);
    const fits = label.ofSource === ofSource && label.ofCode === zlib.crc32(code);
    return fits && Array.isArray(label.uses) ? { uses: label.uses, code } : null;
  } catch {
    return null;
  }
}

/** Others may read or write it at the same time: what they read of two writers has the wrong checksum. */
function keep({ script, file, ofSource, uses }: Unwritten): void {
  const code = script.createCachedData();
  const label = JSON.stringify({ ofSource, ofCode: zlib.crc32(code), uses } satisfies Label);
  // V8 copies code that does not begin at a multiple of eight.
  const line = Buffer.from(`${label.padEnd(label.length | 7)}\n`);
  fs.writeFileSync(file, Buffer.concat([line, code]));
}
