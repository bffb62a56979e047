// Docker Compose reads an unquoted value as a Go number, boolean or time, and prints that as text.
import type { Scalar } from 'yaml';

const INTEGER = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|[1-9]\d*|0)$/i;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;
const TIME =
  /^(\d{4})-(\d\d?)-(\d\d?)(?:([Tt ])(\d\d?):(\d\d?):(\d\d?)(\.\d+)?(Z|[-+]\d\d:\d\d)?)?$/;

/** Returns the text that a container gets: `1.1` for `1.10`, and `493` for `0755`. */
export function formatScalar({ value, source = String(value), type, tag }: Scalar): string {
  if (type !== 'PLAIN' || tag?.endsWith(':str') === true) return source;
  if (/^(?:True|TRUE|False|FALSE)$/.test(source)) return source.toLowerCase();
  const plain = /^[-+\d.]/.test(source) ? source.replaceAll('_', '') : source;
  const [, sign, digits] = INTEGER.exec(plain) ?? [];
  if (digits !== undefined) {
    const size = BigInt(digits.replace(/^0(?=\d)/, '0o'));
    if (size < 2n ** 64n) return String(sign === '-' ? -size : size);
  }
  if (FLOAT.test(plain) && Number.isFinite(Number(plain))) return formatFloat(Number(plain));
  return formatTime(source) ?? source;
}

function formatFloat(number: number): string {
  const [digits, exponent] = number.toExponential().split('e') as [string, string];
  if (Number(exponent) >= -4 && Number(exponent) < 6) return String(number);
  return `${digits}e${exponent[0]!}${exponent.slice(1).padStart(2, '0')}`;
}

function formatTime(source: string): string | undefined {
  const [, year, month, day, separator, hour, minute, second, fraction = '', zone] =
    TIME.exec(source) ?? [];
  // A time has a zone after `T`, and none after a space.
  if (year === undefined || (separator?.toUpperCase() === 'T') !== (zone !== undefined)) return;
  const pad = (digits = '0'): string => digits.padStart(2, '0');
  const date = `${year}-${pad(month)}-${pad(day)}`;
  const time = [hour, minute, second].map(pad).join(':');
  const parsed = new Date(`${date}T${time}Z`);
  if (Number.isNaN(parsed.getTime()) || !parsed.toISOString().startsWith(date)) return;
  const offset = zone === undefined || zone === 'Z' ? '+0000' : zone.replace(':', '');
  const name = offset === '+0000' ? 'UTC' : offset;
  return `${date} ${time}${fraction.replace(/\.?0*$/, '')} ${offset} ${name}`;
}
