/** The names that `process.binding()` accepts in Node.js (DEP0111). */
const NAMES = new Set(
  (
    'async_wrap buffer cares_wrap config constants contextify crypto fs fs_event_wrap icu inspector ' +
    'js_stream os pipe_wrap process_wrap signal_wrap spawn_sync stream_wrap tcp_wrap tls_wrap ' +
    'tty_wrap udp_wrap url util uv v8 zlib'
  ).split(' '),
);

/**
 * Implements `process.binding()`. Older packages read a binding when they load and rarely use it,
 * so the members of one that is not simulated are rejected only when they are called.
 */
export function getLegacyBinding(
  name: string,
  getSimulated: (name: string) => unknown,
  reject: (feature: string, advice: string) => Error,
): unknown {
  try {
    return getSimulated(name);
  } catch (error) {
    if (!NAMES.has(name)) throw error;
  }
  const get = (_target: object, member: string | symbol): unknown =>
    function unsupported(): never {
      throw reject(
        `process.binding('${name}').${String(member)}`,
        'Use the public Node.js module.',
      );
    };
  return new Proxy({}, { get });
}
