// Changes a request that failed. The repairs are ordered by the strength of their evidence.

import { guessValue, Reference, UniqueText } from '../../project/index.ts';
import { inlineVariables } from '../graphql/inline-variables.ts';
import { addHeaders, addReadFields, toAddress } from './add-fields.ts';
import { listAlternatives, listUniqueValues } from './alternatives.ts';
import { toKey, type Draft } from './draft.ts';
import { SECOND } from './links.ts';
import {
  asksForText,
  isConflict,
  isUnwanted,
  listComplaints,
  listMessages,
  listMissingNames,
} from './messages.ts';
import { CREDENTIAL_HEADER, normalizeName, splitWords, toCamelCase } from './names.ts';
import type { Attempt } from './sender.ts';
import {
  getName,
  Given,
  isEmpty,
  isPlainObject,
  listChildren,
  Variable,
  type Address,
  type Field,
} from './template.ts';

export type Repair = (draft: Draft, attempt: Attempt) => void | Promise<void>;

const FORM = 'application/x-www-form-urlencoded';
const USUALLY_TEXT = /name|title|text|body|content|description|mail/i;
const USUALLY_UNIQUE = /name|title|code|key|sku|slug|mail|phone|isbn|^id$/i;
const ABOUT_AN_ID = /uuid|object ?id|not ?found|not ?exist|foreign key/i;
const PAGING = /^(page|limit|offset|skip|take|size)$/;

const listReads = ({ outcome }: Attempt): Address[] => outcome.reads.map(toAddress);

export const REPAIRS: readonly Repair[] = [
  inlineVariables,
  restoreAvoided,
  linkByName,
  changeBlamedFields,
  addMissingFields,
  convertToText,
  (draft) => changeNamedLinks(draft, draft.fields),
  changeOneId,
  (draft, attempt) => {
    addReadFields(draft, attempt, listReads(attempt));
  },
  (draft, attempt) => {
    // A guess must not replace a header of the session.
    const isMissing = (name: string): boolean => !Object.hasOwn(attempt.values.header, name);
    addHeaders(
      draft,
      listReads(attempt),
      (name) => isMissing(name) && !CREDENTIAL_HEADER.test(name),
    );
  },
  addQuery,
  makeUnique,
  restoreOwnCredentials,
  sendAsForm,
  changeOneGuess,
];

function restoreAvoided(draft: Draft, { outcome, values }: Attempt): void {
  const missing = listMissingNames(listMessages(outcome));
  for (const { address, name, value } of draft.avoided)
    if (missing.includes(name) || isEmpty(values.body)) draft.set(address, value);
}

/** An update of a user may need the password without saying so. The current one changes nothing. */
function restoreOwnCredentials(draft: Draft): void {
  for (const field of draft.avoided) {
    const current = draft.context.pin?.(field);
    if (current !== undefined) draft.set(field.address, current);
  }
}

function linkByName(draft: Draft): Promise<void> {
  const unlinked = draft.fields.filter(({ value }) => !(value instanceof Reference));
  return changeNamedLinks(draft, unlinked);
}

/** Changes the fields together, because a transfer needs both of its accounts. */
async function changeNamedLinks(draft: Draft, fields: readonly Field[]): Promise<void> {
  const { links, pin } = draft.context;
  const used = new Set<string>();
  for (const field of fields) {
    const { address, value } = field;
    const isFixed =
      value instanceof Given || value instanceof Variable || pin?.(field) !== undefined;
    const isContainer = Array.isArray(value) || isPlainObject(value);
    if (isFixed || isContainer || address[0] === 'path' || address[0] === 'header') continue;
    if (!draft.tryNext(address, await links.listByName(draft.template, field))) continue;
    const link = draft.get(address) as Reference;
    if (used.has(toKey(link)))
      draft.set(
        address,
        (await links.confirm(new Reference(link.operation + SECOND, link.path))) ?? link,
      );
    used.add(toKey(link));
  }
}

async function changeBlamedFields(draft: Draft, { outcome, values }: Attempt): Promise<void> {
  const { links, pin } = draft.context;
  const fields = draft.fields.filter(
    ({ address, value }) => address[0] !== 'path' && !(value instanceof Variable),
  );
  for (const [field, complaints] of listComplaints(listMessages(outcome), fields, values)) {
    const { address, value } = field;
    const complaint = complaints.join('\n');
    const isContainer = Array.isArray(value)
      ? !/array|empty/i.test(complaint)
      : isPlainObject(value);
    // If the value is there, the service looked for it elsewhere.
    const isOverlooked =
      !isEmpty(value) && complaints.every((one) => listMissingNames([one]).length > 0);
    if (draft.get(address) === undefined || isOverlooked || draft.removeOptional(address)) continue;
    const own =
      typeof address.at(-1) === 'number' ? (address.slice(0, -1) as unknown as Address) : address;
    const isWrongGuess =
      value instanceof Reference && /foreign key/i.test(complaint) && draft.guessed.has(toKey(own));
    if (isUnwanted(complaint) || isWrongGuess) draft.tryNext(own, [undefined]);
    else if (!isContainer && !(value instanceof Reference) && pin?.(field) === undefined) {
      const named = await links.list(draft.template, field);
      const ids = ABOUT_AN_ID.test(complaint) ? [...named, ...(await links.listAny())] : [];
      const others = listAlternatives(field, complaint, getType(draft, field));
      draft.tryNext(address, [
        ...ids,
        ...others,
        ...named,
        ...(draft.isValidated(address) ? [] : [undefined]),
      ]);
    }
  }
}

