import type { MemberLists } from './member-lists.ts';

/** The globals, and the classes and namespaces that processes take from the host. */
export const GLOBAL_MEMBERS: MemberLists = {
  '': {
    simulated: `Date globalThis Math Atomics Reflect FinalizationRegistry WeakRef console process
      global clearImmediate setImmediate AbortSignal CompressionStream DecompressionStream
      clearInterval clearTimeout setInterval setTimeout queueMicrotask structuredClone
      BroadcastChannel MessageChannel MessagePort File Performance PerformanceEntry
      PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
      PerformanceResourceTiming performance fetch FormData Headers Request Response CloseEvent
      ErrorEvent WebSocket crypto Temporal WebAssembly Navigator navigator Storage localStorage
      sessionStorage`,
    pure: `Object Function Array Number parseFloat parseInt Infinity NaN undefined Boolean
      String Symbol Promise RegExp Error AggregateError EvalError RangeError ReferenceError
      SyntaxError TypeError URIError JSON Intl ArrayBuffer Uint8Array Int8Array Uint16Array
      Int16Array Uint32Array Int32Array BigUint64Array BigInt64Array Uint8ClampedArray
      Float32Array Float64Array Float16Array DataView Map BigInt Set Iterator WeakMap WeakSet
      Proxy decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape eval
      isFinite isNaN Buffer URL URLSearchParams DOMException QuotaExceededError AbortController
      Event EventTarget CustomEvent TextEncoder TextDecoder TransformStream
      TransformStreamDefaultController WritableStream WritableStreamDefaultController
      WritableStreamDefaultWriter ReadableStream ReadableStreamDefaultReader
      ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableByteStreamController
      ReadableStreamDefaultController ByteLengthQueuingStrategy CountQueuingStrategy
      TextEncoderStream TextDecoderStream atob btoa Blob URLPattern MessageEvent Crypto
      CryptoKey SubtleCrypto SuppressedError DisposableStack AsyncDisposableStack
      SharedArrayBuffer @toStringTag`,
    conditional: 'EventSource',
  },
  Object: {
    simulated: `preventExtensions seal defineProperties defineProperty freeze #__defineGetter__
      #__defineSetter__`,
    pure: `assign getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames
      getOwnPropertySymbols hasOwn is create getPrototypeOf setPrototypeOf isExtensible
      isFrozen isSealed keys entries fromEntries values groupBy #hasOwnProperty
      #__lookupGetter__ #__lookupSetter__ #isPrototypeOf #propertyIsEnumerable #toString
      #valueOf #__proto__ #toLocaleString`,
  },
  Function: { pure: `#length #name #apply #bind #call #toString #arguments #caller #@hasInstance` },
  Array: {
    pure: `isArray from fromAsync of @species #length #at #concat #copyWithin #fill #find
      #findIndex #findLast #findLastIndex #lastIndexOf #pop #push #reverse #shift #unshift
      #slice #sort #splice #includes #indexOf #join #keys #entries #values #forEach #filter
      #flat #flatMap #map #every #some #reduce #reduceRight #toReversed #toSorted #toSpliced
      #with #toLocaleString #toString #@iterator #@unscopables`,
  },
  Number: {
    pure: `isFinite isInteger isNaN isSafeInteger parseFloat parseInt NaN #toExponential
      #toFixed #toPrecision #toString #valueOf #toLocaleString`,
  },
  Boolean: { pure: '#toString #valueOf' },
  String: {
    pure: `fromCharCode fromCodePoint raw #length #anchor #at #big #blink #bold #charAt
      #charCodeAt #codePointAt #concat #endsWith #fontcolor #fontsize #fixed #includes #indexOf
      #isWellFormed #italics #lastIndexOf #link #localeCompare #match #matchAll #normalize
      #padEnd #padStart #repeat #replace #replaceAll #search #slice #small #split #strike #sub
      #substr #substring #sup #startsWith #toString #toWellFormed #trim #trimStart #trimLeft
      #trimEnd #trimRight #toLocaleLowerCase #toLocaleUpperCase #toLowerCase #toUpperCase
      #valueOf #@iterator`,
  },
  Symbol: {
    pure: `for keyFor asyncIterator hasInstance isConcatSpreadable iterator match matchAll
      replace search species split toPrimitive toStringTag unscopables dispose asyncDispose
      #toString #valueOf #description #@toStringTag #@toPrimitive`,
  },
  Date: {
    simulated: `now parse #toString #toDateString #toTimeString #getDate #setDate #getDay
      #getFullYear #setFullYear #getHours #setHours #getMilliseconds #setMilliseconds
      #getMinutes #setMinutes #getMonth #setMonth #getSeconds #setSeconds #getTimezoneOffset
      #getYear #setYear #toLocaleString #toLocaleDateString #toLocaleTimeString`,
    pure: `UTC #toISOString #toUTCString #toGMTString #getTime #setTime #getUTCDate
      #setUTCDate #getUTCDay #getUTCFullYear #setUTCFullYear #getUTCHours #setUTCHours
      #getUTCMilliseconds #setUTCMilliseconds #getUTCMinutes #setUTCMinutes #getUTCMonth
      #setUTCMonth #getUTCSeconds #setUTCSeconds #valueOf #toJSON #toTemporalInstant
      #@toPrimitive`,
  },
  Promise: {
    pure: `all allSettled any race resolve reject withResolvers try @species #then #catch
      #finally #@toStringTag`,
  },
  RegExp: {
    pure: `input $_ lastMatch $& lastParen $+ leftContext $\` rightContext $' $1 $2 $3 $4 $5
      $6 $7 $8 $9 escape @species #exec #dotAll #flags #global #hasIndices #ignoreCase
      #multiline #source #sticky #unicode #unicodeSets #compile #toString #test #@match
      #@matchAll #@replace #@search #@split`,
  },
  Error: {
    pure: `captureStackTrace prepareStackTrace isError stackTraceLimit #name #message
      #toString`,
  },
  AggregateError: { pure: '#name #message' },
  EvalError: { pure: '#name #message' },
  RangeError: { pure: '#name #message' },
  ReferenceError: { pure: '#name #message' },
  SyntaxError: { pure: '#name #message' },
  TypeError: { pure: '#name #message' },
  URIError: { pure: '#name #message' },
  JSON: { pure: 'parse stringify rawJSON isRawJSON @toStringTag' },
  Math: {
    simulated: 'random',
    pure: `abs acos acosh asin asinh atan atanh atan2 ceil cbrt expm1 clz32 cos cosh exp
      floor f16round fround hypot imul log log1p log2 log10 max min pow round sign sin sinh
      sqrt tan tanh trunc @toStringTag`,
  },
  Intl: {
    simulated: 'DateTimeFormat',
    pure: `getCanonicalLocales supportedValuesOf NumberFormat Collator PluralRules
      RelativeTimeFormat ListFormat Locale DisplayNames Segmenter DurationFormat @toStringTag`,
  },
  'Intl.DateTimeFormat': {
    simulated: '#formatToParts #format',
    pure: `supportedLocalesOf #resolvedOptions #formatRange #formatRangeToParts
      #@toStringTag`,
  },
  'Intl.NumberFormat': {
    pure: `supportedLocalesOf #resolvedOptions #formatToParts #format #formatRange
      #formatRangeToParts #@toStringTag`,
  },
  'Intl.Collator': { pure: 'supportedLocalesOf #resolvedOptions #compare #@toStringTag' },
  'Intl.PluralRules': {
    pure: `supportedLocalesOf #resolvedOptions #select #selectRange #@toStringTag`,
  },
  'Intl.RelativeTimeFormat': {
    pure: `supportedLocalesOf #resolvedOptions #format #formatToParts #@toStringTag`,
  },
  'Intl.ListFormat': {
    pure: `supportedLocalesOf #resolvedOptions #format #formatToParts #@toStringTag`,
  },
  'Intl.Locale': {
    pure: `#toString #maximize #minimize #language #script #region #baseName #calendar
      #caseFirst #collation #firstDayOfWeek #hourCycle #numeric #numberingSystem #getCalendars
      #getCollations #getHourCycles #getNumberingSystems #getTimeZones #getTextInfo
      #getWeekInfo #@toStringTag`,
  },
  'Intl.DisplayNames': { pure: 'supportedLocalesOf #resolvedOptions #of #@toStringTag' },
  'Intl.Segmenter': { pure: 'supportedLocalesOf #resolvedOptions #segment #@toStringTag' },
  'Intl.DurationFormat': {
    pure: `supportedLocalesOf #resolvedOptions #format #formatToParts #@toStringTag`,
  },
  ArrayBuffer: {
    pure: `isView @species #byteLength #slice #maxByteLength #resizable #resize #transfer
      #transferToFixedLength #detached #@toStringTag`,
  },
  Atomics: {
    simulated: 'load wait waitAsync notify',
    pure: `store add sub and or xor exchange compareExchange isLockFree pause @toStringTag`,
  },
  Uint8Array: { pure: 'fromBase64 fromHex #toBase64 #setFromBase64 #toHex #setFromHex' },
  Int8Array: {},
  Uint16Array: {},
  Int16Array: {},
  Uint32Array: {},
  Int32Array: {},
  BigUint64Array: {},
  BigInt64Array: {},
  Uint8ClampedArray: {},
  Float32Array: {},
  Float64Array: {},
  Float16Array: {},
  DataView: {
    pure: `#buffer #byteLength #byteOffset #getInt8 #setInt8 #getUint8 #setUint8 #getInt16
      #setInt16 #getUint16 #setUint16 #getInt32 #setInt32 #getUint32 #setUint32 #getFloat16
      #setFloat16 #getFloat32 #setFloat32 #getFloat64 #setFloat64 #getBigInt64 #setBigInt64
      #getBigUint64 #setBigUint64 #@toStringTag`,
  },
  Map: {
    pure: `groupBy @species #get #set #has #delete #clear #entries #forEach #keys #size
      #values #getOrInsert #getOrInsertComputed #@toStringTag #@iterator`,
  },
  BigInt: { pure: 'asUintN asIntN #toLocaleString #toString #valueOf #@toStringTag' },
  Set: {
    pure: `@species #has #add #delete #difference #clear #entries #forEach #intersection
      #isSubsetOf #isSupersetOf #isDisjointFrom #size #symmetricDifference #union #values #keys
      #@toStringTag #@iterator`,
  },
  Iterator: {
    pure: `from concat #reduce #toArray #forEach #some #every #find #map #filter #take #drop
      #flatMap #@iterator #@toStringTag #@dispose`,
  },
  WeakMap: { pure: `#delete #get #set #has #getOrInsert #getOrInsertComputed #@toStringTag` },
  WeakSet: { pure: '#delete #has #add #@toStringTag' },
  Proxy: { pure: 'revocable' },
  Reflect: {
    simulated: 'defineProperty preventExtensions',
    pure: `deleteProperty apply construct get getOwnPropertyDescriptor getPrototypeOf has
      isExtensible ownKeys set setPrototypeOf @toStringTag`,
  },
  FinalizationRegistry: { simulated: '#register #unregister', pure: '#@toStringTag' },
  WeakRef: { simulated: '#deref', pure: '#@toStringTag' },
  Buffer: {
    simulated: 'allocUnsafe allocUnsafeSlow',
    pure: `poolSize from copyBytesFrom of alloc isBuffer compare isEncoding concat
      byteLength stringLength @species #readBigUInt64LE #readBigUInt64BE #readBigUint64LE
      #readBigUint64BE #readBigInt64LE #readBigInt64BE #writeBigUInt64LE #writeBigUInt64BE
      #writeBigUint64LE #writeBigUint64BE #writeBigInt64LE #writeBigInt64BE #readUIntLE
      #readUInt32LE #readUInt16LE #readUInt8 #readUIntBE #readUInt32BE #readUInt16BE
      #readUintLE #readUint32LE #readUint16LE #readUint8 #readUintBE #readUint32BE
      #readUint16BE #readIntLE #readInt32LE #readInt16LE #readInt8 #readIntBE #readInt32BE
      #readInt16BE #writeUIntLE #writeUInt32LE #writeUInt16LE #writeUInt8 #writeUIntBE
      #writeUInt32BE #writeUInt16BE #writeUintLE #writeUint32LE #writeUint16LE #writeUint8
      #writeUintBE #writeUint32BE #writeUint16BE #writeIntLE #writeInt32LE #writeInt16LE
      #writeInt8 #writeIntBE #writeInt32BE #writeInt16BE #readFloatLE #readFloatBE
      #readDoubleLE #readDoubleBE #writeFloatLE #writeFloatBE #writeDoubleLE #writeDoubleBE
      #asciiSlice #base64Slice #base64urlSlice #latin1Slice #hexSlice #ucs2Slice #utf8Slice
      #asciiWrite #base64Write #base64urlWrite #latin1Write #hexWrite #ucs2Write #utf8Write
      #parent #offset #copy #toString #equals #inspect #compare #indexOf #lastIndexOf #includes
      #fill #write #toJSON #subarray #slice #swap16 #swap32 #swap64 #toLocaleString
      #@nodejs.util.inspect.custom`,
  },
  URL: {
    simulated: 'createObjectURL revokeObjectURL',
    pure: `parse canParse #toString #href #origin #protocol #username #password #host
      #hostname #port #pathname #search #searchParams #hash #toJSON
      #@nodejs.util.inspect.custom #@toStringTag`,
  },
  URLSearchParams: {
    pure: `#size #append #delete #get #getAll #has #set #sort #entries #forEach #keys
      #values #toString #@nodejs.util.inspect.custom #@toStringTag #@iterator`,
  },
  DOMException: { pure: '#name #message #code #@toStringTag' },
  QuotaExceededError: { pure: '#quota #requested #@toStringTag' },
  AbortController: { pure: '#signal #abort #@nodejs.util.inspect.custom #@toStringTag' },
  AbortSignal: {
    simulated: 'timeout',
    pure: `abort any #aborted #reason #throwIfAborted #onabort #@nodejs.util.inspect.custom
      #@toStringTag`,
  },
  Event: {
    simulated: '#@nodejs.util.inspect.custom #timeStamp',
    pure: `#initEvent #stopImmediatePropagation #preventDefault #target #currentTarget
      #srcElement #type #cancelable #defaultPrevented #composedPath #returnValue #bubbles
      #composed #eventPhase #cancelBubble #stopPropagation #isTrusted
      #@toStringTag`,
  },
  EventTarget: {
    pure: `@nodejs.event_target #addEventListener #removeEventListener #dispatchEvent
      #@nodejs.internal.kHybridDispatch #@nodejs.util.inspect.custom #@toStringTag`,
  },
  CustomEvent: { pure: '#detail #@toStringTag' },
  TextEncoder: { pure: `#encoding #encode #encodeInto #@nodejs.util.inspect.custom #@toStringTag` },
  TextDecoder: {
    pure: `#decode #encoding #fatal #ignoreBOM #@nodejs.util.inspect.custom #@toStringTag`,
  },
  TransformStream: { pure: '#readable #writable #@nodejs.util.inspect.custom #@toStringTag' },
  TransformStreamDefaultController: {
    pure: `#desiredSize #enqueue #error #terminate #@nodejs.util.inspect.custom
      #@toStringTag`,
  },
  WritableStream: {
    pure: `#locked #abort #close #getWriter #@nodejs.stream.errored #@nodejs.stream.writable
      #@nodejs.webstream.controllerErrorFunction #@nodejs.webstream.isClosedPromise
      #@nodejs.util.inspect.custom #@toStringTag`,
  },
  WritableStreamDefaultController: {
    pure: '#signal #error #@nodejs.util.inspect.custom #@toStringTag',
  },
  WritableStreamDefaultWriter: {
    pure: `#closed #desiredSize #ready #abort #close #releaseLock #write
      #@nodejs.util.inspect.custom #@toStringTag`,
  },
  ReadableStream: {
    pure: `from #locked #cancel #getReader #pipeThrough #pipeTo #tee #values
      #@nodejs.stream.disturbed #@nodejs.stream.errored #@nodejs.stream.readable
      #@nodejs.webstream.controllerErrorFunction #@nodejs.webstream.isClosedPromise
      #@nodejs.util.inspect.custom #@asyncIterator #@toStringTag`,
  },
  ReadableStreamDefaultReader: {
    pure: `#read #releaseLock #closed #cancel #@nodejs.util.inspect.custom #@toStringTag`,
  },
  ReadableStreamBYOBReader: {
    pure: `#read #releaseLock #closed #cancel #@nodejs.util.inspect.custom #@toStringTag`,
  },
  ReadableStreamBYOBRequest: {
    pure: `#view #respond #respondWithNewView #@nodejs.util.inspect.custom #@toStringTag`,
  },
  ReadableByteStreamController: {
    pure: `#byobRequest #desiredSize #close #enqueue #error #@nodejs.util.inspect.custom
      #@toStringTag`,
  },
  ReadableStreamDefaultController: {
    pure: `#desiredSize #close #enqueue #error #@nodejs.util.inspect.custom #@toStringTag`,
  },
  ByteLengthQueuingStrategy: {
    pure: '#highWaterMark #size #@nodejs.util.inspect.custom #@toStringTag',
  },
  CountQueuingStrategy: { pure: '#highWaterMark #size #@nodejs.util.inspect.custom #@toStringTag' },
  TextEncoderStream: { pure: '#encoding #readable #writable #@nodejs.util.inspect.custom' },
  TextDecoderStream: {
    pure: `#encoding #fatal #ignoreBOM #readable #writable #@nodejs.util.inspect.custom`,
  },
  Blob: {
    simulated: '#stream #textStream',
    pure: `#type #size #slice #arrayBuffer #text #bytes #@nodejs.util.inspect.custom
      #@toStringTag`,
  },
  File: { pure: '#name #lastModified #@nodejs.util.inspect.custom #@toStringTag' },
  URLPattern: {
    pure: `#protocol #username #password #hostname #port #pathname #search #hash
      #hasRegExpGroups #exec #test #@toStringTag`,
  },
  MessageEvent: {
    pure: `#data #origin #lastEventId #source #ports #initMessageEvent #@toStringTag`,
  },
  Crypto: { simulated: '#subtle #getRandomValues #randomUUID', pure: '#@toStringTag' },
  CryptoKey: {
    pure: `#type #extractable #algorithm #usages #@nodejs.util.inspect.custom #@toStringTag`,
  },
  SubtleCrypto: {
    simulated: `#encrypt #decrypt #sign #verify #digest #generateKey #deriveKey #deriveBits
      #importKey #exportKey #wrapKey #unwrapKey #getPublicKey #encapsulateBits #encapsulateKey
      #decapsulateBits #decapsulateKey`,
    pure: 'supports #@toStringTag',
  },
  Temporal: {
    simulated: 'Now',
    pure: `PlainDate PlainTime PlainDateTime ZonedDateTime Duration Instant PlainYearMonth
      PlainMonthDay @toStringTag`,
  },
  'Temporal.Now': {
    simulated: `instant timeZoneId plainDateTimeISO zonedDateTimeISO plainDateISO plainTimeISO`,
    pure: '@toStringTag',
  },
  'Temporal.PlainDate': {
    pure: `from compare #era #eraYear #calendarId #year #month #monthCode #day #dayOfWeek
      #dayOfYear #weekOfYear #yearOfWeek #daysInWeek #daysInMonth #daysInYear #monthsInYear
      #inLeapYear #toPlainYearMonth #toPlainMonthDay #add #subtract #with #withCalendar #until
      #since #equals #toPlainDateTime #toZonedDateTime #toString #toLocaleString #toJSON
      #valueOf #@toStringTag`,
  },
  'Temporal.PlainTime': {
    pure: `from compare #hour #minute #second #millisecond #microsecond #nanosecond #add
      #subtract #with #until #since #round #equals #toLocaleString #toString #toJSON #valueOf
      #@toStringTag`,
  },
  'Temporal.PlainDateTime': {
    pure: `from compare #calendarId #era #eraYear #year #month #monthCode #day #hour #minute
      #second #millisecond #microsecond #nanosecond #dayOfWeek #dayOfYear #weekOfYear
      #yearOfWeek #daysInWeek #daysInMonth #daysInYear #monthsInYear #inLeapYear #with
      #withCalendar #withPlainTime #add #subtract #until #since #round #equals #toLocaleString
      #toJSON #toString #valueOf #toZonedDateTime #toPlainDate #toPlainTime #@toStringTag`,
  },
  'Temporal.ZonedDateTime': {
    pure: `from compare #timeZoneId #calendarId #era #eraYear #year #month #monthCode #day
      #hour #minute #second #millisecond #microsecond #nanosecond #epochMilliseconds
      #epochNanoseconds #dayOfWeek #dayOfYear #weekOfYear #yearOfWeek #hoursInDay #daysInWeek
      #daysInMonth #daysInYear #monthsInYear #inLeapYear #offsetNanoseconds #offset #with
      #withCalendar #withPlainTime #withTimeZone #add #subtract #until #since #round #equals
      #toLocaleString #toString #toJSON #valueOf #startOfDay #getTimeZoneTransition #toInstant
      #toPlainDate #toPlainTime #toPlainDateTime #@toStringTag`,
  },
  'Temporal.Duration': {
    pure: `from compare #years #months #weeks #days #hours #minutes #seconds #milliseconds
      #microseconds #nanoseconds #sign #blank #with #negated #abs #add #subtract #round #total
      #toLocaleString #toString #toJSON #valueOf #@toStringTag`,
  },
  'Temporal.Instant': {
    simulated: '#toLocaleString',
    pure: `from fromEpochMilliseconds fromEpochNanoseconds compare #epochMilliseconds
      #epochNanoseconds #add #subtract #until #since #round #equals #toString #toJSON #valueOf
      #toZonedDateTimeISO #@toStringTag`,
  },
  'Temporal.PlainYearMonth': {
    pure: `from compare #calendarId #era #eraYear #year #month #monthCode #daysInYear
      #daysInMonth #monthsInYear #inLeapYear #with #add #subtract #until #since #equals
      #toLocaleString #toString #toJSON #valueOf #toPlainDate #@toStringTag`,
  },
  'Temporal.PlainMonthDay': {
    pure: `from #calendarId #monthCode #day #with #equals #toLocaleString #toString #toJSON
      #valueOf #toPlainDate #@toStringTag`,
  },
  SuppressedError: { pure: '#name #message' },
  DisposableStack: { pure: '#use #dispose #adopt #defer #move #disposed #@dispose #@toStringTag' },
  AsyncDisposableStack: {
    pure: `#use #disposeAsync #adopt #defer #move #disposed #@asyncDispose #@toStringTag`,
  },
  SharedArrayBuffer: {
    pure: `@species #byteLength #slice #maxByteLength #growable #grow #@toStringTag`,
  },
  WebAssembly: {
    simulated: 'compile instantiate compileStreaming instantiateStreaming',
    pure: `validate Module Instance Table Memory Global Tag JSTag Exception CompileError
      LinkError RuntimeError Suspending promising SuspendError @toStringTag`,
  },
  'WebAssembly.Module': { pure: 'imports exports customSections #@toStringTag' },
  'WebAssembly.Instance': { pure: '#exports #@toStringTag' },
  'WebAssembly.Table': { pure: '#length #grow #set #get #@toStringTag' },
  'WebAssembly.Memory': {
    pure: '#grow #buffer #toFixedLengthBuffer #toResizableBuffer #@toStringTag',
  },
  'WebAssembly.Global': { pure: '#valueOf #value #@toStringTag' },
  'WebAssembly.Tag': { pure: '#@toStringTag' },
  'WebAssembly.Exception': { pure: '#getArg #is #stack #@toStringTag' },
  'WebAssembly.CompileError': { pure: '#name #message' },
  'WebAssembly.LinkError': { pure: '#name #message' },
  'WebAssembly.RuntimeError': { pure: '#name #message' },
  'WebAssembly.Suspending': { pure: '#@toStringTag' },
  'WebAssembly.SuspendError': { pure: '#name #message' },
  Storage: { simulated: '#length #clear #getItem #key #removeItem #setItem' },
  'Uint8Array.__proto__': {
    pure: `of from @species #buffer #byteLength #byteOffset #length #entries #keys #values
      #at #copyWithin #every #fill #filter #find #findIndex #findLast #findLastIndex #forEach
      #includes #indexOf #join #lastIndexOf #map #reverse #reduce #reduceRight #set #slice
      #some #sort #subarray #toReversed #toSorted #with #toLocaleString #toString #@toStringTag
      #@iterator`,
  },
  'WebAssembly.Module.__proto__': { pure: '#@toStringTag' },
};

