import { SETTING, type Settings } from '../../services/wire/http2/frames.ts';

/** The settings, in the order of the buffer that the Node.js library shares with the binding. */
const PLACES = [
  SETTING.headerTableSize,
  SETTING.enablePush,
  SETTING.initialWindowSize,
  SETTING.maxFrameSize,
  SETTING.maxConcurrentStreams,
  SETTING.maxHeaderListSize,
  SETTING.enableConnectProtocol,
];
const FLAGS = PLACES.length;
const OTHERS = FLAGS + 1;
const MOST_OTHERS = 10;
export const SETTINGS_LENGTH = OTHERS + 1 + 2 * MOST_OTHERS;

/** Returns the settings that are flagged as present in the buffer, followed by the custom ones. */
export function readSettings(buffer: Uint32Array): Settings {
  const known = PLACES.flatMap((setting, place) =>
    (buffer[FLAGS]! & (1 << place)) === 0 ? [] : [[setting, buffer[place]!] as const],
  ).sort(([a], [b]) => a - b);
  const others = Array.from({ length: buffer[OTHERS]! }, (_, at) => {
    const place = OTHERS + 1 + 2 * at;
    return [buffer[place]!, buffer[place + 1]!] as const;
  });
  return [...known, ...others];
}

export function writeSettings(buffer: Uint32Array, settings: ReadonlyMap<number, number>): void {
  const values = new Map(settings);
  for (const [place, setting] of PLACES.entries()) {
    buffer[place] = values.get(setting) ?? 0;
    values.delete(setting);
  }
  buffer[FLAGS] = (1 << FLAGS) - 1;
  const others = [...values].slice(0, MOST_OTHERS);
  buffer[OTHERS] = others.length;
  for (const [at, pair] of others.entries()) buffer.set(pair, OTHERS + 1 + 2 * at);
}
