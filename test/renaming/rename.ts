// Copies test services with other words. Their clients and mocks get the same words, so the copy
// behaves like the original. Names that a standard or a library defines stay.
import { copyFileSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { shuffle } from './shuffle.ts';
import type { Role, Vocabulary } from './vocabularies.ts';

const TESTS = join(import.meta.dirname, '..');
const IMPORT = "import { simulation } from 'splitbrain';";
const ENVELOPE = join(import.meta.dirname, 'envelope.mjs');
const SUCCEEDED = '({ body }) => body.lage === 7 && !body.data.errors';

export interface Sources {
  /** Globs of the files that only this service uses. Their words are renamed first. */
  readonly own: readonly string[];
  /** Globs of the simulation and the libraries that it shares with other services. */
  readonly shared: readonly string[];
}

const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`;
const pathSegment = (words: string): string => String.raw`(?<=[^/.]/)${anyOf(words)}(?![\w.-])`;
/** A word that is part of neither a path nor a name such as `short-links`. */
const identifier = (words: string): string => String.raw`(?<![\w/]|\w-)${anyOf(words)}(?!\w|-\w)`;

const PATTERNS: Readonly<Record<Role, string>> = {
  message: String.raw`(?<=(?:error: |message: |Error\(|reject\(|throw )')[^'\n]+`,
  status: `(?<=')${anyOf('pending confirmed cancelling failed running done accepted declined')}(?=')`,
  header: String.raw`(?<=')x-[a-z-]+(?=')`,
  route: pathSegment(`accounts articles authorizations availability bids cards charges checkout
    claps comments connection contacts count coupons customers days deposits desks doctors events
    expenses export exports feedback heartbeats interval invoices items leave links login lots
    members messages next orders pages payments payouts peers playlists polls pooled posts prices
    products profile purchases rates redemptions reports return settings shipments slow tasks teams
    tickets token tracks transfers users voids votes wallets webhooks`),
  table: identifier(`accounts audit bookings cards comments contacts coupons doctors expenses
    feedback invoices items jobs links lots members orders outbox pages playlists posts products
    purchases shipments teams transfers users votes wallets`),
  column: `error(?=: ')|${identifier(`amount balance budget cents chargeId claps created_at
    createdAt customer email event_id is_on_call is_sent memberId nickname points price priceCents
    product_id productId purchaseIds quantity redeemedBy remaining sku stock team_id totalCents
    tracks updated_at updatedAt userId version voter`)}`,
};
const ROLES = Object.keys(PATTERNS) as Role[];
const RENAMABLE = new RegExp(ROLES.map((role) => `(${PATTERNS[role]})`).join('|'), 'g');

/**
 * Writes the files to `folder`, which takes the place of `test`. Each simulation gets the folder's
 * name as a prefix, because a process cannot load two with the same name.
 * @param isWrapped Wraps the responses of `api` in an envelope, and declares what a success is.
 */
export function copyRenamed(
  sources: Sources,
  vocabulary: Vocabulary,
  folder: string,
  isWrapped: boolean,
): void {
  const list = (globs: readonly string[]): string[] => globSync(globs, { cwd: TESTS }).sort();
  const files = [...new Set([...list(sources.own), ...list(sources.shared)])];
  const texts = files.map((file) => readFileSync(join(TESTS, file), 'utf8'));
  const rename = createRenamer(vocabulary, texts.join('\n'), files[0]!);
  const api = `{ api: { ...all.services.api, succeeded: ${SUCCEEDED} } }`;
  const services = isWrapped ? `services: { ...all.services, ...${api} }, ` : '';
  const importWithPrefix = `import { simulation as original } from 'splitbrain';
const simulation = (all) => original({ ...all, ${services}name: '${basename(folder)}-' + all.name });`;
  rmSync(folder, { recursive: true, force: true });
  for (const [index, file] of files.entries()) {
    const text = rename(texts[index]!);
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    const code = isWrapped ? text.replace(/(?<=\} from )'node:http'/, "'./envelope.mjs'") : text;
    if (code !== text) copyFileSync(ENVELOPE, join(folder, dirname(file), 'envelope.mjs'));
    writeFileSync(join(folder, file), code.replace(IMPORT, importWithPrefix));
  }
}

/** Different words stay different, and a new identifier never shadows one of `code`. */
function createRenamer(vocabulary: Vocabulary, code: string, seed: string) {
  const renamed = new Map<string, string>();
  const identifiers = new Set(code.match(/\w+/g));
  const used = new Set<string>();

  function chooseWord(role: Role): string {
    const isIdentifier = role === 'table' || role === 'column';
    const taken = isIdentifier ? identifiers : used;
    for (let round = 1; ; round += 1) {
      const word = shuffle(vocabulary[role], seed)
        .map((word) => (round === 1 ? word : `${word}${round}`))
        .find((word) => !taken.has(word));
      if (word === undefined) continue;
      taken.add(word);
      return word;
    }
  }

  return (text: string): string =>
    text.replace(RENAMABLE, (word, ...groups: unknown[]) => {
      const role = ROLES[groups.indexOf(word)]!;
      const key = `${role} ${word}`;
      if (!renamed.has(key)) renamed.set(key, chooseWord(role));
      return renamed.get(key)!;
    });
}
