// Overview: Finds a request that succeeds for each operation. `account.ts` logs in, `solve.ts` and
// `draft.ts` improve one request until it succeeds, and `links.ts` takes ids from earlier responses.
// This file chooses the order, and finds out which requests the clients can repeat on shared items.

import { Reference } from '../../project/index.ts';
import type { Endpoint } from '../endpoints.ts';
import type { Session } from '../sessions/session.ts';
import { Account, type AccountSettings } from './account.ts';
import type { GivenSession } from './given.ts';
import { Links, listInventedIds, OWN_ACCOUNT, SECOND } from './links.ts';
import { isRefusal } from './messages.ts';
import {
  affectsSession,
  areOpposites,
  concernsUser,
  endsWithParameter,
  getResource,
  IDENTITY,
  isDeletion,
  isDestructive,
  isLogin,
  listResources,
  PASSWORD,
} from './names.ts';
import { chooseProbe, hasAdvanced, rateSimilarity } from './preludes.ts';
import { findCreatedItem } from './responses.ts';
import { Sender, type Attempt, type Credentials, type Source } from './sender.ts';
import { isSuccess, repeat, solve } from './solve.ts';
import { listChildren, listFields, listReferences, type Field, type Template } from './template.ts';

/** Credentials that fail on this many operations are not the reason. */
const MAX_CREDENTIAL_SEARCHES = 4;
const MAX_SESSION_TESTS = 3;
/** The requests that one search for preludes may send. */
const MAX_PRELUDE_REQUESTS = 400;
const MAX_LEFTOVERS = 10;
const LAST_RANK = 500;

/** The result of learning one operation. */
export interface Lesson {
  readonly endpoint: Endpoint;
  /** Null if it was not tried. */
  readonly attempt: Attempt | null;
  /** The source of which the request needs a new item each time, because it uses the item up. */
  readonly ownItem: string | null;
  /** The writes that must come directly before it. */
  readonly prelude?: readonly Template[];
  /** Why the clients must not send it, even if it succeeded. */
  readonly danger: 'session' | 'data' | null;
  /** Why it was not tried, if it uses a feature that is not simulated. */
  readonly unsupported?: string;
}

export interface Learned {
  /** In an order in which each request can succeed. */
  readonly lessons: readonly Lesson[];
  /** In the order of their creation. */
  readonly sources: ReadonlyMap<string, Source>;
  readonly credentials: Credentials;
  readonly visit: Credentials;
  readonly given: GivenSession | null;
  /** How the clients log in, if not through the user's `setup`. */
  readonly login: string | null;
  readonly hasSession: boolean;
  /** The last attempt of each registration and login that was tried, in that order. */
  readonly entrances: readonly Attempt[];
  /** The keys of the result of `setup`. */
  readonly givenNames: readonly string[];
  readonly sentCount: number;
}

export interface LearnerSettings extends AccountSettings {
  readonly variables: Readonly<Record<string, string>>;
  /** The requests that an earlier learner sent to the same system. Unique values continue after them. */
  readonly sentCount: number;
  /** The result of the user's `setup`. */
  readonly data: unknown;
  readonly onSend?: Sender['onSend'];
  readonly onProgress: (done: number, total: number) => void;
}

export class Learner {
  readonly #endpoints: readonly Endpoint[];
  readonly #settings: LearnerSettings;
  readonly #sender: Sender;
  readonly #links: Links;
  readonly #account: Account;
  readonly #started = new Set<Endpoint>();
  readonly #lessons = new Map<Endpoint, Lesson>();
  /** The requests that were tried without a prelude. */
  readonly #attempts = new Map<Endpoint, Attempt[]>();
  #credentialSearches = 0;

