// A link names listed scenarios (`#run=a&run=b`), or holds them as compressed JSON (`#data=...`).
// It is only ever validated as a scenario of a built-in protocol, and can refer to no code.

import { findClaim, type Chapter, type ScenarioDocument } from '../../search/index.ts';
import { isMapping } from '../../util/index.ts';
import { FormatError, LINK_FORMAT, upgradeLink } from '../../upgrade/index.ts';
import type { PlaygroundScenario } from '../../report/html/playground-data.ts';
import { decodeBase64, inflate } from '../data/unpack-text.ts';
import { getLanguage, t } from '../texts/translate.ts';
import type { Source } from './engine/jobs.ts';

const MAX_LINK_LENGTH = 16_000;
const MAX_JSON_BYTES = 200_000;
const MAX_SCENARIOS = 4;

function createSizeError(): RangeError {
  return new RangeError(
    t(
      'A link can have up to {n} characters and {n2} kB of scenarios, and this one has more. Share the saved file instead.',
      { n: MAX_LINK_LENGTH, n2: MAX_JSON_BYTES / 1_000 },
    ),
  );
}

export function formatRunLink(names: readonly string[]): string {
  return `#${names.map((name) => `run=${encodeURIComponent(name).replaceAll('%2F', '/')}`).join('&')}`;
}

/** Returns the end of a link: the id of the claim, if there is one, and the language. */
export function formatLessonParts(claim?: number): string {
  return `${claim === undefined ? '' : `&claim=${claim}`}${getLanguage() === 'en' ? '' : `&lang=${getLanguage()}`}`;
}

interface Link {
  readonly sources: readonly Source[];
  readonly atUs: number | null;
  /** The id of the claim, or 0. */
  readonly claim: number;
  /** The index of the step, or -1. */
  readonly step: number;
}

/** @throws RangeError if the link would be too large to open. */
export async function formatDataLink(
  documents: readonly ScenarioDocument[],
  atUs: number,
): Promise<string> {
  const json = new Blob([JSON.stringify({ format: LINK_FORMAT, scenarios: documents })]);
  const packed = await new Response(
    json.stream().pipeThrough(new CompressionStream('deflate-raw')),
  ).arrayBuffer();
  const base64 = btoa(
    Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(''),
  );
  const hash = `#data=${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}&at=${Math.floor(atUs)}`;
  if (hash.length > MAX_LINK_LENGTH || json.size > MAX_JSON_BYTES) throw createSizeError();
  return hash;
}

/**
 * Returns the scenarios of a link, and the moment at which to show them. The guide has none.
 * @throws Error with a message for the reader.
 */
export async function parseLink(
  hash: string,
  listed: readonly PlaygroundScenario[],
  chapters: readonly Chapter[] = [],
): Promise<Link> {
  if (hash.length > MAX_LINK_LENGTH) throw createSizeError();
  const parts = new URLSearchParams(hash.slice(1));
  const [data, at] = [parts.get('data'), parts.get('at')];
  if (
    [...parts.keys()].some(
      (key) => !['run', 'data', 'at', 'lang', 'claim', 'step'].includes(key),
    ) ||
    ['at', 'claim', 'step'].some((key) => !/^\d{1,15}$/.test(parts.get(key) ?? '0'))
  )
    throw new Error(t('This is not a link to a scenario. Check that all of it was copied.'));
  const [names, claim] = [parts.getAll('run'), Number(parts.get('claim'))];
  const sources =
    data === null
      ? (findClaim(chapters, names, claim)?.scenarios ?? names).map((name) =>
          findScenario(name, listed),
        )
      : await decode(data);
  if (sources.length > MAX_SCENARIOS)
    throw new RangeError(
      t('This link has {n} scenarios, and up to {n2} can be shown together.', {
        n: sources.length,
        n2: MAX_SCENARIOS,
      }),
    );
  return {
    sources,
    atUs: at === null ? null : Number(at),
    claim,
    step: Number(parts.get('step')) - 1,
  };
}

function findScenario(name: string, listed: readonly PlaygroundScenario[]): PlaygroundScenario {
  const found =
    listed.find((one) => one.name === name) ?? listed.find((one) => one.name.endsWith(`/${name}`));
  if (found === undefined)
    throw new Error(
      t('This playground has no scenario {name}. Search for it below.', { name: `"${name}"` }),
    );
  return found;
}

async function decode(data: string): Promise<Source[]> {
  let documents: unknown;
  try {
    const bytes = await inflate(decodeBase64(data.replaceAll('-', '+').replaceAll('_', '/')));
    if (bytes.length > MAX_JSON_BYTES) throw createSizeError();
    const link = upgradeLink(JSON.parse(new TextDecoder().decode(bytes)));
    documents = (link as { readonly scenarios?: unknown }).scenarios;
  } catch (error) {
    if (error instanceof RangeError) throw error;
    if (error instanceof FormatError && error.isNewer)
      throw new Error(t('A newer splitbrain made this link. Open it in a newer playground.'), {
        cause: error,
      });
  }
  if (!Array.isArray(documents) || documents.length === 0 || !documents.every(isMapping))
    throw new Error(t('This link is damaged. Check that all of it was copied.'));
  // The reader may save the scenario, and the command line would load the file that it names.
  if (documents.some((one) => Object.keys(one).some((key) => /file|service|compose/i.test(key))))
    throw new Error(t('This link refers to code. The playground runs only built-in protocols.'));
  return documents.map((one) => ({ document: one as ScenarioDocument }));
}
