export type Callee = (...parts: never[]) => unknown;

/** What Node does on its own account in the middle of a run: it loads modules, reads source maps, quotes a failed assertion, and prints. */
const HOST_WORK =
  /^node:internal\/(?:assert|modules|source_map|console|bootstrap|process\/esm_loader|fs\/sync_write_stream)/;

/** While the text of one stack is made, V8 tells the frames of no other. */
const KEPT_BACK: readonly NodeJS.CallSite[] = [];

/** The frames outside of `callee`, the innermost first. */
export function framesAbove(callee: Callee, limit?: number): readonly NodeJS.CallSite[] {
  const { stackTraceLimit } = Error;
  const host: { prepareStackTrace?: unknown } = Error;
  const before = host.prepareStackTrace;
  let frames = KEPT_BACK;
  // The frames themselves: their text would be made by the very code that may be asking.
  const keep: typeof Error.prepareStackTrace = (_error, sites) => {
    frames = sites;
    return '';
  };
  Error.prepareStackTrace = keep;
  if (limit !== undefined) Error.stackTraceLimit = limit;
  try {
    const at: { stack?: string } = {};
    Error.captureStackTrace(at, callee);
    Reflect.get(at, 'stack');
  } finally {
    host.prepareStackTrace = before;
    Error.stackTraceLimit = stackTraceLimit;
  }
  return frames;
}

/** Somebody makes the text of a stack: test runners read source maps for that. */
const makesStack = (frames: readonly NodeJS.CallSite[]): boolean =>
  frames === KEPT_BACK ||
  frames.some((frame) => /prepareStackTrace/.test(frame.getFunctionName() ?? ''));

const isOfNode = (frame: NodeJS.CallSite): boolean =>
  frame.getFileName()?.startsWith('node:') ?? true;

/** Whether Node itself calls, for whomever. */
export function isCalledByHost(callee: Callee): boolean {
  const frames = framesAbove(callee);
  return frames[0]?.getFileName()?.startsWith('node:') === true || makesStack(frames);
}

/** Whether Node calls for a purpose of its own, and not because a program handed it the function or a class that uses it. */
export function isHostWork(callee: Callee): boolean {
  const frames = framesAbove(callee);
  const program = frames.findIndex((frame) => !isOfNode(frame));
  const between = program < 0 ? frames : frames.slice(0, program);
  return between.some((frame) => HOST_WORK.test(frame.getFileName() ?? '')) || makesStack(frames);
}

/** Whether an installed package is the nearest that is not Node: a test runner's timers are its own affair. */
export function isOfPackage(callee: Callee): boolean {
  const program = framesAbove(callee).find((frame) => !isOfNode(frame));
  return program === undefined || /[\\/]node_modules[\\/]/.test(program.getFileName() ?? '');
}

/** The name of the installed package that is the nearest that is not Node; null: the program itself is. */
export function packageAbove(callee: Callee): string | null {
  const file =
    framesAbove(callee)
      .find((frame) => !isOfNode(frame))
      ?.getFileName() ?? '';
  const name = /^.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(file)?.[1];
  return name?.replace('\\', '/') ?? null;
}

/** Node's loader, and the one that vitest puts before it. */
const LOADER = /^node:internal\/modules\/esm\/|[\\/]module-runner\.js$/;
const BETWEEN_LOADERS = /[\\/]node_modules[\\/](?:vite|vitest)[\\/]/;

/** Whether a module is on its way that `import()` asked for; who asked is no longer known then. */
export function isImport(callee: Callee): boolean {
  for (const frame of framesAbove(callee)) {
    const file = frame.getFileName() ?? '';
    if (LOADER.test(file)) return true;
    if (!isOfNode(frame) && !BETWEEN_LOADERS.test(file)) return false;
  }
  return false;
}