function getType(draft: Draft, field: Field): unknown {
  const isItem = typeof field.address.at(-1) === 'number';
  return draft.isValidated(field.address) && !isItem ? draft.getSchema(field)?.['type'] : undefined;
}

function addMissingFields(draft: Draft, attempt: Attempt): void {
  const { body, method } = draft.template;
  const present = draft.fields.map(({ name }) => normalizeName(name));
  const [[wrapper, inner] = [], ...others] = listChildren(body);
  const isWrapped = others.length === 0 && isPlainObject(inner);
  const parent: Address = isWrapped ? ['body', wrapper!] : [method === 'get' ? 'query' : 'body'];
  for (const name of listMissingNames(listMessages(attempt.outcome))) {
    if (present.includes(normalizeName(name))) continue;
    const read = listReads(attempt).find(
      (one) => one.length > 1 && normalizeName(getName(one)) === normalizeName(name),
    );
    const spelled = /^[A-Z]/.test(name) ? toCamelCase(splitWords(name)) : name;
    const address: Address =
      read ?? (name.includes('-') ? ['header', name.toLowerCase()] : [...parent, spelled]);
    draft.addGuess(address, guessValue(getName(address)));
  }
}

function convertToText(draft: Draft, { outcome }: Attempt): void {
  if (!listMessages(outcome).some(asksForText)) return;
  for (const { address, name } of draft.guessed.values()) {
    const value = draft.get(address);
    if (address[0] === 'body' && (typeof value === 'number' || typeof value === 'boolean'))
      draft.tryNext(address, [guessValue(name, 'string')]);
  }
}

async function changeOneId(draft: Draft, { outcome }: Attempt): Promise<void> {
  const { links } = draft.context;
  const ids = draft.fields.filter((field) =>
    field.address[0] === 'header'
      ? false
      : field.address[0] === 'path' || field.value instanceof Reference || draft.isId(field),
  );
  for (const field of ids.reverse()) {
    const named = await links.list(draft.template, field, draft.getModel(field));
    const mayBeAny = outcome.status !== 403 && named.length === 0 && field.address[0] !== 'path';
    if (draft.tryNext(field.address, mayBeAny ? await links.listAny() : named)) return;
  }
}

function addQuery(draft: Draft, attempt: Attempt): void {
  for (const address of listReads(attempt))
    if (address[0] === 'query' && address.length === 2)
      draft.addGuess(address, PAGING.test(getName(address)) ? 1 : guessValue(getName(address)));
}

export function makeUnique(draft: Draft, { outcome, values }: Attempt): void {
  const conflicts = listMessages(outcome).filter(isConflict);
  if (outcome.status !== 409 && conflicts.length === 0) return;
  const constants = draft.fields.filter(
    ({ address, value }) => address[0] === 'body' && listUniqueValues(value).length > 0,
  );
  const blamed = [...listComplaints(conflicts, constants, values).keys()];
  const likely = constants.filter(({ name }) => USUALLY_UNIQUE.test(name));
  for (const { address, value } of blamed.length > 0 ? blamed : likely)
    draft.tryNext(address, listUniqueValues(value));
}

/** A service that only parses forms reads nothing from JSON. */
function sendAsForm(draft: Draft, attempt: Attempt): void {
  const { body, rpc } = draft.template;
  if (
    rpc === undefined &&
    !isEmpty(body) &&
    !listReads(attempt).some(([place]) => place === 'body')
  )
    draft.addGuess(['header', 'content-type'], FORM);
}

/** Without a hint, tries other types for one guessed text at a time, and then leaves those out. */
function changeOneGuess(draft: Draft, { outcome }: Attempt): void {
  if (outcome.status === 403 || outcome.status === 404) return;
  const guesses = [...draft.guessed.values()].filter(
    ({ address, name, value }) =>
      address[0] === 'body' && value instanceof UniqueText && !USUALLY_TEXT.test(name),
  );
  for (const { address, value } of guesses.reverse()) {
    if (![value, true, 1].includes(draft.get(address))) continue;
    if (draft.tryNext(address, [true, 1])) return;
    draft.set(address, value);
  }
  const lists = [...draft.guessed.values()].filter(({ value }) => Array.isArray(value));
  for (const { address } of [...guesses, ...lists]) draft.tryNext(address, [undefined]);
}
