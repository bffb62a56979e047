// Finds the earlier response that holds the value of an id field.

import { Reference } from '../../project/index.ts';
import {
  endsWithParameter,
  getResource,
  getSubject,
  isDeletion,
  isRegistration,
  normalizeName,
  splitWords,
} from './names.ts';
import type { Sender } from './sender.ts';
import { formatOperation, listChildren, type Field, type Key, type Template } from './template.ts';

const MAX_DEPTH = 4;
const MAX_UNNAMED_SOURCES = 3;
const PERSON =
  /^(user|author|owner|creator|createdBy|customer|member|buyer|seller|sender|receiver|recipient|assignee|profile|account|username|friend|follower|following)$/;
/** The name of the source that registered the clients' own account. */
export const OWN_ACCOUNT = 'account';
/** Follows the name of a source that creates a second item of the same kind. */
export const SECOND = ' (second)';

export interface Providers {
  /** The first template of each operation. */
  readonly templates: readonly Template[];
  /** Learns the operation if that has not been tried, so that it becomes a source. */
  readonly provide: (name: string) => Promise<void>;
}

/** Returns the shortest path to a text or number whose key matches. It enters the first item of a list. */
export function findValue(
  body: unknown,
  matches: (key: string, parent: string) => boolean,
): Key[] | null {
  let level: (readonly [Key[], unknown])[] = [[[], body]];
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    level = level.flatMap(([path, parent]) =>
      listChildren(Array.isArray(parent) ? parent.slice(0, 1) : parent).map(
        ([key, value]) => [[...path, key], value] as [Key[], unknown],
      ),
    );
    const found = level.find(
      ([path, value]) =>
        ((typeof value === 'number' && value !== 0) ||
          (typeof value === 'string' && value !== '')) &&
        matches(String(path.at(-1)), String(path.at(-2) ?? '')),
    );
    if (found !== undefined) return found[0];
  }
  return null;
}

export class Links {
  readonly #sender: Sender;
  readonly #providers: Providers;

  constructor(sender: Sender, providers: Providers) {
    this.#sender = sender;
    this.#providers = providers;
  }

  /**
   * Lists the values that a field may take, the most likely first.
   * @param model The kind of item that the field refers to, if a schema says so.
   */
  async list(template: Template, field: Field, model?: string): Promise<Reference[]> {
    const { name, address } = field;
    const prefix = address[0] === 'path' ? template.route.split(`/{${name}}`)[0]! : null;
    const subject = getSubject(model ?? name);
    const resources = [subject, getResource(prefix ?? (subject === '' ? template.route : ''))];
    const found: Reference[] = [];
    for (const provider of this.#listProviders(template, prefix, resources)) {
      await this.#providers.provide(provider);
      found.push(...this.#findIds(provider, name));
      // Lists are only a fallback, and learning them early would record them while they are empty.
      if (found.length > 0) break;
    }
    const sources = [...this.#sender.sources.keys()];
    if (resources.some((one) => PERSON.test(one) || PERSON.test(toLastWord(one)))) {
      const own = sources.filter((one) => this.#isAboutOwnUser(one));
      // Some operations, such as following, need another user.
      const others = this.#providers.templates
        .filter(isRegistration)
        .map(({ method, route }) => formatOperation(method, route));
      for (const other of others) await this.#providers.provide(other);
      found.push(
        ...[...own, ...others].flatMap((source) => this.#findIds(source, name).slice(0, 1)),
      );
    }
    if (subject !== '')
      found.push(...sources.flatMap((source) => this.#findNamed(source, name)).slice(0, 1));
    return found;
  }

  /** Lists the ids of the latest items, for a field such as `from` whose name shows no resource. */
  async listAny(): Promise<Reference[]> {
    const creators = this.#providers.templates.filter(
      ({ method, route }) => method === 'post' && /^[^{]*s\/?$/.test(route),
    );
    for (const { method, route } of creators)
      await this.#providers.provide(formatOperation(method, route));
    const created = [...this.#sender.sources]
      .filter(([name, { template }]) => template.method === 'post' && !this.#isAboutOwnUser(name))
      .flatMap(([name]) => this.#findIds(name, 'id').slice(0, 1));
    return created.reverse().slice(0, MAX_UNNAMED_SOURCES);
  }

  /** Lists the fields of earlier responses that have this name, such as `refreshToken`. */
  listNamed(name: string): Reference[] {
    return [...this.#sender.sources.keys()].flatMap((source) => this.#findNamed(source, name));
  }

  /** Returns the reference if its source exists, after trying to create that. */
  async confirm(reference: Reference): Promise<Reference | null> {
    await this.#providers.provide(reference.operation);
    return this.#sender.read(reference) === undefined ? null : reference;
  }

  /** Creators come before lists, and an operation at the parameter's own path before others. */
  #listProviders(own: Template, prefix: string | null, resources: readonly string[]): string[] {
    const rank = ({ method, route }: Template): number => {
      const isParent = route.replace(/\/$/, '') === prefix;
      const resource = getResource(route);
      const match = resources.findIndex(
        (one) => one !== '' && (one === resource || toLastWord(one) === resource),
      );
      if (match < 0 && !isParent) return Infinity;
      // `/users/{postId}/likes` wants a post, although the parameter follows `/users`.
      const distance =
        (match < 0 ? 2 : match) * 4 + Number(!isParent) + route.split('{').length / 10;
      return distance + (method === 'get' ? 2 : 0);
    };
    return this.#providers.templates
      .filter(({ method, route }) => method !== own.method || route !== own.route)
      .filter((one) => ['post', 'get'].includes(one.method) && !isDeletion(one))
      .filter((one) => !endsWithParameter(one.route) || one.method === 'post')
      .filter((one) => rank(one) < Infinity)
      .sort((one, other) => rank(one) - rank(other))
      .map(({ method, route }) => formatOperation(method, route));
  }

  #findIds(source: string, name: string): Reference[] {
    const known = this.#sender.sources.get(source);
    if (known === undefined) return [];
    const resource = normalizeName(getResource(known.template.route));
    const last = splitWords(name).at(-1) ?? '';
    const wanted = [
      getSubject(name) === resource && last === 'id'
        ? ['id', normalizeName(name)]
        : [normalizeName(name)],
      [last],
      ['id', 'uuid', `${resource}id`, 'insertid', 'insertedid', 'lastid'],
      ['slug', 'code', 'key', 'sku'],
    ];
    const paths = wanted.map((keys) =>
      findValue(known.outcome.body, (key) => keys.includes(normalizeName(key))),
    );
    const distinct = new Map(
      paths.filter((path) => path !== null).map((path) => [path.join(), path]),
    );
    return [...distinct.values()].map((path) => new Reference(source, path));
  }

  #findNamed(source: string, name: string): Reference[] {
    const wanted = normalizeName(name).replace(/^x(?=[a-z]{4})/, '');
    const { body } = this.#sender.sources.get(source)!.outcome;
    // `refreshToken` may be `refresh.token`.
    const path = findValue(body, (key, parent) =>
      [key, parent + key].map(normalizeName).includes(wanted),
    );
    return path === null ? [] : [new Reference(source, path)];
  }

  #isAboutOwnUser(source: string): boolean {
    return source === OWN_ACCOUNT || /(log-?in|sign-?in|\/me|\/user|\/profile)\/?$/i.test(source);
  }
}

function toLastWord(name: string): string {
  return splitWords(name).at(-1) ?? '';
}
