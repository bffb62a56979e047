/**
 * The members for which Node.js and a service answer a meaningless call differently: with another
 * error, or with none. Calls that a program would make agree.
 */
export const OTHER_ERRORS: Readonly<Record<string, RegExp>> = {
  'a function cannot be sent to the thread that computes': /^globalThis:SubtleCrypto:/,
  'two arguments are invalid, and the other one is reported':
    /^(?:globalThis:WebAssembly:instantiate|vm:(?:Script)?:#?runIn\w*Context$)/,
  'the options are an array, a function or a bigint':
    /^(?:tls::(?:TLSSocket|Server|create\w+)|globalThis:Storage:#key|worker_threads:MessagePort:#postMessage)$/,
  'the parameters are the statement itself, or the options are undefined':
    /^sqlite:(?:Statement:#(?:iterate|all|get|run)|Database:#createSession)$/,
  'the function has no effect, and ignores its arguments':
    /^(?:v8::(?:getCppHeapStatistics|setHeap\w+Limit)|os::getPriority)$/,
  'only `inspect` calls it': /^stream\/web:.*inspect\.custom$/,
  'each module has it as its own property': /^module::#parent$/,
  '`domain` does not route errors': /^domain:Domain:#(?:members|_errorHandler)$/,
};

/** The members whose results, when printed, depend on the host. */
export const HOST_DEPENDENT: readonly string[] = [
  // The language of the host decides between `en` and `en-US`.
  'globalThis:Intl.PluralRules:#resolvedOptions',
  // `inspect` shows the host's async ids, which a resource keeps in private properties.
  'async_hooks::executionAsyncResource',
  'async_hooks::AsyncResource',
  'async_hooks:AsyncResource:#emitDestroy',
  'events:EventEmitterAsyncResource:#asyncResource',
];
