// Gives each new field the value that other requests determine: an id, a token or a password.

import { guessValue, RecordedValue, Reference } from '../../project/index.ts';
import { listUniqueValues } from './alternatives.ts';
import { toKey, type Draft } from './draft.ts';
import { SECOND } from './links.ts';
import { findGivenValue } from './given.ts';
import { getResource, IDENTITY, isLogin, ISSUED, PASSWORD, UNIQUE_HEADER } from './names.ts';
import {
  Fresh,
  getAt,
  getName,
  Given,
  isEmpty,
  listChildren,
  listReferences,
  type Field,
} from './template.ts';

const CONFIRMATION = /confirm|repeat|again|2$/i;
const OWN_ID = /^(_?id|uuid)$/;

export async function chooseValues(draft: Draft): Promise<void> {
  const { pin, avoids } = draft.context;
  for (const field of draft.fields) {
    const { address } = field;
    // Removing an optional object also removes its fields.
    if (draft.get(address) === undefined) continue;
    const isNew = !draft.chosen.has(toKey(address));
    draft.chosen.add(toKey(address));
    const pinned = findGiven(draft, field) ?? pin?.(field);
    if (isNew && avoids?.(field) === true) {
      draft.avoided.push(field);
      draft.tryNext(address, [undefined]);
    } else if (pinned !== undefined) draft.set(address, pinned);
    else if (isNew) {
      const link = await findValue(draft, field);
      const isUnknown = link === undefined && (draft.isId(field) || toKey(field.value) === '{}');
      if (!isUnknown || !draft.removeOptional(address))
        draft.set(address, link ?? getFallback(field));
    }
  }
  for (const field of draft.fields) confirmPassword(draft, field);
}

/** The user's own name and password belong only in the login. */
function findGiven({ context: { sender }, template }: Draft, field: Field): unknown {
  const isAboutUser = IDENTITY.test(field.name) || PASSWORD.test(field.name);
  return isAboutUser && !isLogin(template)
    ? undefined
    : findGivenValue(sender.data, field, template.route);
}

function getFallback({ name, value }: Field): unknown {
  return value instanceof Reference || value instanceof RecordedValue ? guessValue(name) : value;
}

function confirmPassword(draft: Draft, { address, name }: Field): void {
  if (!CONFIRMATION.test(name) || !PASSWORD.test(name)) return;
  const original = listChildren(getAt(draft.template, address.slice(0, -1))).findLast(
    ([key]) =>
      PASSWORD.test(String(key)) &&
      !CONFIRMATION.test(String(key)) &&
      !/old|current/i.test(String(key)),
  );
  if (original !== undefined) draft.set(address, original[1]);
}

async function findValue(draft: Draft, field: Field): Promise<unknown> {
  const { links, sender } = draft.context;
  const { address, name, value } = field;
  const confirmed = value instanceof Reference ? await links.confirm(value) : null;
  if (confirmed !== null) return confirmed;
  const recorded = listChildren(getAt(sender.data, ['recorded'])).map(([key]) => String(key));
  if (value instanceof RecordedValue && recorded.includes(value.key))
    return new Given(['recorded', value.key]);
  if (address[0] === 'header' && UNIQUE_HEADER.test(name)) return new Fresh('uuid');
  if (ISSUED.test(name)) {
    // A form that was not recorded has the same token as one that was.
    const key = recorded.findLast((one) => one.endsWith(` ${name}`));
    return links.listNamed(name)[0] ?? (key && new Given(['recorded', key]));
  }
  if (/^(user_?)?role$/i.test(name)) return chooseRole(draft, field);
  if (address[0] !== 'path' && !draft.isId(field)) return undefined;
  if (isOwnId(draft, field)) return isEmpty(value) ? undefined : listUniqueValues(value)[0];
  const named = await links.list(draft.template, field, draft.getModel(field));
  const isUnnamedId =
    named.length === 0 && address[0] !== 'path' && /^(from|to|source|target)/i.test(name);
  const [link] = isUnnamedId ? await links.listAny() : named;
  const isRepeated = listReferences(draft.template).some((one) => toKey(one) === toKey(link));
  if (link === undefined || !isRepeated || address[0] === 'path' || OWN_ID.test(name)) return link;
  // A transfer needs two different accounts.
  return (await links.confirm(new Reference(link.operation + SECOND, link.path))) ?? link;
}

/** An administrator can use more of the API. */
function chooseRole(draft: Draft, field: Field): unknown {
  const roles = draft.getSchema(field)?.['enum'];
  if (Array.isArray(roles)) return roles.find((one) => /^admin$/i.test(String(one)));
  return draft.guessed.has(toKey(field.address)) && typeof field.address.at(-1) === 'string'
    ? 'admin'
    : undefined;
}

/** Whether the client chooses the id of the item that it creates. */
function isOwnId({ template: { method, route } }: Draft, { address, name }: Field): boolean {
  const parent = getName(address.slice(1, -1));
  return (
    address[0] === 'body' &&
    OWN_ID.test(name) &&
    ['', getResource(route)].includes(parent) &&
    method === 'post' &&
    !/update|edit|delete|remove/i.test(route)
  );
}