/** The members of the classes in `hidden-classes.ts`. */
export const HIDDEN_MEMBERS: MemberLists = {
  ArrayIterator: { pure: '#next #@toStringTag' },
  AsyncFunction: { pure: '#@toStringTag' },
  AsyncGenerator: { pure: '#next #return #throw #@toStringTag' },
  AsyncGeneratorFunction: { pure: '#prototype #@toStringTag' },
  Generator: { pure: '#next #return #throw #@toStringTag' },
  GeneratorFunction: { pure: '#prototype #@toStringTag' },
  IteratorHelper: { pure: '#next #return #@toStringTag' },
  Mac: { pure: '#_transform #_flush #update #final' },
  MapIterator: { pure: '#next #@toStringTag' },
  PrivateKeyObject: { simulated: '#export' },
  PublicKeyObject: { pure: '#export' },
  RecordableHistogram: {
    simulated: '#recordDelta',
    pure: '#record #recordCorrected #subtract #add',
  },
  RegExpStringIterator: { pure: '#next #@toStringTag' },
  SecretKeyObject: { pure: '#symmetricKeySize #export' },
  SetIterator: { pure: '#next #@toStringTag' },
  SlidingWindowHistogram: { pure: '#record #snapshot #reset' },
  StringIterator: { pure: '#next #@toStringTag' },
  'AsyncGenerator.prototype.__proto__': { pure: '@asyncIterator @asyncDispose' },
  'Mac.prototype.__proto__': { pure: '_readableState _writableState' },
  'PrivateKeyObject.prototype.__proto__': { pure: 'asymmetricKeyType asymmetricKeyDetails' },
  'RecordableHistogram.prototype.__proto__': {
    simulated: 'reset',
    pure: `count countBigInt ccdf cdf countAt min minBigInt max maxBigInt mean meanCI
      exceeds exceedsBigInt export ewmaMean ewmaStddev ewmaErrorRate burnRate ksTest welchTest
      mannWhitneyTest cohensD cliffsD kurtosis linearBuckets logBuckets skewness stddev
      percentile percentileBigInt percentileCI percentiles percentilesBigInt percentilesAt
      resetCount snapshot diff toJSON @nodejs.util.inspect.custom`,
    refused: { qrde: 'It computes in a real thread. Use percentile() instead.' },
  },
};