  constructor(session: Session, endpoints: readonly Endpoint[], settings: LearnerSettings) {
    this.#endpoints = endpoints;
    this.#settings = settings;
    this.#sender = new Sender(session, settings.variables, settings.data);
    this.#sender.sentCount = settings.sentCount;
    this.#sender.onSend = settings.onSend;
    this.#links = new Links(this.#sender, {
      templates: endpoints
        .map(({ template }) => template)
        .filter((one) => !affectsSession(one) && !isDestructive(one)),
      provide: (name) => this.#provide(name),
    });
    this.#account = new Account(this.#sender, this.#links, endpoints, settings);
  }

  async learn(): Promise<Learned> {
    await this.#logIn();
    const getRank = (one: Endpoint): number =>
      this.#mayLogOut(one) ? LAST_RANK : rank(one.template);
    const ordered = this.#endpoints.toSorted((one, other) => getRank(one) - getRank(other));
    const safe = ordered.filter((one) => !affectsSession(one.template) && !this.#mayLogOut(one));
    for (const endpoint of safe.filter(({ template }) => !isDeletion(template)))
      await this.#learn(endpoint);
    await this.#retryFailures();
    await this.#findPreludes(safe);
    for (const endpoint of safe) await this.#learn(endpoint);
    await this.#findPreludes(safe.filter(({ template }) => isDeletion(template)));
    const { credentials, visit, given, data } = this.#sender;
    const { summary, isGiven, attempts } = this.#account;
    const known = {
      sources: new Map(this.#sender.sources),
      credentials,
      visit,
      given,
      login: summary,
      hasSession: isGiven || summary !== null,
      entrances: [...attempts.values()].sort(
        (one, other) => Number(isLogin(one.template)) - Number(isLogin(other.template)),
      ),
      givenNames: listChildren(data).map(([key]) => String(key)),
    };
    for (const endpoint of ordered) await this.#learn(endpoint);
    return { ...known, lessons: [...this.#lessons.values()], sentCount: this.#sender.sentCount };
  }

  /** Results from before the login may be wrong after it. */
  async #logIn(): Promise<void> {
    await this.#account.logIn();
    for (const endpoint of [...this.#started])
      if (!this.#hasSucceeded(endpoint)) {
        this.#started.delete(endpoint);
        this.#lessons.delete(endpoint);
      }
    for (const [endpoint, attempt] of this.#account.attempts)
      if (
        isLogin(endpoint.template) &&
        affectsSession(endpoint.template) &&
        (isSuccess(attempt) || this.#account.summary === null)
      ) {
        this.#started.add(endpoint);
        this.#lessons.set(endpoint, { endpoint, attempt, ownItem: null, danger: 'session' });
      }
  }

  #hasSucceeded(endpoint: Endpoint): boolean {
    const attempt = this.#lessons.get(endpoint)?.attempt;
    return attempt != null && isSuccess(attempt);
  }

  /** A checkout fails until something is in the cart. */
  async #retryFailures(): Promise<void> {
    for (const { endpoint, attempt } of [...this.#lessons.values()]) {
      const status = attempt?.outcome.status ?? 0;
      // GraphQL reports every failure with status 200.
      const hasErrors =
        status === 200 && attempt!.template.rpc !== undefined && !isSuccess(attempt!);
      if (!hasErrors && ![400, 404, 409, 422, 500].includes(status)) continue;
      if (affectsSession(endpoint.template) || isDeletion(endpoint)) continue;
      const retried = await this.#sender.send(attempt!.template);
      if (retried.outcome.status === status && !isSuccess(retried)) continue;
      this.#lessons.delete(endpoint);
      const lesson = await this.#study(endpoint, isSuccess(retried) ? retried : undefined);
      this.#lessons.set(endpoint, lesson);
    }
  }

  /** Tries each refused write directly after each successful one, those with similar routes first. */
  async #findPreludes(endpoints: readonly Endpoint[]): Promise<void> {
    const maxCount = this.#sender.sentCount + MAX_PRELUDE_REQUESTS;
    const tried = new Set<string>();
    await this.#replaceInventedIds(endpoints);
    while (this.#sender.sentCount < maxCount && !this.#sender.isExhausted) {
      const writes = [...this.#lessons.values()].filter(
        ({ endpoint, danger }) => endpoint.template.method !== 'get' && danger === null,
      );
      const successes = writes.filter(({ endpoint }) => this.#hasSucceeded(endpoint));
      const [next] = writes
        .filter((one) => !successes.includes(one) && endpoints.includes(one.endpoint))
        .flatMap(({ endpoint }) =>
          successes.map((first) => ({
            endpoint,
            first,
            key: `${first.endpoint.name}, ${endpoint.name}`,
            similarity: rateSimilarity(endpoint.template, first.endpoint.template),
          })),
        )
        .filter(({ key }) => !tried.has(key))
        .sort((one, other) => other.similarity - one.similarity);
      if (next === undefined) return;
      tried.add(next.key);
      if (await this.#tryAfter(next.first, next.endpoint))
        await this.#replaceInventedIds(endpoints);
    }
  }

  async #tryAfter(first: Lesson, endpoint: Endpoint): Promise<boolean> {
    const probe = chooseProbe(this.#attempts.get(endpoint) ?? []);
    if (probe === undefined) return false;
    // It would use up an item that the clients share.
    if (first.ownItem !== null && first.ownItem !== this.#findTarget(probe.template)) return false;
    const prelude = [...(first.prelude ?? []), first.attempt!.template];
    const own = new Map<string, Source>();
    await this.#prepare(probe.template, prelude, own);
    if (!hasAdvanced(probe, await this.#sender.send(probe.template, own))) return false;
    const solved = await this.#solve(endpoint, own, prelude);
    if (!isSuccess(solved)) return false;
    // The success may be due to what other writes have left, so that is used up first.
    for (let count = 0; count < MAX_LEFTOVERS; count += 1)
      if (!isSuccess(await this.#sender.send(solved.template, own))) break;
    return this.#relearn(endpoint, prelude);
  }

  /** A write that succeeds late provides the ids that earlier requests lacked. */
  async #replaceInventedIds(endpoints: readonly Endpoint[]): Promise<void> {
    for (const endpoint of endpoints) {
      const template = this.#lessons.get(endpoint)?.attempt?.template;
      const [field] = template === undefined ? [] : listInventedIds(template);
      if (field === undefined || this.#hasSucceeded(endpoint)) continue;
      if ((await this.#links.list(template!, field)).length > 0) await this.#relearn(endpoint, []);
    }
  }

  /** Moves the operation to the end of the lessons, unless its prelude does not help. */
  async #relearn(endpoint: Endpoint, prelude: readonly Template[]): Promise<boolean> {
    const lesson = await this.#study(endpoint, undefined, prelude);
    if (prelude.length > 0 && !isSuccess(lesson.attempt!)) return false;
    this.#lessons.delete(endpoint);
    this.#lessons.set(endpoint, lesson);
    return true;
  }

  async #provide(name: string): Promise<void> {
    const { sources } = this.#sender;
    const first = name.endsWith(SECOND) ? sources.get(name.slice(0, -SECOND.length)) : undefined;
    if (first?.template.method === 'post' && !sources.has(name)) {
      const second = await this.#createAnother(first);
      if (second !== null) sources.set(name, second);
    }
    const endpoint = this.#endpoints.find((one) => one.name === name);
    if (endpoint !== undefined && !affectsSession(endpoint.template)) await this.#learn(endpoint);
  }

  async #createAnother(source: Source): Promise<Source | null> {
    for (const write of source.prelude ?? []) await this.#sender.send(write);
    const attempt = await this.#sender.send(source.template);
    return isSuccess(attempt) ? { ...source, outcome: attempt.outcome } : null;
  }

  async #learn(endpoint: Endpoint): Promise<void> {
    if (this.#started.has(endpoint)) return;
    this.#started.add(endpoint);
    const danger = this.#foreseeDanger(endpoint);
    const isSkipped =
      danger !== null || endpoint.description?.body === 'unknown' || this.#sender.isExhausted;
    const lesson = isSkipped
      ? { endpoint, attempt: null, ownItem: null, danger }
      : await this.#study(endpoint);
    this.#lessons.set(endpoint, lesson);
    this.#settings.onProgress(this.#lessons.size, this.#endpoints.length);
    if (lesson.danger === 'session' && this.#hasSucceeded(endpoint))
      await this.#account.logInAgain();
  }

  #mayLogOut({ description }: Endpoint): boolean {
    return this.#account.isGiven && description?.sessionRole === 'possible logout';
  }

  /** Sends requests again that have succeeded, writes first. */
  async #hasLostSession(): Promise<boolean> {
    const earlier = [...this.#lessons.values()]
      .flatMap(({ attempt, danger }) =>
        attempt !== null && danger === null && isSuccess(attempt) ? [attempt] : [],
      )
      .slice(0, MAX_SESSION_TESTS);
    for (const { template, outcome } of earlier) {
      const { outcome: now } = await this.#sender.send(template);
      if (isRefusal(now) || (now.headers['location'] && !outcome.headers['location'])) return true;
    }
    return false;
  }

  #foreseeDanger({ template, description }: Endpoint): Lesson['danger'] {
    if (isDestructive(template)) return 'data';
    const concernsSession = affectsSession(template) || description?.sessionRole === 'login';
    return this.#account.isGiven && concernsSession ? 'session' : null;
  }

  async #study(
    endpoint: Endpoint,
    known?: Attempt,
    prelude: readonly Template[] = [],
  ): Promise<Lesson> {
    const own = new Map<string, Source>();
    const attempt = known ?? (await this.#solve(endpoint, own, prelude));
    const { template, outcome } = attempt;
    const lesson = { endpoint, attempt, prelude, ownItem: null, danger: null };
    if (affectsSession(template)) return { ...lesson, danger: 'session' };
    if (this.#mayLogOut(endpoint) && (await this.#hasLostSession()))
      return { ...lesson, attempt: null, danger: 'session' };
    if (!isSuccess(attempt)) return lesson;
    const target = this.#findTarget(template);
    const ownItem = target !== null && own.has(target) ? target : null;
    if (isDeletion(template))
      return ownItem !== null || this.#isToggle(template)
        ? { ...lesson, ownItem }
        : { ...lesson, danger: concernsUser(template) ? 'session' : 'data' };
    if (template.method === 'get') {
      this.#sender.sources.set(endpoint.name, {
        template,
        outcome,
        after: this.#listFillers(template),
      });
      return lesson;
    }
    const repeated = await repeat(attempt, { sender: this.#sender, links: this.#links }, (next) =>
      this.#sender.send(next, own),
    );
    if (repeated.outcome.status === 401) return { ...lesson, danger: 'session' };
    if (ownItem !== null)
      return {
        ...lesson,
        attempt: isSuccess(repeated) ? repeated : attempt,
        ownItem: isSuccess(repeated) && prelude.length === 0 ? null : ownItem,
      };
    const best = isSuccess(repeated) && !this.#isToggle(template) ? repeated : attempt;
    // A request that works only once probably used up what an earlier write made.
    const after = isSuccess(repeated) || prelude.length > 0 ? [] : this.#listLinkedWrites();
    const item = findCreatedItem(best);
    // Some APIs add to a list with `PUT`.
    if (template.method === 'post' || (item.length > 0 && this.#hasChildren(template))) {
      this.#sender.sources.set(endpoint.name, {
        template: best.template,
        outcome: best.outcome,
        item,
        after,
        prelude,
      });
    }
    // A user may review a product only once, so each review needs a new product.
    const isSingle =
      !isSuccess(repeated) && !this.#isToggle(template) && !this.#hasChildren(template);
    return { ...lesson, attempt: best, ownItem: isSingle ? this.#findItem(template) : null };
  }

  #solve(
    endpoint: Endpoint,
    own: Map<string, Source>,
    prelude: readonly Template[],
  ): Promise<Attempt> {
    const { template: first } = endpoint;
    const changesUser =
      ['put', 'patch'].includes(first.method) && concernsUser(first) && !affectsSession(first);
    const isCredential = ({ address, name }: Field): boolean =>
      address[0] === 'body' &&
      (PASSWORD.test(name) || IDENTITY.test(name) || /^roles?$/.test(name));
    const context = {
      sender: this.#sender,
      links: this.#links,
      pin:
        (changesUser && !first.route.includes('{')) || affectsSession(first)
          ? this.#account.pin
          : () => undefined,
      avoids: (field: Field) => changesUser && isCredential(field),
      findSimilarBody: () => {
        const creator =
          first.method === 'post' ? undefined : this.#findCreator(getResource(first.route));
        return creator === undefined ? undefined : this.#sender.sources.get(creator)!.template.body;
      },
    };
    const attempts: Attempt[] = [];
    if (prelude.length === 0) this.#attempts.set(endpoint, attempts);
    return solve(endpoint, context, async (template) => {
      await this.#prepare(template, prelude, own);
      attempts.push(await this.#sendAuthenticated(template, own));
      return attempts.at(-1)!;
    });
  }

  /** Each attempt gets a new item, so that none changes or deletes a shared one. */
  async #prepare(
    template: Template,
    prelude: readonly Template[],
    own: Map<string, Source>,
  ): Promise<void> {
    const target = this.#findTarget(template);
    const item =
      target === null ? null : await this.#createAnother(this.#sender.sources.get(target)!);
    own.clear();
    if (item !== null) own.set(target!, item);
    for (const write of prelude) await this.#sender.send(write, own);
  }

  async #sendAuthenticated(template: Template, own: ReadonlyMap<string, Source>): Promise<Attempt> {
    const attempt = await this.#sender.send(template, own);
    if (!isRefusal(attempt.outcome) || this.#credentialSearches >= MAX_CREDENTIAL_SEARCHES)
      return attempt;
    this.#credentialSearches += 1;
    const { credentials } = this.#sender;
    for (const variant of this.#account.listVariants(attempt.outcome)) {
      this.#sender.credentials = variant;
      const other = await this.#sender.send(template, own);
      if (
        !isRefusal(other.outcome) &&
        (other.outcome.status ?? 500) <
          500 + Number(other.outcome.reads.length > attempt.outcome.reads.length)
      )
        return other;
    }
    this.#sender.credentials = credentials;
    return attempt;
  }

  /** Returns the source of the item that a write changes or uses up. */
  #findTarget(template: Template): string | null {
    const { method, route } = template;
    const isCreation =
      !isDeletion(template) &&
      (this.#hasChildren(template) || (method === 'post' && /[^s]s\/?$/.test(route)));
    if (method === 'get' || isCreation || this.#isToggle(template)) return null;
    return this.#findItem(template);
  }

  /** Returns the source of the item that a request addresses, if more such items can be created. */
  #findItem(template: Template): string | null {
    const inPath = listFields(template).findLast(({ address }) => address[0] === 'path')?.value;
    const reference = inPath ?? (isDeletion(template) ? listReferences(template)[0] : undefined);
    if (!(reference instanceof Reference) || reference.operation === OWN_ACCOUNT) return null;
    const source = this.#sender.sources.get(reference.operation)?.template;
    const isCreator = source !== undefined && source.method !== 'get' && !affectsSession(source);
    return isCreator ? reference.operation : null;
  }

  /** Operations that undo each other use a shared item. */
  #isToggle(template: Template): boolean {
    return this.#endpoints.some((other) => areOpposites(template, other.template));
  }

  #hasChildren({ route }: Template): boolean {
    return this.#endpoints.some(({ template }) => template.route.startsWith(`${route}/{`));
  }

  #listLinkedWrites(): string[] {
    return [...this.#sender.sources]
      .filter(
        ([, { template }]) => template.method === 'post' && listReferences(template).length > 0,
      )
      .map(([name]) => name);
  }

  /** `/profile/me` has nothing to show before `POST /profile`, whatever else its last word names. */
  #listFillers({ route }: Template): string[] {
    const parent = route.slice(0, route.lastIndexOf('/'));
    const creators = listResources(route).flatMap((one) => this.#findCreator(one) ?? []);
    return creators.filter(
      (name, at) => at === 0 || this.#sender.sources.get(name)!.template.route === parent,
    );
  }

  #findCreator(resource: string): string | undefined {
    return [...this.#sender.sources].find(
      ([name, { template }]) =>
        template.method === 'post' &&
        name !== OWN_ACCOUNT &&
        !name.endsWith(SECOND) &&
        getResource(template.route) === resource,
    )?.[0];
  }
}

/** Creates before reading, and changes users and deletes last, children before their parents. */
function rank(template: Template): number {
  const { method, route } = template;
  const depth = route.split('{').length;
  if (affectsSession(template))
    return isDeletion(template) ? 400 : 300 + Number(/out\b/.test(route));
  if (isDeletion(template))
    return (
      200 -
      depth -
      Number(!endsWithParameter(route)) / 2 +
      (depth === 1 || concernsUser(template) ? 50 : 0)
    );
  if (method === 'post') return depth;
  if (method === 'get') return 20 + depth;
  return concernsUser(template) ? 100 : 40 + depth;
}
