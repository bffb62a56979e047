import {
  INSPECTOR,
  LOADER,
  NO_ENCRYPTION,
  PRIVATE,
  PROFILING,
  REAL_MACHINE,
  REMOVE,
} from './advice.ts';
import type { MemberLists } from './member-lists.ts';

/** The modules that a process copies from the host, or that splitbrain implements. */
export const MODULE_MEMBERS: Readonly<Record<string, MemberLists>> = {
  _tls_common: {
    '': {
      simulated: 'createSecureContext',
      pure: 'SecureContext',
      refused: { translatePeerCertificate: PRIVATE },
    },
  },
  _tls_wrap: {
    '': { simulated: 'TLSSocket Server createServer connect' },
  },
  assert: {
    '': {
      pure: `AssertionError ok fail equal notEqual deepEqual notDeepEqual deepStrictEqual
        notDeepStrictEqual strictEqual notStrictEqual partialDeepStrictEqual match doesNotMatch
        throws rejects doesNotThrow doesNotReject ifError strict Assert`,
    },
    AssertionError: { pure: '#toString #@nodejs.util.inspect.custom' },
    strict: {
      pure: `AssertionError ok fail equal notEqual deepEqual notDeepEqual deepStrictEqual
        notDeepStrictEqual strictEqual notStrictEqual partialDeepStrictEqual match doesNotMatch
        throws rejects doesNotThrow doesNotReject ifError Assert strict`,
    },
    'strict.Assert': {
      pure: `#fail #ok #equal #notEqual #deepEqual #notDeepEqual #deepStrictEqual
        #notDeepStrictEqual #strictEqual #notStrictEqual #partialDeepStrictEqual #throws
        #rejects #doesNotThrow #doesNotReject #ifError #match #doesNotMatch`,
    },
  },
  async_hooks: {
    '': {
      simulated: 'executionAsyncId triggerAsyncId createHook',
      pure: 'executionAsyncResource asyncWrapProviders AsyncLocalStorage AsyncResource',
    },
    AsyncLocalStorage: {
      pure: `bind snapshot #name #disable #enterWith #run #exit #getStore #withScope`,
    },
    AsyncResource: {
      simulated: '#asyncId #triggerAsyncId',
      pure: 'bind #runInAsyncScope #emitDestroy #bind',
    },
  },
  buffer: {
    '': {
      simulated: 'resolveObjectURL File',
      pure: `Buffer transcode isUtf8 isAscii isLatin1 kMaxLength kStringMaxLength btoa atob
        constants INSPECT_MAX_BYTES Blob`,
    },
  },
  child_process: {
    '': {
      simulated: 'exec execFile execFileSync execSync fork spawn spawnSync',
      pure: 'ChildProcess',
      refused: { _forkChild: PRIVATE },
    },
    ChildProcess: {
      pure: '#kill #ref #unref #@dispose',
      refused: { '#spawn': 'Use child_process.fork() instead.' },
    },
  },
  cluster: {
    '': {
      simulated: `_events _eventsCount _maxListeners isWorker isMaster isPrimary Worker workers
        settings schedulingPolicy setupPrimary setupMaster fork disconnect`,
    },
    Worker: { simulated: '#kill #send #isDead #isConnected #disconnect #destroy' },
  },
  console: {
    '': {
      simulated: `log info debug warn error dir time timeEnd timeLog trace assert clear count
        countReset group groupEnd table dirxml groupCollapsed _stdoutErrorHandler
        _stderrErrorHandler _ignoreErrors _times profile profileEnd timeStamp context
        createTask _stdout _stderr`,
      pure: 'Console @toStringTag',
    },
    Console: {
      pure: `@hasInstance #log #info #debug #warn #error #dir #time #timeEnd #timeLog #trace
        #assert #clear #count #countReset #group #groupEnd #table #dirxml #groupCollapsed`,
    },
  },
  constants: {
    '': { pure: 'defaultCoreCipherList defaultCipherList' },
  },
  crypto: {
    '': {
      simulated: `argon2 argon2Sync checkPrime checkPrimeSync createDiffieHellman
        createDiffieHellmanGroup createECDH createPrivateKey createSign diffieHellman
        getDiffieHellman hkdf hkdfSync pbkdf2 pbkdf2Sync generateKeyPair generateKeyPairSync
        generateKey generateKeySync privateDecrypt privateEncrypt publicEncrypt randomBytes
        randomFill randomFillSync randomInt randomUUID randomUUIDv7 scrypt scryptSync sign
        getFips fips verify decapsulate DiffieHellman DiffieHellmanGroup ECDH Sign webcrypto subtle
        getRandomValues prng pseudoRandomBytes rng`,
      pure: `createCipheriv createDecipheriv createHash createHmac createMac createPublicKey
        createSecretKey createVerify getCiphers getCipherInfo getCurves getHashes getMacs
        parsePKCS12 publicDecrypt timingSafeEqual hash Certificate Cipheriv Decipheriv Hash
        Hmac KeyObject Verify X509Certificate constants`,
      refused: {
        'generatePrime generatePrimeSync': 'Use a fixed prime in the simulation.',
        encapsulate: 'Use X25519 with crypto.diffieHellman() in the simulation.',
        'setEngine setFips secureHeapUsed': REAL_MACHINE,
      },
    },
    Certificate: {
      pure: `exportChallenge exportPublicKey verifySpkac #verifySpkac #exportPublicKey
        #exportChallenge`,
    },
    Cipheriv: { pure: `#_transform #_flush #update #final #setAutoPadding #getAuthTag #setAAD` },
    Decipheriv: { pure: `#_transform #_flush #update #final #setAutoPadding #setAuthTag #setAAD` },
    DiffieHellman: {
      simulated: '#generateKeys',
      pure: `#computeSecret #getPrime #getGenerator #getPublicKey #getPrivateKey
        #setPublicKey #setPrivateKey`,
    },
    DiffieHellmanGroup: {
      simulated: '#generateKeys',
      pure: `#computeSecret #getPrime #getGenerator #getPublicKey #getPrivateKey`,
    },
    ECDH: {
      simulated: '#generateKeys',
      pure: `convertKey #computeSecret #setPrivateKey #setPublicKey #getPrivateKey
        #getPublicKey`,
    },
    Hash: { pure: '#copy #_transform #_flush #update #digest' },
    Hmac: { pure: '#update #digest #_flush #_transform' },
    KeyObject: { pure: 'from #type #toCryptoKey #equals #@toStringTag' },
    Sign: { simulated: '#sign', pure: '#_write #update' },
    Verify: { pure: '#_write #update #verify' },
    X509Certificate: {
      pure: `#subject #subjectAltName #issuer #issuerCertificate #infoAccess #validFrom
        #validTo #validFromDate #validToDate #fingerprint #fingerprint256 #fingerprint512
        #keyUsage #serialNumber #signatureAlgorithm #signatureAlgorithmOid #version
        #subjectName #issuerName #extensions #tbs #signature #raw #publicKey #toString #toJSON
        #ca #checkHost #checkEmail #checkIP #checkIssued #checkPrivateKey #verify
        #toLegacyObject #@nodejs.util.inspect.custom`,
    },
    webcrypto: {},
    subtle: {},
    'Cipheriv.__proto__': { pure: '#_readableState #_writableState' },
    'Hash.__proto__': { pure: '#copy #_transform #_flush #update #digest' },
    'Hmac.__proto__': { pure: '#update #digest #_flush #_transform' },
    'KeyObject.__proto__': {},
  },
  dgram: {
    '': { refused: { 'createSocket Socket': 'Only TCP is simulated: use net or http.' } },
  },
  domain: {
    '': { simulated: '_stack Domain createDomain create active' },
    Domain: {
      simulated: `#members #_errorHandler #enter #exit #add #remove #run #intercept #bind`,
    },
  },
  events: {
    '': {
      pure: `addAbortListener once on getEventListeners getMaxListeners listenerCount
        EventEmitter usingDomains captureRejectionSymbol captureRejections
        EventEmitterAsyncResource errorMonitor defaultMaxListeners kMaxEventTargetListeners
        kMaxEventTargetListenersWarned setMaxListeners init #_events #_eventsCount
        #_maxListeners #setMaxListeners #getMaxListeners #emit #addListener #on
        #prependListener #once #prependOnceListener #removeListener #off #removeAllListeners
        #listeners #rawListeners #listenerCount #eventNames`,
    },
    EventEmitterAsyncResource: {
      pure: '#emit #emitDestroy #asyncId #triggerAsyncId #asyncResource',
    },
  },
  inspector: {
    '': {
      simulated: 'open close url waitForDebugger console Network NetworkResources DOMStorage',
      pure: 'Session',
    },
    Session: { pure: '#post #disconnect', refused: { '#connect #connectToMainThread': INSPECTOR } },
    Network: {
      simulated: `requestWillBeSent responseReceived loadingFinished loadingFailed dataSent
        dataReceived webSocketCreated webSocketClosed webSocketHandshakeResponseReceived`,
    },
    NetworkResources: { simulated: 'put' },
    DOMStorage: {
      simulated: `domStorageItemAdded domStorageItemRemoved domStorageItemUpdated
        domStorageItemsCleared registerStorage`,
    },
  },
  'inspector/promises': {
    '': {
      simulated: 'open close url waitForDebugger console Network NetworkResources DOMStorage',
      pure: 'Session',
    },
    Session: { pure: '#post' },
  },
  module: {
    '': {
      simulated: `_cache _pathCache _extensions globalPaths _findPath _nodeModulePaths
        _resolveLookupPaths _load _resolveFilename createRequire _preloadModules wrap wrapper
        syncBuiltinESMExports Module registerHooks register enableCompileCache findPackageJSON
        flushCompileCache getCompileCacheDir getSourceMapsSupport setSourceMapsSupport constants
        stripTypeScriptTypes findSourceMap #isPreloading #parent #load #require #_compile`,
      pure: 'isBuiltin builtinModules SourceMap',
      refused: { '_stat _readPackage _initPaths runMain': LOADER },
    },
    SourceMap: { pure: '#payload #lineLengths #findEntry #findOrigin' },
  },
  os: {
    '': {
      simulated: `arch availableParallelism cpus freemem getPriority homedir hostname loadavg
        networkInterfaces platform release setPriority tmpdir totalmem type userInfo uptime
        version machine devNull`,
      pure: 'endianness constants',
    },
  },
  path: {
    '': {
      simulated: 'resolve relative win32 posix',
      pure: `normalize isAbsolute join toNamespacedPath dirname basename extname format
        parse matchesGlob sep delimiter _makeLong`,
    },
    win32: {
      simulated: 'toNamespacedPath _makeLong resolve relative win32 posix',
      pure: `normalize isAbsolute join dirname basename extname format
        parse matchesGlob sep delimiter`,
    },
  },
  process: {
    '': {
      simulated: `arch platform _rawDebug moduleLoadList binding _events _eventsCount
        _maxListeners domain _exiting exitCode config dlopen uptime _getActiveRequests
        _getActiveHandles getActiveResourcesInfo reallyExit loadEnvFile cpuUsage threadCpuUsage
        resourceUsage memoryUsage constrainedMemory availableMemory kill exit ref unref
        finalization hrtime openStdin getuid geteuid getgid getegid getgroups
        setUncaughtExceptionCaptureCallback addUncaughtExceptionCaptureCallback
        hasUncaughtExceptionCaptureCallback emitWarning nextTick sourceMapsEnabled
        setSourceMapsEnabled getBuiltinModule stdout stdin stderr abort umask chdir cwd
        initgroups setgroups setegid seteuid setgid setuid env title argv execArgv pid ppid
        execPath debugPort argv0 _preload_modules noProcessWarnings report`,
      pure: `version versions release allowedNodeEnvironmentFlags features @toStringTag`,
      refused: {
        '_linkedBinding _kill _fatalException _tickCallback _debugProcess _debugEnd _startProfilerIdleNotifier _stopProfilerIdleNotifier':
          PRIVATE,
        execve: 'Use the other program as the entry of the service.',
      },
      conditional: `mainModule send connected channel disconnect permission noDeprecation
        throwDeprecation traceDeprecation noProcessWarnings traceProcessWarnings`,
    },
    memoryUsage: { simulated: 'rss' },
    finalization: { simulated: 'register registerBeforeExit unregister' },
    hrtime: { simulated: 'bigint' },
    report: {
      simulated: `getReport directory filename compact excludeNetwork signal reportOnFatalError
        reportOnSignal reportOnUncaughtException excludeEnv`,
      refused: { writeReport: PROFILING },
    },
  },
  punycode: {
    '': { pure: 'version ucs2 decode encode toASCII toUnicode' },
    ucs2: { pure: 'decode encode' },
  },
  querystring: {
    '': { pure: 'unescapeBuffer unescape escape stringify encode parse decode' },
  },
  sea: {
    '': { simulated: 'isSea', pure: 'getAsset getRawAsset getAssetAsBlob getAssetKeys' },
  },
  sqlite: {
    '': { simulated: `Database DatabaseSync Statement StatementSync Session constants backup` },
    Database: {
      simulated: `#open #close #prepare #exec #function #createTagStore #location #aggregate
        #createSession #applyChangeset #enableLoadExtension #enableDefensive #loadExtension
        #serialize #deserialize #setAuthorizer #@dispose`,
      refused: { '#createModule': 'Use a table or a function instead of a virtual table.' },
    },
    Statement: {
      simulated: `#iterate #all #get #run #columns #setAllowBareNamedParameters
        #setAllowUnknownNamedParameters #setReadBigInts #setReturnArrays #close #@dispose`,
      refused: { '#stat #resetStats': REMOVE },
    },
    Session: { simulated: '#changeset #patchset #close #@dispose' },
  },
  stream: {
    '': {
      pure: `isDestroyed isDisturbed isErrored isReadable isWritable Readable Writable
        Duplex Transform PassThrough duplexPair pipeline addAbortSignal finished destroy
        compose setDefaultHighWaterMark getDefaultHighWaterMark promises Stream
        _isArrayBufferView _isUint8Array _uint8ArrayToBuffer #pipe #eventNames`,
    },
    Readable: {
      pure: `ReadableState _fromList from fromWeb toWeb wrap #destroy #_undestroy #_destroy
        #push #unshift #isPaused #setEncoding #read #_read #pipe #unpipe #on #addListener
        #removeListener #off #removeAllListeners #resume #pause #wrap #iterator #compose
        #readable #readableDidRead #readableAborted #readableHighWaterMark #readableBuffer
        #readableFlowing #readableLength #readableObjectMode #readableEncoding #errored #closed
        #destroyed #readableEnded #drop #filter #flatMap #map #take #every #forEach #reduce
        #toArray #some #find #@nodejs.rejection #@asyncDispose #@asyncIterator`,
    },
    'Readable.ReadableState': {
      pure: `#objectMode #ended #endEmitted #reading #constructed #sync #needReadable
        #emittedReadable #readableListening #resumeScheduled #errorEmitted #emitClose
        #autoDestroy #destroyed #closed #closeEmitted #multiAwaitDrain #readingMore
        #dataEmitted #errored #defaultEncoding #decoder #encoding #flowing #pipesCount #paused`,
    },
    Writable: {
      pure: `WritableState writeKnownBuffer fromWeb toWeb @hasInstance #pipe #write #cork
        #uncork #setDefaultEncoding #_write #_writev #end #closed #destroyed #writable
        #writableFinished #writableObjectMode #writableBuffer #writableEnded #writableNeedDrain
        #writableHighWaterMark #writableCorked #writableLength #errored #writableAborted
        #destroy #_undestroy #_destroy #@nodejs.rejection #@asyncDispose`,
    },
    'Writable.WritableState': {
      pure: `#objectMode #finalCalled #needDrain #ending #ended #finished #destroyed
        #decodeStrings #writing #sync #bufferProcessing #constructed #prefinished #errorEmitted
        #emitClose #autoDestroy #closed #closeEmitted #allBuffers #allNoop #errored #writable
        #defaultEncoding #writecb #afterWriteTickInfo #buffered #getBuffer
        #bufferedRequestCount`,
    },
    Duplex: {
      pure: `fromWeb toWeb from #write #cork #uncork #setDefaultEncoding #_write #_writev
        #end #destroy #writable #writableHighWaterMark #writableObjectMode #writableBuffer
        #writableLength #writableFinished #writableCorked #writableEnded #writableNeedDrain
        #destroyed`,
    },
    Transform: { pure: '#_final #_transform #_write #_read' },
    PassThrough: { pure: '#_transform' },
    promises: { pure: 'finished pipeline' },
  },
  'stream/consumers': {
    '': { pure: 'arrayBuffer blob buffer bytes text json' },
  },
  'stream/web': {
    '': {
      simulated: 'CompressionStream DecompressionStream',
      pure: `ReadableStream ReadableStreamTee ReadableStreamDefaultReader
        ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableByteStreamController
        ReadableStreamDefaultController TransformStream TransformStreamDefaultController
        WritableStream WritableStreamDefaultWriter WritableStreamDefaultController
        ByteLengthQueuingStrategy CountQueuingStrategy TextEncoderStream TextDecoderStream`,
    },
    ReadableStreamTee: {},
    CompressionStream: {
      simulated: '#readable #writable #@nodejs.util.inspect.custom',
      pure: '#@toStringTag',
    },
    DecompressionStream: {
      simulated: '#readable #writable #@nodejs.util.inspect.custom',
      pure: '#@toStringTag',
    },
  },
  string_decoder: {
    '': { pure: 'StringDecoder' },
    StringDecoder: { pure: '#write #end #text #lastChar #lastNeed #lastTotal' },
  },
  tls: {
    '': {
      simulated: `getCACertificates setDefaultCACertificates createSecureContext TLSSocket Server
        createServer connect`,
      pure: `getCiphers getCertificateCompressionAlgorithms rootCertificates
        convertALPNProtocols checkServerIdentity SecureContext`,
    },
    SecureContext: {},
    TLSSocket: {
      simulated: `#disableRenegotiation #renegotiate #exportKeyingMaterial #setMaxSendFragment
        #setServername #setSession #getSession #getPeerCertificate #getCertificate
        #getPeerX509Certificate #getX509Certificate #setKeyCert #getCipher #getFinished
        #getPeerFinished #getProtocol #getTLSTicket #isSessionReused`,
      refused: {
        '#_wrapHandle #_destroySSL #_init #_handleTimeout #_emitTLSError #_tlsError #_releaseControl #_finishInit #_start':
          PRIVATE,
        '#getSharedSigalgs #getEphemeralKeyInfo #enableTrace': NO_ENCRYPTION,
      },
    },
    Server: {
      simulated: '#setSecureContext #addContext #@nodejs.rejection',
      refused: {
        '#_getServerData #_setServerData': PRIVATE,
        '#getTicketKeys #setTicketKeys': NO_ENCRYPTION,
      },
    },
  },
  tty: {
    '': {
      simulated: 'isatty',
      refused: {
        'ReadStream WriteStream':
          'A simulated process has no terminal. Use process.stdout and process.stdin.',
      },
    },
  },
  url: {
    '': {
      simulated: 'pathToFileURL fileURLToPath fileURLToPathBuffer',
      pure: `Url parse resolve resolveObject format URL URLPattern URLSearchParams
        domainToASCII domainToUnicode urlToHttpOptions`,
    },
    Url: { pure: '#parse #format #resolve #resolveObject #parseHost' },
  },
  util: {
    '': {
      simulated: `debug debuglog deprecate styleText getCallSites aborted debounce throttle
        setTraceSigInt`,
      pure: `_errnoException _exceptionWithHostPort _extend callbackify
        convertProcessSignalToExitCode format formatWithOptions getSystemErrorMap
        getSystemErrorName getSystemErrorMessage inherits inspect isArray isDeepStrictEqual
        isPartialDeepStrictEqual markPromiseAsHandled promisify stripVTControlCharacters
        toUSVString transferableAbortSignal transferableAbortController types parseEnv
        parseArgs TextDecoder TextEncoder MIMEType MIMEParams diff`,
    },
    inspect: { pure: 'custom defaultOptions colors styles' },
    promisify: { pure: 'custom' },
    types: {
      pure: `isArgumentsObject isArrayBuffer isAsyncFunction isBigIntObject isBooleanObject
        isDate isExternal isGeneratorFunction isGeneratorObject isMap isMapIterator
        isModuleNamespaceObject isNativeError isNumberObject isPromise isProxy isRegExp isSet
        isSetIterator isSharedArrayBuffer isStringObject isSymbolObject isWeakMap isWeakSet
        isAnyArrayBuffer isBoxedPrimitive isArrayBufferView isDataView isTypedArray
        isUint8Array isUint8ClampedArray isUint16Array isUint32Array isInt8Array isInt16Array
        isInt32Array isFloat16Array isFloat32Array isFloat64Array isBigInt64Array
        isBigUint64Array isKeyObject isCryptoKey`,
    },
    MIMEType: { pure: 'parse #type #subtype #essence #params #toString #toJSON' },
    MIMEParams: {
      pure: `#delete #get #has #set #entries #keys #values #toString #toJSON #@iterator`,
    },
  },
  v8: {
    '': {
      simulated: `cachedDataVersionTag getHeapStatistics getHeapSpaceStatistics
        getHeapCodeStatistics getCppHeapStatistics setFlagsFromString takeCoverage stopCoverage
        promiseHooks setHeapSnapshotNearHeapLimit setHeapProfileNearHeapLimit`,
      pure: `Serializer Deserializer DefaultSerializer DefaultDeserializer deserialize
        serialize startupSnapshot isStringOneByteRepresentation`,
      refused: {
        'writeHeapSnapshot getHeapSnapshot queryObjects GCProfiler startCpuProfile startHeapProfile':
          PROFILING,
      },
    },
    Serializer: {
      pure: `#writeHeader #writeValue #releaseBuffer #transferArrayBuffer #writeUint32
        #writeUint64 #writeDouble #writeRawBytes #_setTreatArrayBufferViewsAsHostObjects
        #_getDataCloneError`,
    },
    Deserializer: {
      pure: `#readHeader #readValue #getWireFormatVersion #transferArrayBuffer #readUint32
        #readUint64 #readDouble #_readRawBytes #readRawBytes`,
    },
    DefaultSerializer: { pure: '#_writeHostObject' },
    DefaultDeserializer: { pure: '#_readHostObject' },
    promiseHooks: { simulated: 'createHook onInit onBefore onAfter onSettled' },
    startupSnapshot: {
      pure: `addDeserializeCallback addSerializeCallback setDeserializeMainFunction
        isBuildingSnapshot`,
    },
  },
  vm: {
    '': {
      simulated: `Script createContext createScript runInContext runInNewContext runInThisContext
        compileFunction`,
      pure: 'isContext constants',
      refused: { measureMemory: 'Use process.memoryUsage() instead.' },
    },
    Script: { simulated: '#runInThisContext #runInNewContext', pure: '#runInContext' },
    'Script.__proto__': { simulated: '#runInContext', pure: '#createCachedData' },
  },
  worker_threads: {
    '': {
      simulated: `isInternalThread isMainThread MessagePort MessageChannel receiveMessageOnPort
        resourceLimits postMessageToThread threadId threadName Worker parentPort workerData
        BroadcastChannel setEnvironmentData getEnvironmentData locks`,
      pure: `markAsUncloneable markAsUntransferable isMarkedAsUntransferable SHARE_ENV`,
      refused: { moveMessagePortToContext: 'Pass the port to the context as a value instead.' },
    },
    MessagePort: {
      simulated: '#postMessage #start #ref #unref #hasRef #close #@toStringTag',
      pure: '#onmessage #onmessageerror #@nodejs.util.inspect.custom',
    },
    MessageChannel: { simulated: '#@toStringTag' },
    Worker: {
      simulated: `#postMessage #terminate #ref #unref #threadId #threadName #stdin #stdout
        #stderr #resourceLimits #getHeapStatistics #cpuUsage #@asyncDispose`,
      refused: { '#getHeapSnapshot #startCpuProfile #startHeapProfile': PROFILING },
    },
    BroadcastChannel: {
      simulated: `#name #close #postMessage #ref #unref #onmessage #onmessageerror
        #@nodejs.util.inspect.custom #@toStringTag`,
    },
    locks: {},
    'MessagePort.__proto__': {
      simulated: 'defaultMaxListeners',
      pure: `#setMaxListeners #getMaxListeners #eventNames #listenerCount #off
        #removeListener #on #addListener #emit #once #removeAllListeners`,
    },
    'locks.__proto__': { simulated: 'request query @toStringTag' },
  },
};
