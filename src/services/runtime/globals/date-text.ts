// Reads and writes the local date strings of V8, in any time zone.

import { HostDate } from '../../../sim/host/index.ts';
import type { TimeZone } from '../../../util/index.ts';

const { parse } = HostDate;
/** Unlike all other forms without a zone, this one means UTC. */
const ISO_DATE = /^(?:\d{4}|[+-]\d{6})(?:-(?:0[1-9]|1[0-2])(?:-(?:0[1-9]|[12]\d|3[01]))?)?$/;
const ISO_LOCAL_TIME = /^[\d+-]+T[\d:.]+$/i;
/** The name of a zone after a number, or an offset after the time. */
const ZONE = /\d.*(?<![a-z])(?:z|utc?|gmt|[ecmp][sd]t)(?![a-z])|:\d.*[+-]\d/is;
const COMMENTS = /\([^)]*(?:\)+|$)/g;

/** `Date.parse`. V8 only gets text with a zone, so that the host's is never used. */
export function parseDateMs(text: string, zone: TimeZone): number {
  const ms = parse(text);
  if (Number.isNaN(ms) || ISO_DATE.test(text)) return ms;
  const plain = text.replaceAll(COMMENTS, ' ');
  if (ZONE.test(plain)) return ms;
  return zone.toUtcMs(parse(ISO_LOCAL_TIME.test(plain) ? `${plain}Z` : `${plain} UTC`));
}

/** `Sun Mar 29 2026`. */
export function formatLocalDate(utcMs: number, zone: TimeZone): string {
  const [weekday, day, month, year] = splitLocalTime(utcMs, zone);
  return [weekday, month, day, year].join(' ');
}

/** `03:00:00 GMT+0200 (Central European Summer Time)`. */
export function formatLocalTime(utcMs: number, zone: TimeZone): string {
  const offsetMs = zone.getOffsetMs(utcMs);
  const minutes = Math.floor(Math.abs(offsetMs) / 60_000);
  const digits = String(Math.floor(minutes / 60) * 100 + (minutes % 60)).padStart(4, '0');
  const time = splitLocalTime(utcMs, zone)[4]!;
  return `${time} GMT${offsetMs < 0 ? '-' : '+'}${digits} (${zone.getLongName(utcMs)})`;
}

function splitLocalTime(utcMs: number, zone: TimeZone): string[] {
  return new HostDate(zone.toLocalMs(utcMs)).toUTCString().split(/,? /);
}
