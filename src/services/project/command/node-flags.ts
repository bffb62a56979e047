// Overview: Every flag of Node.js, by what a simulation does with it. A test compares these lists
// with the running release. A name that ends in `=` takes a value, which may be the next argument.
// Any other is a switch, in the spelling that changes the default.

import { ProjectError } from '../files/index.ts';

export type FlagClass = 'simulated' | 'no-effect' | 'refused';

const toNames = (text: string): string[] => text.match(/\S+/g)!.map((name) => `--${name}`);

/** The flags that Node.js parses itself. */
export const NODE_FLAGS: Readonly<Record<FlagClass, readonly string[]>> = {
  simulated: toNames(`
    conditions= dns-result-order= enable-source-maps env-file= env-file-if-exists=
    experimental-eventsource import= no-deprecation require= run= title=`),
  // They tune memory, restart on a change, select certificate stores that a simulated machine does
  // not have, or produce diagnostic output. `applyFlags` sets what a program can read of them.
  'no-effect': toNames(`
    cpu-prof cpu-prof-dir= cpu-prof-interval= cpu-prof-name= diagnostic-dir= disable-warning=
    disable-wasm-trap-handler experimental-inspector-network-resource experimental-network-inspection
    experimental-print-required-tla experimental-storage-inspection experimental-worker-inspection
    heap-prof heap-prof-dir= heap-prof-interval= heap-prof-name= heapsnapshot-near-heap-limit=
    heapsnapshot-signal= inspect inspect-brk inspect-port= inspect-publish-uid= inspect-wait
    max-old-space-size-percentage= no-extra-info-on-fatal-exception
    no-node-snapshot no-warnings no-worker-snapshot redirect-warnings= report-compact report-dir=
    report-exclude-env report-exclude-network report-filename= report-on-fatalerror report-on-signal
    report-signal= report-uncaught-exception stack-trace-limit= trace-deprecation trace-env
    trace-env-js-stack trace-env-native-stack trace-event-categories= trace-event-file-pattern=
    trace-exit trace-promises trace-require-module= trace-sigint trace-sync-io trace-tls
    trace-uncaught trace-warnings track-heap-objects use-bundled-ca use-largepages= use-openssl-ca
    use-system-ca v8-pool-size= watch watch-kill-signal= watch-path= watch-preserve-output`),
  // `readFlags` makes an exception for some loaders, and for `--unhandled-rejections=throw`.
  refused: toNames(`
    allow-addons allow-child-process allow-ffi allow-fs-read= allow-fs-vfs allow-fs-write=
    allow-inspector allow-net allow-openssl-store allow-wasi allow-worker bench bench-isolation=
    bench-name-pattern= bench-reporter= bench-reporter-destination= bench-samples= bench-warmup=
    build-sea= build-snapshot build-snapshot-config= check completion-bash config-file= debug
    debug-arraybuffer-allocations debug-brk disable-proto= disable-sigusr1 enable-fips
    enable-fips-indicator-events entry-url eval= experimental-bench
    experimental-import-meta-resolve experimental-import-text experimental-loader=
    experimental-package-map= experimental-sea-config= experimental-shadow-realm
    experimental-stream-iter experimental-strip-private-modules experimental-test-coverage
    experimental-test-module-mocks experimental-test-tag-filter= experimental-vfs
    experimental-vm-modules experimental-web-worker expose-internals force-context-aware force-fips
    force-node-api-uncaught-exceptions-policy frozen-intrinsics help icu-data-dir= input-type=
    insecure-http-parser inspect-brk-node interactive localstorage-file= max-http-header-size=
    network-family-autoselection-attempt-timeout= no-addons no-async-context-frame
    no-experimental-addon-modules no-experimental-detect-module no-experimental-ffi
    no-experimental-global-navigator no-experimental-repl-await no-experimental-require-module
    no-experimental-sqlite no-experimental-websocket no-experimental-webstorage
    no-force-async-hooks-checks no-global-search-paths no-network-family-autoselection
    no-require-module no-strip-types
    openssl-config= openssl-legacy-provider openssl-shared-config pending-deprecation permission
    permission-audit preserve-symlinks preserve-symlinks-main print process-timeout= prof-process
    report-on-process-timeout secure-heap= secure-heap-min= security-revert= snapshot-blob= test
    test-concurrency= test-coverage-branches= test-coverage-exclude= test-coverage-functions=
    test-coverage-include= test-coverage-include-all test-coverage-lines= test-forbid-only
    test-force-exit test-global-setup= test-isolation= test-name-pattern= test-only
    test-random-seed= test-randomize test-reporter= test-reporter-destination= test-rerun-failures=
    test-shard= test-skip-pattern= test-timeout= test-udp-no-try-send test-update-snapshots
    throw-deprecation tls-cipher-list= tls-keylog= tls-max-v1.2 tls-max-v1.3 tls-min-v1.0
    tls-min-v1.1 tls-min-v1.2 tls-min-v1.3 unhandled-rejections= use-env-proxy v8-options
    verify-base-objects version vfs-load= zero-fill-buffers`),
};

