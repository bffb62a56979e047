import { SETTING, type Settings } from '../../wire/index.ts';

/** The settings, in the order of the buffer that the Node.js library shares with the binding. */
const BUFFER_ORDER = [
  SETTING.headerTableSize,
  SETTING.enablePush,
  SETTING.initialWindowSize,
  SETTING.maxFrameSize,
  SETTING.maxConcurrentStreams,
  SETTING.maxHeaderListSize,
  SETTING.enableConnectProtocol,
];
const FLAGS = BUFFER_ORDER.length;
const CUSTOM_COUNT = FLAGS + 1;
const MAX_CUSTOM_SETTINGS = 10;
export const SETTINGS_LENGTH = CUSTOM_COUNT + 1 + 2 * MAX_CUSTOM_SETTINGS;

/** Returns the settings that are flagged as present in the buffer, followed by the custom ones. */
export function readSettings(buffer: Uint32Array): Settings {
  const known = BUFFER_ORDER.flatMap((setting, index) =>
    (buffer[FLAGS]! & (1 << index)) === 0 ? [] : [[setting, buffer[index]!] as const],
  ).sort(([a], [b]) => a - b);
  const custom = Array.from({ length: buffer[CUSTOM_COUNT]! }, (_, at) => {
    const index = CUSTOM_COUNT + 1 + 2 * at;
    return [buffer[index]!, buffer[index + 1]!] as const;
  });
  return [...known, ...custom];
}

export function writeSettings(buffer: Uint32Array, settings: ReadonlyMap<number, number>): void {
  const values = new Map(settings);
  for (const [index, setting] of BUFFER_ORDER.entries()) {
    buffer[index] = values.get(setting) ?? 0;
    values.delete(setting);
  }
  buffer[FLAGS] = (1 << FLAGS) - 1;
  const custom = [...values].slice(0, MAX_CUSTOM_SETTINGS);
  buffer[CUSTOM_COUNT] = custom.length;
  for (const [at, pair] of custom.entries()) buffer.set(pair, CUSTOM_COUNT + 1 + 2 * at);
}
