/**
 * The internal APIs that the Node.js library refers to and splitbrain lacks, grouped by why that is
 * acceptable.
 */
const BY_REASON: Readonly<Record<string, readonly string[]>> = {
  'used only on Windows': [
    "internalBinding('fs').handleToFd",
    "internalBinding('os').getOSInformation",
    "internalBinding('tcp_wrap').TCP#setPendingInstances",
    "internalBinding('tcp_wrap').TCP#setSimultaneousAccepts",
  ],
  'used only for pipes and inherited descriptors': [
    "internalBinding('tcp_wrap').TCP#fchmod",
    "internalBinding('tcp_wrap').TCP#open",
    "internalBinding('tcp_wrap').TCP#setBlocking",
  ],
  'Node.js has a fallback': [
    "internalBinding('http_parser').HTTPParser#consume",
    "internalBinding('http_parser').HTTPParser#unconsume",
    "internalBinding('uv').errmap",
  ],
  'used only by parts of internal/util and internal/errors that the simulated modules do not call':
    [
      "internalBinding('profiler')",
      "internalBinding('util').isArrayBufferDetached",
      "require('internal/modules/helpers')",
      "require('internal/process/execution')",
      "require('internal/process/warning')",
      "require('internal/source_map/source_map_cache')",
      "require('internal/url').pathToFileURL",
      "require('internal/util/colors')",
    ],
  'used to retry after errors that simulated files do not have': ["internalBinding('util').sleep"],
  'needs --experimental-stream-iter': [
    "require('internal/streams/iter/pull')",
    "require('internal/streams/iter/utils')",
  ],
};

/** Maps each known gap to its reason. */
export const KNOWN_GAPS: ReadonlyMap<string, string> = new Map(
  Object.entries(BY_REASON).flatMap(([reason, parts]) => parts.map((part) => [part, reason])),
);