/** Node.js accepts and ignores these, so they count as simulated. They have no `--no-` form. */
export const OBSOLETE_FLAGS: readonly string[] = toNames(`
  experimental-abortcontroller experimental-dtls experimental-fetch experimental-global-customevent
  experimental-global-webcrypto experimental-json-modules experimental-modules experimental-quic
  experimental-report experimental-specifier-resolution experimental-test-snapshots
  experimental-top-level-await experimental-wasi-unstable-preview1 experimental-wasm-modules
  experimental-worker http-parser napi-modules node-memory-debug`);

/** The options of V8 that have no effect. All others are refused. A value must follow the `=`. */
export const V8_FLAGS: readonly string[] = toNames(`
  gc-interval= initial-heap-size= initial-old-space-size= interpreted-frames-native-stack
  max-heap-size= max-old-space-size= max-semi-space-size= min-semi-space-size= optimize-for-size
  perf-basic-prof perf-basic-prof-only-functions perf-prof perf-prof-unwinding-info prof stack-size=
  trace-deopt trace-gc trace-gc-ignore-scavenger trace-gc-nvp trace-gc-verbose trace-opt`);

/** The other options of V8 that Node.js documents. */
export const REFUSED_V8_FLAGS: readonly string[] = toNames(`
  abort-on-uncaught-exception disallow-code-generation-from-strings enable-etw-stack-walking
  expose-gc harmony-shadow-realm jitless`);

/** The flags above that a simulation accepts, but that Node.js does not allow in `NODE_OPTIONS`. */
export const COMMAND_LINE_FLAGS: readonly string[] = toNames(`
  env-file env-file-if-exists experimental-inspector-network-resource
  experimental-network-inspection experimental-storage-inspection experimental-test-snapshots
  experimental-worker-inspection gc-interval initial-heap-size initial-old-space-size
  min-semi-space-size optimize-for-size prof run stack-size trace-deopt trace-gc
  trace-gc-ignore-scavenger trace-gc-nvp trace-gc-verbose trace-opt`);

export const FLAG_ALIASES: Readonly<Record<string, string>> = {
  '-C': '--conditions',
  '-c': '--check',
  '-e': '--eval',
  '-h': '--help',
  '-i': '--interactive',
  '-p': '--print',
  '-pe': '--print',
  '-r': '--require',
  '-v': '--version',
  '--debug-port': '--inspect-port',
  '--enable-network-family-autoselection': '--network-family-autoselection',
  '--es-module-specifier-resolution': '--experimental-specifier-resolution',
  '--experimental-config-file': '--config-file',
  '--experimental-default-config-file': '--config-file',
  '--experimental-strip-types': '--strip-types',
  '--experimental-test-isolation': '--test-isolation',
  '--loader': '--experimental-loader',
  '--report-directory': '--report-dir',
  '--security-reverts': '--security-revert',
  '--trace-events-enabled': '--trace-event-categories',
  '--webstorage': '--experimental-webstorage',
};

const CLASSES = new Map(
  Object.entries(NODE_FLAGS).flatMap(([kind, names]) =>
    names.map((name) => [name, kind as FlagClass] as const),
  ),
);
/** These bring a default value, so the next argument is not theirs. */
const WITH_DEFAULT = /config-file$|^--trace-events-enabled$/;

/** The flags of `node` whose value may be the next argument, separated by spaces. */
export const VALUED_NODE_FLAGS: string = [
  ...CLASSES.keys().map((name) => name.replace(/=$/, '')),
  ...Object.keys(FLAG_ALIASES),
]
  .filter((name) => CLASSES.has(`${FLAG_ALIASES[name] ?? name}=`) && !WITH_DEFAULT.test(name))
  .flatMap((name) => [name, name.replaceAll(/(?<=\w)-/g, '_')])
  .join(' ');

/** Returns the long name of a flag, with `-` for `_`. */
export function normalizeFlag(written: string): string {
  const name = written.replaceAll('_', '-');
  const negated = name.startsWith('--no-') ? FLAG_ALIASES[negateFlag(name)] : undefined;
  return negated === undefined ? (FLAG_ALIASES[name] ?? name) : negateFlag(negated);
}

export function negateFlag(name: string): string {
  return name.startsWith('--no-') ? `--${name.slice('--no-'.length)}` : `--no-${name.slice(2)}`;
}

/**
 * Classifies a flag by its long name. Returns null for one that is on no list.
 * @throws ProjectError if Node.js would reject its value.
 */
export function classifyFlag(name: string, value: string): FlagClass | null {
  const valued = CLASSES.get(`${name}=`);
  if (valued === 'refused' || REFUSED_V8_FLAGS.includes(name)) return 'refused';
  const isSize = V8_FLAGS.includes(`${name}=`);
  const isValid = isSize
    ? /^\d+$/.test(value)
    : name === '--dns-result-order'
      ? /^(?:verbatim|ipv[46]first)$/.test(value)
      : valued === undefined || value !== '' || name === '--trace-event-categories';
  if (!isValid)
    throw new ProjectError(
      `Node.js rejects the flag ${name} ${value === '' ? 'without a value' : `with the value "${value}"`}`,
      isSize ? `Write a number after "=", as in ${name}=512.` : 'Correct the value.',
    );
  if (isSize || V8_FLAGS.includes(name)) return 'no-effect';
  // The opposite of a listed switch asks for the default.
  const isDefault = OBSOLETE_FLAGS.includes(name) || CLASSES.has(negateFlag(name));
  return valued ?? CLASSES.get(name) ?? (isDefault ? 'simulated' : null);
}
