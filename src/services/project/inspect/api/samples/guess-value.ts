import { UniqueText } from '../placeholders.ts';
import { SAMPLE_PASSWORD, sampleFormat, splitWords } from './formats.ts';

// Each pattern is matched against the words of a name, in lower case and separated by spaces.

const BOOLEAN =
  /^(?:is|has|can|should|allow|enable|accept|agree|remember) |\b(?:done|completed?|active|published|enabled|disabled|verified|visible|public|private|featured|archived|approved|available|paid|pinned|read|favou?rited?|accepted|subscribed|remember|in stock)$/;
const ID = /\bid$/;
const NUMBERS: readonly (readonly [RegExp, number])[] = [
  [/\b(?:lat|latitude)$/, 48],
  [/\b(?:lng|lon|long|longitude)$/, 11],
  [/\bage$/, 30],
  [/\byear$/, 2026],
  [/\b(?:rating|stars|score)$/, 4],
  [/\b(?:limit|per page|page size)$/, 10],
  [
    /\bid$|^(?:num|number of) |(?:amount|price|quantity)$|\b(?:cents|qty|count|total|stock|cost|balance|fee|salary|budget|discount|percent(?:age)?|weight|height|width|length|duration|capacity|position|rank|index|page|offset|month|points|credits|seats|guests|pages|likes|views|votes|ms|seconds|minutes|hours|days|nights|years)$/,
    1,
  ],
];
const FORMATS: readonly (readonly [RegExp, string])[] = [
  [/e ?mail(?: address)?$/, 'email'],
  [/\b(?:uuid|guid)$/, 'uuid'],
  [/ur[il]$|\b(?:link|website|homepage|image|avatar|photo|picture|thumbnail|logo)$/, 'uri'],
  [/\b(?:(?:tele)?phone|mobile|tel)(?: ?(?:number|no))?$/, 'phone'],
  [/\bip(?: address)?$/, 'ipv4'],
  [/\b(?:host(?: ?name)?|domain)$/, 'hostname'],
  [/\b(?:birth(?: ?(?:day|date))?|dob)$/, 'date'],
  [
    /^date |\b(?:date|datetime|timestamp|deadline|due|until|expiry|expires|check (?:in|out))$|. (?:at|time)$/,
    'date-time',
  ],
];
const TEXTS: readonly (readonly [RegExp, string])[] = [
  [/pass ?word|^(?:pass|passwd|pwd)$/, SAMPLE_PASSWORD],
  [/\bcurrency(?: code)?$/, 'USD'],
  [/\bcountry(?: code)?$/, 'US'],
  [/\b(?:zip|(?:zip|post|postal) ?code)$/, '10001'],
  [/\bcolou?r$/, '#336699'],
  [/\b(?:lang|language)(?: code)?$/, 'en'],
  [/\blocale$/, 'en-US'],
  [/\btime ?zone$/, 'UTC'],
  [/\b(?:first|given) ?name$/, 'Ada'],
  [/\b(?:(?:last|family) ?name|surname)$/, 'Lovelace'],
  [/\bcity$/, 'Boston'],
  [/^time$/, '12:00'],
];
const OBJECT = /\b(?:metadata|meta|settings|preferences|attributes|properties|params|config)$/;
/** Words that end in `s`, but usually hold one value. */
const SINGULAR =
  /(?:ss|us|is|\b(?:os|sms|gps|news|series|species|alias|canvas|notes|details|remarks|instructions|contents|terms))$/;

/** Makes up a value for a field of this JSON type. Without a type, the name decides. */
export function guessValue(name: string, type?: string): unknown {
  const words = splitWords(name).join(' ');
  const number = NUMBERS.find(([pattern]) => pattern.test(words))?.[1];
  if (type === 'boolean') return true;
  if (type === 'number' || type === 'integer') return number ?? 1;
  if (type === 'array') return [guessScalar(toSingular(name))];
  if (type !== undefined && type !== 'object') return guessText(name);
  if (OBJECT.test(words)) return {};
  const isPlural = /. (?:list|array)$|\w\ws$/.test(words) && !SINGULAR.test(words);
  if (isPlural && number === undefined && !BOOLEAN.test(words)) return guessValue(name, 'array');
  return type === 'object' ? {} : guessScalar(name);
}

function guessScalar(name: string): unknown {
  const words = splitWords(name).join(' ');
  // These would hide the item from later requests.
  if (BOOLEAN.test(words)) return !/\b(?:disabled|archived|private|deleted)$/.test(words);
  return NUMBERS.find(([pattern]) => pattern.test(words))?.[1] ?? guessText(name);
}

export function guessText(name: string): string | UniqueText {
  const words = splitWords(name).join(' ');
  if (ID.test(words)) return '1';
  const format = FORMATS.find(([pattern]) => pattern.test(words))?.[1];
  return (
    (format === undefined ? undefined : sampleFormat(format, name)) ??
    TEXTS.find(([pattern]) => pattern.test(words))?.[1] ??
    NUMBERS.find(([pattern]) => pattern.test(words))?.[1].toString() ??
    new UniqueText(words.replaceAll(/[^a-z]/g, '').slice(0, 12) || 'text')
  );
}

/** Returns the name of one item of a list. */
export function toSingular(name: string): string {
  return name
    .replace(/(?<=.)(?:_?list|_?array)$/i, '')
    .replace(/ies$/, 'y')
    .replace(/(?<=ss|x|ch|sh)es$|(?<!s)s$/, '');
}
