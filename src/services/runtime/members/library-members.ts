import type { MemberLists } from './member-lists.ts';

/**
 * The modules that run the source of Node.js on simulated bindings. `navigator`
 * and `undici` stand for the globals that those files define.
 */
export const LIBRARY_MEMBERS: Readonly<Record<string, MemberLists>> = {
  _http_agent: {
    '': { simulated: 'Agent globalAgent hasPendingRead' },
  },
  _http_client: {
    '': { simulated: 'ClientRequest' },
  },
  _http_common: {
    '': {
      simulated: `_checkInvalidHeaderChar _checkIsHttpToken chunkExpression continueExpression
        freeParser methods parsers kIncomingMessage HTTPParser isLenient calculateLenientFlags
        prepareError kSkipPendingData`,
    },
  },
  _http_incoming: {
    '': {
      simulated: `IncomingMessage kDetachAbortSignal kHeadersCount asciiEqualIgnoreCase
        getRawHeader readStart readStop`,
    },
  },
  _http_outgoing: {
    '': {
      simulated: `kHighWaterMark kUniqueHeaders parseUniqueHeadersOption isValidHeaderName
        isValidHeaderValue validateHeaderName validateHeaderValue OutgoingMessage`,
    },
  },
  _http_server: {
    '': {
      simulated: `STATUS_CODES Server ServerResponse setupConnectionsTracking storeHTTPOptions
        _connectionListener kServerResponse httpServerPreClose kConnectionsCheckingInterval`,
    },
  },
  diagnostics_channel: {
    '': {
      simulated: `channel hasSubscribers subscribe tracingChannel unsubscribe boundedChannel
        Channel BoundedChannel`,
    },
    Channel: {
      simulated: `@hasInstance #subscribe #unsubscribe #bindStore #unbindStore #hasSubscribers
        #publish #runStores #withStoreScope`,
    },
    BoundedChannel: { simulated: '#hasSubscribers #subscribe #unsubscribe #withScope #run' },
  },
  dns: {
    '': {
      simulated: `lookup lookupService Resolver getDefaultResultOrder setDefaultResultOrder
        setServers getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname
        resolveMx resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa
        resolveTxt reverse promises`,
    },
    Resolver: {
      simulated: `#resolveAny #resolve4 #resolve6 #resolveCaa #resolveCname #resolveMx #resolveNs
        #resolveTlsa #resolveTxt #resolveSrv #resolvePtr #resolveNaptr #resolveSoa #reverse
        #resolve`,
    },
    promises: {
      simulated: `lookup lookupService Resolver getDefaultResultOrder setDefaultResultOrder
        setServers getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname
        resolveMx resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa
        resolveTxt reverse`,
    },
    'promises.Resolver': {
      simulated: `#resolveAny #resolve4 #resolve6 #resolveCaa #resolveCname #resolveMx #resolveNs
        #resolveTlsa #resolveTxt #resolveSrv #resolvePtr #resolveNaptr #resolveSoa #reverse
        #resolve`,
    },
    'Resolver.__proto__': { simulated: '#cancel #getServers #setServers #setLocalAddress' },
  },
  fs: {
    '': {
      simulated: `appendFile appendFileSync access accessSync chown chownSync chmod chmodSync
        close closeSync copyFile copyFileSync cp cpSync createReadStream createWriteStream
        exists existsSync fchown fchownSync fchmod fchmodSync fdatasync fdatasyncSync fstat
        fstatSync fsync fsyncSync ftruncate ftruncateSync futimes futimesSync glob globSync
        lchown lchownSync lchmod lchmodSync link linkSync lstat lstatSync lutimes lutimesSync
        mkdir mkdirSync mkdtemp mkdtempSync mkdtempDisposableSync mkstemp mkstempSync open
        openSync openAsBlob openAsBlobSync readdir readdirSync read readSync readv readvSync
        readFile readFileSync readlink readlinkSync realpath realpathSync rename renameSync rm
        rmSync rmdir rmdirSync stat statfs statSync statfsSync symlink symlinkSync truncate
        truncateSync unwatchFile unlink unlinkSync utimes utimesSync watch watchFile writeFile
        writeFileSync write writeSync writev writevSync Dirent Stats ReadStream WriteStream
        FileReadStream FileWriteStream Utf8Stream _toUnixTimestamp Dir opendir opendirSync
        promises`,
      pure: 'constants',
    },
    realpath: { simulated: 'native' },
    realpathSync: { simulated: 'native' },
    Dirent: {
      simulated: `#isDirectory #isFile #isBlockDevice #isCharacterDevice #isSymbolicLink #isFIFO
        #isSocket`,
    },
    Stats: {
      simulated: `#atime #mtime #ctime #birthtime #atimeInstant #mtimeInstant #ctimeInstant
        #birthtimeInstant #_checkModeProperty`,
    },
    ReadStream: { simulated: '#autoClose #_construct #_read #_destroy #close #pending' },
    WriteStream: {
      simulated: '#autoClose #_construct #_write #_writev #_destroy #close #pending',
      pure: '#destroySoon',
    },
    Utf8Stream: {
      simulated: `#write #flush #flushSync #reopen #end #destroy #mode #file #fd #minLength
        #maxLength #writing #sync #fsync #append #periodicFlush #contentMode #mkdir #@dispose`,
    },
    Dir: {
      simulated: `#path #read #readSync #close #closeSync #entries #@dispose #@asyncDispose
        #@asyncIterator`,
    },
    promises: {
      simulated: `access copyFile cp glob open opendir rename truncate rm rmdir mkdir readdir
        readlink symlink lstat stat statfs link unlink chmod lchmod lchown chown utimes lutimes
        realpath mkdtemp mkdtempDisposable mkstemp writeFile appendFile readFile watch`,
      pure: 'constants',
    },
    'Stats.__proto__': {
      simulated: `#atime #mtime #ctime #birthtime #atimeInstant #mtimeInstant #ctimeInstant
        #birthtimeInstant #_checkModeProperty`,
    },
    'Stats.prototype.__proto__': {
      simulated: `isDirectory isFile isBlockDevice isCharacterDevice isSymbolicLink isFIFO
        isSocket`,
    },
    'Stats.__proto__.__proto__': {
      simulated: `#isDirectory #isFile #isBlockDevice #isCharacterDevice #isSymbolicLink #isFIFO
        #isSocket`,
    },
  },
  http: {
    '': {
      simulated: `_connectionListener METHODS STATUS_CODES Agent ClientRequest IncomingMessage
        OutgoingMessage Server ServerResponse createServer isValidHeaderName isValidHeaderValue
        validateHeaderName validateHeaderValue get request setMaxIdleHTTPParsers
        setGlobalProxyFromEnv websocketMask websocketUnmask maxHeaderSize globalAgent WebSocket
        CloseEvent MessageEvent`,
    },
    Agent: {
      simulated: `defaultMaxSockets #createConnection #getName #addRequest #createSocket
        #removeSocket #keepSocketAlive #reuseSocket #destroy`,
    },
    ClientRequest: {
      simulated: `#path #_finish #_implicitHeader #abort #destroy #onSocket #_deferToConnect
        #setTimeout #setNoDelay #setSocketKeepAlive #clearTimeout`,
    },
    IncomingMessage: {
      simulated: `#connection #headers #headersDistinct #trailers #trailersDistinct #signal
        #setTimeout #_read #_destroy #_addHeaderLines #_addHeaderLine #_addHeaderLineDistinct
        #_dumpAndCloseReadable #_dump`,
    },
    OutgoingMessage: {
      simulated: `#_isLenientHeaderValidation #errored #closed #writableFinished
        #writableObjectMode #writableLength #writableHighWaterMark #writableCorked #connection
        #socket #_renderHeaders #cork #uncork #setTimeout #destroy #_send #_writeRaw
        #_storeHeader #setHeader #setHeaders #appendHeader #getHeader #getHeaderNames
        #getRawHeaderNames #getHeaders #hasHeader #removeHeader #_implicitHeader #headersSent
        #writableEnded #writableNeedDrain #write #addTrailers #end #_finish #_flush
        #_flushOutput #flushHeaders #pipe #@nodejs.rejection`,
    },
    Server: {
      simulated: `#close #closeAllConnections #closeIdleConnections #setTimeout #@asyncDispose
        #@nodejs.rejection`,
    },
    ServerResponse: {
      simulated: `#_finish #statusCode #statusMessage #assignSocket #detachSocket
        #writeInformation #writeContinue #writeProcessing #writeEarlyHints #_implicitHeader
        #writeHead`,
    },
  },
  http2: {
    '': {
      simulated: `connect constants createServer createSecureServer getDefaultSettings
        getPackedSettings getUnpackedSettings performServerHandshake sensitiveHeaders
        Http2ServerRequest Http2ServerResponse`,
    },
    Http2ServerRequest: {
      simulated: `#aborted #complete #stream #headers #rawHeaders #trailers #rawTrailers
        #httpVersionMajor #httpVersionMinor #httpVersion #socket #connection #_read #read
        #method #authority #scheme #url #setTimeout`,
    },
    Http2ServerResponse: {
      simulated: `#_header #writableEnded #finished #socket #connection #stream #headersSent
        #sendDate #statusCode #writableCorked #writableHighWaterMark #writableObjectMode
        #writableFinished #writableLength #writableNeedDrain #setTrailer #addTrailers
        #getHeader #getHeaderNames #getHeaders #hasHeader #removeHeader #setHeader
        #appendHeader #statusMessage #flushHeaders #writeHead #cork #uncork #write #end
        #destroy #setTimeout #createPushResponse #writeInformation #writeContinue
        #writeEarlyHints`,
    },
  },
  https: {
    '': { simulated: 'Agent globalAgent Server createServer get request' },
    Agent: {
      simulated: `#createConnection #addRequest #keepSocketAlive #getName #_getSession
        #_cacheSession #_evictSession`,
    },
    Server: {
      simulated: `#closeAllConnections #closeIdleConnections #setTimeout #close #@asyncDispose`,
    },
  },
  navigator: {
    Navigator: {
      simulated: `#hardwareConcurrency #locks #language #languages #userAgent #platform`,
    },
  },
  net: {
    '': {
      simulated: `_createServerHandle _normalizeArgs _TransferredBoundSocket BoundSocket connect
        createConnection createServer isIP isIPv4 isIPv6 Server Socket Stream
        getDefaultAutoSelectFamily setDefaultAutoSelectFamily
        getDefaultAutoSelectFamilyAttemptTimeout setDefaultAutoSelectFamilyAttemptTimeout`,
      pure: 'BlockList SocketAddress',
    },
    BlockList: {
      pure: `isBlockList PRIVATE_RANGES #addAddress #addAddresses #addRange #addSubnet
        #addCIDR #addCIDRs #removeAddress #removeRange #removeSubnet #removeCIDR #check #clear
        #toJSON #fromJSON #rules #size #@nodejs.util.inspect.custom`,
    },
    SocketAddress: {
      pure: `isSocketAddress parse #address #port #family #flowlabel #toJSON
        #@nodejs.util.inspect.custom`,
    },
    BoundSocket: { simulated: '#address #fd #close #isPipe #@dispose' },
    Server: {
      simulated: `#_listen2 #listen #listening #address #getConnections #close
        #_emitCloseIfDrained #_setupWorker #ref #unref #@asyncDispose #@nodejs.rejection`,
    },
    Socket: {
      simulated: `#_unrefTimer #_final #setTimeout #_onTimeout #setNoDelay #setKeepAlive
        #setTypeOfService #getTypeOfService #address #_connecting #pending #readyState
        #bufferSize #_read #end #resetAndDestroy #pause #resume #read #destroySoon #_destroy
        #_reset #_getpeername #bytesRead #remoteAddress #remoteFamily #remotePort #_getsockname
        #localAddress #localPort #localFamily #_writeGeneric #_writev #_write #_bytesDispatched
        #bytesWritten #connect #ref #unref #_handle`,
    },
  },
  perf_hooks: {
    '': {
      simulated: `Performance PerformanceEntry PerformanceMark PerformanceMeasure
        PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming
        monitorEventLoopDelay eventLoopUtilization timerify createSlidingWindowHistogram
        performance`,
      pure: 'constants createHistogram importHistogram',
    },
    Performance: {
      simulated: `#clearMarks #clearMeasures #clearResourceTimings #getEntries #getEntriesByName
        #getEntriesByType #mark #measure #now #setResourceTimingBufferSize #timeOrigin #toJSON
        #eventLoopUtilization #nodeTiming #markResourceTiming #timerify
        #onresourcetimingbufferfull #@nodejs.util.inspect.custom #@toStringTag`,
    },
    PerformanceEntry: {
      simulated: `#name #entryType #startTime #duration #toJSON #@nodejs.util.inspect.custom`,
    },
    PerformanceMark: { simulated: '#detail #toJSON #@toStringTag' },
    PerformanceMeasure: { simulated: '#detail #toJSON #@toStringTag' },
    PerformanceObserver: {
      simulated: `supportedEntryTypes #observe #disconnect #takeRecords
        #@nodejs.util.inspect.custom #@toStringTag`,
    },
    PerformanceObserverEntryList: {
      simulated: `#getEntries #getEntriesByType #getEntriesByName #@nodejs.util.inspect.custom
        #@toStringTag`,
    },
    PerformanceResourceTiming: {
      simulated: `#name #startTime #duration #initiatorType #workerStart #redirectStart
        #redirectEnd #fetchStart #domainLookupStart #domainLookupEnd #connectStart #connectEnd
        #secureConnectionStart #nextHopProtocol #requestStart #finalResponseHeadersStart
        #firstInterimResponseStart #responseStart #responseEnd #encodedBodySize
        #decodedBodySize #transferSize #deliveryType #responseStatus #renderBlockingStatus
        #contentType #contentEncoding #toJSON #@toStringTag`,
    },
    performance: {},
  },
  readline: {
    '': {
      simulated: `Interface clearLine clearScreenDown createInterface cursorTo emitKeypressEvents
        moveCursor promises`,
    },
    Interface: {
      simulated: `#question #_decoder #_line_buffer #_oldPrompt #_previousKey #_prompt
        #_questionCallback #_sawKeyPress #_sawReturnAt #_setRawMode #_onLine #_writeToOutput
        #_addHistory #_refreshLine #_normalWrite #_insertString #_tabComplete #_wordLeft
        #_wordRight #_deleteLeft #_deleteRight #_deleteWordLeft #_deleteWordRight
        #_deleteLineLeft #_deleteLineRight #_line #_historyNext #_historyPrev #_getDisplayPos
        #_getCursorPos #_moveCursor #_ttyWrite`,
    },
    promises: { simulated: 'Interface Readline createInterface' },
    'promises.Interface': { simulated: '#question' },
    'promises.Readline': {
      simulated: `#cursorTo #moveCursor #clearLine #clearScreenDown #commit #rollback`,
    },
    'Interface.__proto__': {
      simulated: `#columns #setPrompt #getPrompt #setupHistoryManager #prompt #close #pause
        #resume #write #clearLine #getCursorPos #@asyncIterator #@dispose`,
    },
    'Interface.__proto__.__proto__': {},
  },
  timers: {
    '': {
      simulated: `setTimeout clearTimeout setImmediate clearImmediate setInterval clearInterval
        promises`,
    },
    promises: { simulated: 'setTimeout setImmediate setInterval scheduler' },
    'promises.scheduler': {},
    'promises.scheduler.__proto__': { simulated: 'yield wait' },
  },
  undici: {
    Headers: {
      simulated: `#append #delete #get #has #set #getSetCookie #keys #values #entries #forEach
        #@nodejs.util.inspect.custom #@iterator #@toStringTag`,
    },
    Request: {
      simulated: `#method #url #headers #destination #referrer #referrerPolicy #mode #credentials
        #cache #redirect #integrity #keepalive #isReloadNavigation #isHistoryNavigation #signal
        #body #bodyUsed #duplex #clone #blob #arrayBuffer #text #json #formData #bytes
        #textStream #attribute #@nodejs.util.inspect.custom #@toStringTag`,
    },
    Response: {
      simulated: `error json redirect #type #url #redirected #status #ok #statusText #headers
        #body #bodyUsed #clone #blob #arrayBuffer #text #json #formData #bytes #textStream
        #@nodejs.util.inspect.custom #@toStringTag`,
    },
    FormData: {
      simulated: `#append #delete #get #getAll #has #set #keys #values #entries #forEach
        #@nodejs.util.inspect.custom #@iterator #@toStringTag`,
    },
    WebSocket: {
      simulated: `#close #send #readyState #bufferedAmount #url #extensions #protocol #onopen
        #onerror #onclose #onmessage #binaryType #@nodejs.ref #@nodejs.unref #@toStringTag`,
    },
    CloseEvent: { simulated: '#wasClean #code #reason #@toStringTag' },
    ErrorEvent: { simulated: '#message #filename #lineno #colno #error #@toStringTag' },
  },
  zlib: {
    '': {
      simulated: `crc32 crc32c Deflate Inflate Gzip Gunzip DeflateRaw InflateRaw Unzip
        BrotliCompress BrotliDecompress ZstdCompress ZstdDecompress deflate deflateSync gzip
        gzipSync deflateRaw deflateRawSync unzip unzipSync inflate inflateSync gunzip
        gunzipSync inflateRaw inflateRawSync brotliCompress brotliCompressSync brotliDecompress
        brotliDecompressSync zstdCompress zstdCompressSync zstdDecompress zstdDecompressSync
        createDeflate createInflate createDeflateRaw createInflateRaw createGzip createGunzip
        createUnzip createBrotliCompress createBrotliDecompress createZstdCompress
        createZstdDecompress codes ZipEntry ZipFile ZipBuffer createZipArchive
        createZipArchiveSync zipFiles getMaxZipContentSize setMaxZipContentSize`,
      pure: 'constants',
    },
    Deflate: {},
    Inflate: {},
    Gzip: {},
    Gunzip: {},
    DeflateRaw: {},
    InflateRaw: {},
    Unzip: {},
    BrotliCompress: {},
    BrotliDecompress: {},
    ZstdCompress: {},
    ZstdDecompress: {},
    ZipEntry: { simulated: 'read create createSync createStream createSymlink @hasInstance' },
    ZipFile: { simulated: 'open openSync @hasInstance' },
    ZipBuffer: { simulated: '@hasInstance' },
    'Deflate.__proto__': { simulated: '#params' },
    'BrotliCompress.__proto__': {},
    'ZstdCompress.__proto__': {},
    'ZipEntry.__proto__': {
      simulated: `read create createSync createStream createSymlink #compressed #method #flags
        #crc32 #name #nameBuffer #comment #size #compressedSize #modified #mode #isSymlink
        #isFile #isDirectory #content #contentSync #contentIterator #rawContent #rawContentSync
        #rawContentIterator #@iterator #@asyncIterator #@dispose #@asyncDispose`,
    },
    'ZipFile.__proto__': {
      simulated: `open openSync #writable #comment #has #get #getSync #stream #addEntry #add
        #addEntrySync #addSync #delete #deleteSync #compact #compactSync #keys #values
        #valuesSync #entries #entriesSync #size #forEach #forEachSync #close #closeSync
        #@asyncIterator #@iterator #@toStringTag #@asyncDispose #@dispose`,
    },
    'ZipBuffer.__proto__': {
      simulated: `#writable #comment #has #get #addEntry #add #addSync #delete #clear #keys
        #values #entries #size #forEach #toBuffer #toBufferSync #@iterator #@toStringTag
        #@dispose`,
    },
    'Deflate.__proto__.__proto__': {
      simulated: `#_closed #reset #_flush #_final #flush #close #_destroy #_transform
        #_processChunk`,
    },
  },
};
