import { EPOCH_MS } from '../../../../../sim/index.ts';
import { UniqueText } from '../placeholders.ts';

const DAY_MS = 86_400_000;
/** Far enough from the start of the simulated clock that no run reaches it. */
const START_MS = EPOCH_MS + 151.5 * DAY_MS;
const END_MS = START_MS + 7 * DAY_MS;
const BIRTH_MS = Date.UTC(1990, 0, 15, 12);
const END_WORD =
  /\b(?:ends?|ending|until|till|due|to|before|deadline|expir\w+|out|checkout|return|finish\w*|max)\b/;
const BIRTH_WORD = /\b(?:birth\w*|born|dob)\b/;

const DATE = String.raw`\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])`;
const TIME = String.raw`\d\d:\d\d:\d\d(?:\.\d+)?`;
const ZONE = String.raw`(?:Z|[+-]\d\d:?\d\d)`;

export const SAMPLE_UUID = '00000000-0000-4000-8000-000000000001';
export const SAMPLE_PASSWORD = 'Secret-password-1';

type Format = readonly [sample: string | UniqueText | null, syntax?: RegExp];

/** By name, in lower case and without punctuation. The samples of dates depend on the field. */
const FORMATS: Readonly<Record<string, Format>> = {
  email: [new UniqueText('user', '@example.com'), /^[\w.+-]+@[\w-]+(?:\.[\w-]+)+$/],
  password: [SAMPLE_PASSWORD],
  uuid: [SAMPLE_UUID, /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i],
  objectid: ['000000000000000000000001', /^[\da-f]{24}$/i],
  ulid: ['01J00000000000000000000001', /^[\dA-Z]{26}$/i],
  cuid: ['c000000000000000000000001', /^c[^\s-]{8,}$/i],
  date: [null, new RegExp(`^${DATE}$`)],
  datetime: [null, new RegExp(`^${DATE}T${TIME}${ZONE}$`, 'i')],
  time: ['12:00:00Z', new RegExp(`^${TIME}${ZONE}?$`, 'i')],
  duration: ['PT1H', /^P(?=.*\d)[\dYMWDTHS.]*[YMWDHS]$/],
  uri: ['https://example.com/', /^[a-z][a-z\d+.-]*:\S+$/i],
  urireference: ['/items/1', /^\S*$/],
  hostname: ['example.com', /^[a-z\d][a-z\d.-]*$/i],
  ipv4: ['192.0.2.1', /^(?:\d{1,3}\.){3}\d{1,3}$/],
  ipv6: ['2001:db8::1', /^[\da-f]*:[\da-f:.]+$/i],
  phone: ['+12025550123', /^\+?[\d ().-]{5,}$/],
  byte: ['dGV4dA==', /^(?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?$/],
  jsonpointer: ['/name', /^(?:\/|$)/],
  decimal: ['1', /^-?\d+(?:\.\d+)?$/],
};
const ALIASES: Readonly<Record<string, string>> = {
  url: 'uri',
  iri: 'uri',
  guid: 'uuid',
  uuid4: 'uuid',
  idnemail: 'email',
  mongoid: 'objectid',
  e164: 'phone',
  tel: 'phone',
  phonenumber: 'phone',
  base64: 'byte',
  ip: 'ipv4',
  isodatetime: 'datetime',
  int64: 'decimal',
  int32: 'decimal',
};

function normalize(format: string): string {
  const name = format.toLowerCase().replaceAll(/[^a-z\d]/g, '');
  return Object.hasOwn(ALIASES, name) ? ALIASES[name]! : name;
}

function findFormat(format: string): Format | undefined {
  const name = normalize(format);
  return Object.hasOwn(FORMATS, name) ? FORMATS[name] : undefined;
}

/** Any text matches an unknown format. */
export function matchesFormat(text: string, format: string): boolean {
  return findFormat(format)?.[1]?.test(text) ?? true;
}

/** Returns undefined for an unknown format. */
export function sampleFormat(format: string, field: string): string | UniqueText | undefined {
  const sample = findFormat(format)?.[0];
  if (sample !== null) return sample;
  return normalize(format) === 'date' ? sampleDate(field).slice(0, 10) : sampleDate(field);
}

function sampleDate(field: string): string {
  const words = splitWords(field).join(' ');
  const timeMs = BIRTH_WORD.test(words) ? BIRTH_MS : END_WORD.test(words) ? END_MS : START_MS;
  return new Date(timeMs).toISOString().replace('.000', '');
}

/** Moves the date of an example into the future, because a service may refuse one in the past. */
export function postponeDate(example: string, field: string): string {
  const day = sampleDate(field).slice(0, 10);
  const isDate = new RegExp(`^${DATE}(?:$|[T ]\\d)`).test(example);
  const isBirth = BIRTH_WORD.test(splitWords(field).join(' '));
  return isDate && !isBirth && example < day ? day + example.slice(10) : example;
}

/** Splits a name in any usual case into words in lower case. */
export function splitWords(name: string): string[] {
  return (
    name
      .replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, ' ')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  );
}
