// Finds the earlier response that holds the value of an id field.

import { RecordedValue, Reference } from '../../project/index.ts';
import {
  endsWithParameter,
  getResource,
  getSubject,
  isDeletion,
  isIdName,
  isKeyName,
  isRegistration,
  listResources,
  normalizeName,
  splitWords,
  toCamelCase,
} from './names.ts';
import { findValue } from './responses.ts';
import type { Sender } from './sender.ts';
import {
  getAt,
  getOperationName,
  Given,
  listFields,
  Variable,
  type Field,
  type Template,
} from './template.ts';

const MAX_UNNAMED_SOURCES = 4;
const MAX_GENERATED_KEYS = 3;
const PERSON =
  /^(user|author|owner|creator|createdBy|customer|member|buyer|seller|sender|receiver|recipient|assignee|profile|account|username|friend|follower|following)$/;
const ROLE = /^(from|to|source|target|destination|sender|receiver|recipient|payer|payee)$/;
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
    // The id in `/posts/like/{id}` is that of a post.
    const outer = listResources(prefix?.split('}').at(-1) ?? '');
    const found: Reference[] = [];
    const providers = this.#listProviders(template, prefix, [...resources, ...outer]);
    for (const provider of providers) {
      await this.#providers.provide(provider);
      found.push(...this.#findIds(provider, name));
      // Lists are only a fallback, and learning them early would record them while they are empty.
      if (found.length > 0) break;
    }
    const sources = [...this.#sender.sources.keys()];
    if (resources.some((one) => PERSON.test(one) || PERSON.test(toLastWord(one)))) {
      const own = sources.filter((one) => this.#isAboutOwnUser(one));
      // Some operations, such as following, need another user.
      const others = this.#providers.templates.filter(isRegistration).map(getOperationName);
      for (const other of others) await this.#providers.provide(other);
      found.push(
        ...[...own, ...others].flatMap((source) => this.#findIds(source, name).slice(0, 1)),
      );
    }
    if (getSubject(name) !== '')
      found.push(...sources.flatMap((source) => this.#findNamed(source, name)).slice(0, 1));
    if (prefix === null) return found.length > 0 ? found : this.listByName(template, field);
    if (!isKeyName(name)) return found;
    // The response to `POST /transfers` may call its id `transactionId`.
    return [
      ...found,
      ...this.listNamed(`${getResource(prefix)}Id`).slice(0, 1),
      ...providers.flatMap((provider) => this.#findGeneratedKeys(provider)),
    ];
  }

  /** Lists the values for a field such as `fromAccountNo`, which names a key of another resource. */
  async listByName(template: Template, { name }: Field): Promise<Reference[]> {
    const words = splitWords(name);
    const hasRole = ROLE.test(words[0] ?? '');
    if (isIdName(name) || words.length < 2 || !(hasRole || isKeyName(name))) return [];
    const endings = words.map((_, at) => toCamelCase(words.slice(at)));
    const nouns = words.filter((word) => word !== getResource(template.route));
    for (const provider of this.#listProviders(template, null, nouns)) {
      await this.#providers.provide(provider);
      const source = this.#sender.sources.get(provider);
      if (source === undefined) continue;
      const found =
        getResource(source.template.route) === words.at(-1)
          ? this.#findGeneratedKeys(provider)
          : endings.flatMap((ending) => this.#findNamed(provider, ending));
      if (found.length > 0) return found;
    }
    return hasRole && isKeyName(name) ? this.listNamed(endings[1]!).slice(0, 1) : [];
  }

  /**
   * Lists the ids of the latest items, for a field such as `from` whose name shows no resource.
   * Lists come last. They have the items that the user may not create, such as products.
   */
  async listAny(): Promise<Reference[]> {
    const collections = this.#providers.templates.filter(({ route }) => /^[^{]*s\/?$/.test(route));
    const found: Reference[] = [];
    for (const method of ['post', 'get'] as const) {
      const isNeeded = (template: Template): boolean =>
        !found.some(
          ({ operation }) => operation === getOperationName({ ...template, method: 'post' }),
        );
      for (const template of collections.filter((one) => one.method === method && isNeeded(one)))
        await this.#providers.provide(getOperationName(template));
      const ids = [...this.#sender.sources]
        .filter(
          ([name, { template }]) =>
            template.method === method && isNeeded(template) && !this.#isAboutOwnUser(name),
        )
        .flatMap(([name]) => this.#findIds(name, 'id').slice(0, 1));
      found.push(...ids.reverse());
    }
    return found.slice(0, MAX_UNNAMED_SOURCES);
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
    const isAtPrefix = ({ route }: Template): boolean => route.replace(/\/$/, '') === prefix;
    const rank = (template: Template): number => {
      const { method, route } = template;
      const isParent = isAtPrefix(template);
      const resource = getResource(route);
      const match = resources.findIndex(
        (one) => one !== '' && (one === resource || toLastWord(one) === resource),
      );
      if (match < 0 && !isParent) return Infinity;
      // `/users/{postId}/likes` wants a post, although the parameter follows `/users`.
      const distance =
        (match < 0 ? 2 : match) * 4 + Number(!isParent) + route.split('{').length / 10;
      return distance + (method === 'post' ? 0 : method === 'put' ? 1.5 : 2);
    };
    return this.#providers.templates
      .filter((one) => getOperationName(one) !== getOperationName(own))
      .filter(({ route }) => prefix === null || !route.startsWith(`${prefix}/{`))
      .filter(
        (one) => ['post', 'get'].includes(one.method) || (one.method === 'put' && isAtPrefix(one)),
      )
      .filter((one) => !isDeletion(one))
      .filter((one) => !endsWithParameter(one.route) || one.method === 'post')
      .filter((one) => rank(one) < Infinity)
      .sort((one, other) => rank(one) - rank(other))
      .map(getOperationName);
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
    const { item = [] } = known;
    const paths = wanted.map((keys) =>
      findValue(getAt(known.outcome.body, item), (key) => keys.includes(normalizeName(key))),
    );
    const distinct = new Map(
      paths.filter((path) => path !== null).map((path) => [path.join(), path]),
    );
    return [...distinct.values()].map((path) => new Reference(source, [...item, ...path]));
  }

  /** Lists the keys in a response that its request did not send. */
  #findGeneratedKeys(source: string): Reference[] {
    const known = this.#sender.sources.get(source);
    if (known === undefined) return [];
    const { template, outcome, item = [] } = known;
    const seen = listFields(template).map(({ name }) => name);
    const found: Reference[] = [];
    while (found.length < MAX_GENERATED_KEYS) {
      const path = findValue(
        getAt(outcome.body, item),
        (key) => isKeyName(key) && !seen.includes(key),
      );
      if (path === null) break;
      seen.push(String(path.at(-1)));
      found.push(new Reference(source, [...item, ...path]));
    }
    return found;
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
    const { route } = this.#sender.sources.get(source)!.template;
    const isOwn = /(log-?in|sign-?in|\/me|\/user|\/profile)\/?$/i.test(route);
    return source === OWN_ACCOUNT || (isOwn && !source.endsWith(SECOND));
  }
}

/** Lists the fields that refer to an item, but whose value comes from no response and not from the user. */
export function listInventedIds(template: Template): Field[] {
  return listFields(template).filter(({ address: [place], name, value }) => {
    if ([Reference, RecordedValue, Given, Variable].some((kind) => value instanceof kind))
      return false;
    if (place === 'path') return isKeyName(name);
    const isOwn =
      template.method === 'post' && ['', getResource(template.route)].includes(getSubject(name));
    return place !== 'header' && isIdName(name) && !isOwn && !Array.isArray(value);
  });
}

function toLastWord(name: string): string {
  return splitWords(name).at(-1) ?? '';
}
