import type { BigIntStats, Dirent, Stats } from 'node:fs';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns a call's result or error as plain data, for comparing the real `fs` with the simulated
 * one.
 */
export function captureOutcome(call: () => unknown): unknown {
  try {
    return { value: plain(call()) };
  } catch (error) {
    return { error: plain(error) };
  }
}

/**
 * Omits what differs between disks: inode and device numbers, owners, timestamps and block counts.
 */
export function plain(value: unknown): unknown {
  if (value instanceof Error) {
    const { name, message } = value;
    return { name, message, ...(value as unknown as Fields) };
  }
  if (isDirent(value)) return `${value.name} in ${value.parentPath}: ${typeOf(value)}`;
  if (isStats(value)) {
    const { mode, nlink, size } = value;
    const links = value.isDirectory() ? 'folder' : nlink;
    return { mode, links, size: value.isDirectory() ? 'folder' : size, type: typeOf(value) };
  }
  if (Buffer.isBuffer(value)) return `bytes ${value.toString('latin1')}`;
  if (Array.isArray(value)) return value.map(plain);
  return value;
}

function isDirent(value: unknown): value is Dirent {
  return typeof value === 'object' && value !== null && 'parentPath' in value;
}

function isStats(value: unknown): value is Stats | BigIntStats {
  return typeof value === 'object' && value !== null && 'nlink' in value;
}

function typeOf(entry: Dirent | Stats | BigIntStats): string {
  return entry.isFile() ? 'file' : entry.isDirectory() ? 'folder' : 'link';
}
