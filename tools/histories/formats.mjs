// Converts JSON Lines events to the formats of other tools that `splitbrain export` does not write.

const edn = (value) => {
  if (value === null || value === undefined) return 'nil';
  return Array.isArray(value) ? `[${value.map(edn).join(' ')}]` : JSON.stringify(value);
};
/** Formats a micro-operation, whose function is a keyword in EDN. */
const micro = ([f, key, value]) => `[:${f} ${edn(key)} ${edn(value)}]`;
const valueOf = ({ f, value }) => (f === 'txn' ? `[${value.map(micro).join(' ')}]` : edn(value));
const errorOf = ({ error }) => (error === undefined ? [] : [`:${error}`]);
/** Copies the argument into each completion that has no value, as Jepsen clients do. */
const withArguments = (events) => {
  const invoked = new Map();
  return events.map((event) => {
    if (event.type === 'invoke') invoked.set(event.process, event.value);
    return { ...event, value: event.value ?? invoked.get(event.process) ?? null };
  });
};
const textLine = (event) =>
  [event.process, `:${event.type}`, `:${event.f}`, valueOf(event), ...errorOf(event)].join('\t');
const formatTime = (us) =>
  new Date(us / 1000).toISOString().replace('T', ' ').replace('.', ',').slice(0, -1);

const map = (event, fields) => `{${fields(event).join(', ')}}`;
const head = ({ process, type, f }) => [`:process ${process}`, `:type :${type}`, `:f :${f}`];

export const FORMATS = {
  /** A JSON array with one event per line. */
  jsonArray: (events) => `[\n  ${events.map((event) => JSON.stringify(event)).join(',\n  ')}\n]\n`,
  /** Jepsen's `history.edn`, with times in nanoseconds. */
  historyEdn: (events) =>
    withArguments(events)
      .map((event, index) =>
        map(event, (e) => [
          ...head(e),
          `:value ${valueOf(e)}`,
          `:time ${e.time * 1000}`,
          `:index ${index}`,
          ...errorOf(e).map((error) => `:error ${error}`),
        ]),
      )
      .join('\n') + '\n',
  /** Jepsen's `history.txt`. */
  historyText: (events) =>
    withArguments(events)
      .map((event) => `${textLine(event)}\n`)
      .join(''),
  /** The current format of Jepsen's `jepsen.log`. */
  jepsenLog: (events) =>
    withArguments(events)
      .map(
        (event) =>
          `${formatTime(event.time)}{GMT}\tINFO\t[jepsen worker ${event.process}] jepsen.util: ${textLine(event)}\n`,
      )
      .join(''),
  /**
   * Jepsen's 2014 log format, in which a failed cas found another value and an unknown outcome has
   * no value.
   */
  oldJepsenLog: (events) =>
    withArguments(events)
      .map(({ error: _, ...event }) =>
        event.type === 'info'
          ? `INFO  jepsen.util - ${event.process}\t:info\t:${event.f}\t:timed-out\n`
          : `INFO  jepsen.util - ${textLine(event)}\n`,
      )
      .join(''),
  /** Porcupine's key-value logs, which have a separate `:key` field. */
  keyValueLog: (events) =>
    withArguments(events)
      .map((event) => map(event, (e) => [...head(e), `:key ${edn(e.key)}`, `:value ${valueOf(e)}`]))
      .join('\n') + '\n',
};
