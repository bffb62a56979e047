// Gets an account and logs in, and finds out how the service wants the result presented.

import { Reference, type Authentication, type SeedUser } from '../../project/index.ts';
import type { Endpoint } from '../endpoints.ts';
import type { Outcome } from '../sessions/session.ts';
import type { DraftContext } from './draft.ts';
import { OWN_ACCOUNT, type Links } from './links.ts';
import { isRefusal } from './messages.ts';
import {
  affectsSession,
  isDeletion,
  isDestructive,
  isLogin,
  isRegistration,
  PASSWORD,
} from './names.ts';
import { findValue } from './responses.ts';
import { ANONYMOUS, type Attempt, type Credentials, type Sender } from './sender.ts';
import { isSuccess, solve } from './solve.ts';
import {
  fixUniqueText,
  getAt,
  Given,
  listChildren,
  listFields,
  Prefixed,
  Variable,
  type Field,
  type Key,
} from './template.ts';
import { findVisit } from './visit.ts';

const MAX_CANDIDATES = 2;
const MAX_SESSION_TESTS = 20;
const TOKEN_KEYS = [
  /^access_?token$/i,
  /^(token|jwt)$/i,
  /^(?!refresh|csrf|xsrf).*token$/i,
  /^(access|api_?key)$/i,
];
const JWT = /^(\w+ )?eyJ[\w-]+\.[\w-]+\.[\w-]+$/;
const NEW_PASSWORD = 'Another-password-2';
const SCHEMES = ['Bearer ', 'Token ', '', 'JWT '];
const MAYBE_CREDENTIAL = /token|auth|jwt|key|secret|session/;
const KEY_VARIABLE = /^(X_|APP_|ADMIN_|INTERNAL_|SERVICE_)?(API|AUTH|ACCESS|BEARER)_(KEY|TOKEN)S?$/;

export interface AccountSettings {
  readonly seedUsers: readonly SeedUser[];
  readonly authentication: Authentication | null;
}

interface User {
  readonly email?: unknown;
  readonly username?: unknown;
  readonly password?: unknown;
  /** The source of the user, for the report. */
  readonly origin: string;
}

export class Account {
  /** The latest attempt of each operation that was used to log in. */
  readonly attempts = new Map<Endpoint, Attempt>();
  /** How the clients log in, such as `POST /login, as a user from seed.js`. */
  summary: string | null = null;
  /** True if the session comes from the user's `setup`, so that it cannot be renewed. */
  isGiven = false;
  readonly #sender: Sender;
  readonly #endpoints: readonly Endpoint[];
  readonly #context: DraftContext;
  readonly #settings: AccountSettings;
  readonly #logins: readonly Endpoint[];
  readonly #registrations: readonly Endpoint[];
  #user: User | null = null;
  #token: Reference | Given | null = null;

  constructor(
    sender: Sender,
    links: Links,
    endpoints: readonly Endpoint[],
    settings: AccountSettings,
  ) {
    this.#sender = sender;
    this.#settings = settings;
    this.#endpoints = endpoints;
    this.#context = { sender, links };
    const select = (matches: typeof isLogin, explicit: RegExp): Endpoint[] => {
      const rank = ({ name }: Endpoint): number =>
        Number(!explicit.test(name)) +
        2 * Number(/admin|refresh|google|facebook|apple|github|oauth/i.test(name));
      const found = endpoints.filter(({ template }) => matches(template));
      return found.sort((one, other) => rank(one) - rank(other)).slice(0, MAX_CANDIDATES);
    };
    this.#logins = select(isLogin, /log[-_]?in|sign[-_]?in/i);
    const signUp = /regist|sign[-_]?up/i;
    this.#registrations = select(isRegistration, signUp).filter(
      ({ name }) => this.#logins.length > 0 || signUp.test(name),
    );
  }

  /** Returns the user's value for a field such as `email`, or undefined. */
  readonly pin = (field: Field): unknown =>
    this.#user === null ? undefined : pinUser(this.#user, field);

  /** Uses the session of `setup`, or else tries the users that the project names and a new one. */
  async logIn(): Promise<void> {
    this.isGiven = this.#useGivenToken() || (await this.#acceptsGivenSession());
    if (this.isGiven) return;
    const source = (await this.#guessLogin()) ?? (await this.#guessLoginAfterVisit());
    if (source === null) return;
    const hasCookies = Object.keys(this.#sender.sources.get(source)!.outcome.cookies).length > 0;
    const cookiesFrom = hasCookies || this.#token === null ? source : null;
    this.#sender.credentials = { headers: {}, cookiesFrom };
    if (this.#token !== null) this.#sender.credentials = this.listVariants(null)[0]!;
  }

  #useGivenToken(): boolean {
    const { data, given } = this.#sender;
    // The responses that an earlier part keeps in `data` may have tokens for other things.
    const texts = listChildren(data).filter(([, value]) => typeof value === 'string');
    const path = given === null ? findToken(Object.fromEntries(texts)) : undefined;
    if (path === undefined) return false;
    this.#token = new Given(path);
    this.#sender.credentials = this.listVariants(null)[0]!;
    return true;
  }

  /** `setup` may give only a header that the login needs too, such as a tenant. */
  async #acceptsGivenSession(): Promise<boolean> {
    const sender = this.#sender;
    const { given } = sender;
    if (given === null) return false;
    const tests = this.#endpoints
      .filter(({ description }) => description?.sessionRole === undefined)
      .map(({ template }) => template)
      .filter(
        (one) => ![affectsSession, isRegistration, isDeletion, isDestructive].some((is) => is(one)),
      )
      .filter(({ route }) => !route.includes('{'));
    let isRefused = false;
    for (const template of tests.slice(0, MAX_SESSION_TESTS)) {
      const { outcome: first } = await sender.send(template);
      isRefused ||= lacksLogin(first);
      if (isRefusal(first)) continue;
      sender.given = null;
      const { outcome } = await sender.send(template);
      sender.given = given;
      if (lacksLogin(outcome)) return true;
    }
    return !isRefused;
  }

  async #guessLogin(): Promise<string | null> {
    return (await this.#tryUsers(this.#listKnownUsers())) ?? (await this.#useNewUser());
  }

  async #guessLoginAfterVisit(): Promise<string | null> {
    const refused = [...this.attempts.values()].find(({ outcome }) => outcome.status === 403);
    if (refused === undefined || !(await findVisit(this.#sender, this.#endpoints, refused)))
      return null;
    return this.#guessLogin();
  }

  /** Renews the sources that the credentials refer to, after a logout or a change of the account. */
  async logInAgain(): Promise<void> {
    const { credentials, sources } = this.#sender;
    if (this.#user === null) return;
    this.#sender.credentials = ANONYMOUS;
    if (sources.has(OWN_ACCOUNT)) await this.#useNewUser();
    else await this.#tryUsers([this.#user, { ...this.#user, password: NEW_PASSWORD }]);
    this.#sender.credentials = credentials;
  }

  async #useNewUser(): Promise<string | null> {
    const user = await this.#register();
    if (user === null) return this.#tryUsers([{ origin: '' }]);
    const source = await this.#tryUsers([user, { ...user, username: user.email }]);
    return source ?? this.#adopt(OWN_ACCOUNT, user);
  }

  /** Lists the ways to present the token or an API key, for a request that was refused. */
  listVariants(refusal: Outcome | null): Credentials[] {
    const { authentication } = this.#settings;
    const { credentials, variables } = this.#sender;
    const named =
      authentication?.kind === 'key' && authentication.place === 'header'
        ? [authentication.name]
        : [];
    const read = (refusal?.reads ?? [])
      .filter(({ place, path }) => place === 'header' && MAYBE_CREDENTIAL.test(String(path[0])))
      .map(({ path }) => String(path[0]));
    const custom = [...named, ...read]
      .map((name) => name.toLowerCase())
      .filter((name) => name !== 'authorization');
    const given = authentication?.kind === 'token' ? authentication.scheme : undefined;
    const hasScheme = this.#token !== null && String(this.#sender.read(this.#token)).includes(' ');
    const schemes = new Set([
      ...(hasScheme ? [''] : []),
      ...(given === undefined ? [] : [`${given} `.trimStart()]),
      ...SCHEMES,
    ]);
    const present = (value: Prefixed['value']): Credentials['headers'][] => {
      const own = [...new Set(custom)].map((name) => ({ [name]: value }));
      const usual = [...schemes].map((scheme) => ({
        authorization: scheme === '' ? value : new Prefixed(scheme, value),
      }));
      return [...own, ...usual];
    };
    const keys = Object.keys(variables).filter(
      (name) => KEY_VARIABLE.test(name) && variables[name] !== '',
    );
    return [
      ...(this.#token === null ? [] : present(this.#token)),
      ...keys
        .flatMap((name) => present(new Variable(name)).slice(0, custom.length + 1))
        .map((key) => ({ ...credentials.headers, ...key })),
    ].map((headers) => ({ ...credentials, headers }));
  }

  #listKnownUsers(): User[] {
    const { seedUsers } = this.#settings;
    const names = Object.keys(this.#sender.variables);
    const [email, password] = [
      /(ADMIN|SEED|ROOT|DEFAULT)\w*_(EMAIL|USERNAME)$/,
      /(ADMIN|SEED|DEFAULT)\w*_PASS(WORD)?$/,
    ].map((pattern) =>
      names.find(
        (name) => pattern.test(name) && !/MONGO|POSTGRES|MYSQL|PGADMIN|RABBIT|DB_/.test(name),
      ),
    );
    const body = this.#logins[0]?.description?.body;
    const isGiven = listChildren(this.#sender.data).some(([key]) => PASSWORD.test(String(key)));
    return [
      ...(isGiven ? [{ origin: '`setup`' }] : []),
      ...(typeof body === 'object' && body?.isExample === true ? [{ origin: '' }] : []),
      ...seedUsers.map((user) => ({ ...user, origin: user.file })),
      ...(email === undefined || password === undefined
        ? []
        : [{ email: new Variable(email), password: new Variable(password), origin: email }]),
    ];
  }

  async #register(): Promise<User | null> {
    for (const endpoint of this.#registrations) {
      const attempt = await this.#solve(endpoint, this.#context);
      if (!isSuccess(attempt)) continue;
      const user = readUser(attempt, endpoint.name);
      if (user.password === undefined) continue;
      const template = fixUniqueText(attempt.template, attempt.number);
      this.#sender.sources.set(OWN_ACCOUNT, { template, outcome: attempt.outcome, after: [] });
      return user;
    }
    return null;
  }

  /** Returns the name of the source that has the token or the cookies. */
  async #tryUsers(users: readonly User[]): Promise<string | null> {
    for (const user of users)
      for (const endpoint of this.#logins) {
        const attempt = await this.#solve(endpoint, {
          ...this.#context,
          pin: (field) => pinUser(user, field),
        });
        if (!isSuccess(attempt)) continue;
        const { sources } = this.#sender;
        const template = fixUniqueText(attempt.template, attempt.number);
        const after = sources.has(OWN_ACCOUNT) ? [OWN_ACCOUNT] : [];
        sources.set(endpoint.name, { template, outcome: attempt.outcome, after });
        if (this.#adopt(endpoint.name, { ...readUser(attempt, ''), ...user }) !== null)
          return endpoint.name;
      }
    return null;
  }

  #adopt(source: string, user: User): string | null {
    const { body, cookies } = this.#sender.sources.get(source)!.outcome;
    const isBare = typeof body === 'string' && /^[\w.-]{20,}$/.test(body);
    const { authentication } = this.#settings;
    const recorded =
      authentication !== null && 'source' in authentication
        ? authentication.source.path
        : undefined;
    const path = findToken(body, isBare ? [] : recorded);
    const { given, visit } = this.#sender;
    // A login may mark the session of an earlier cookie, but a registration rarely does.
    const hadCookies = visit !== ANONYMOUS || Object.keys(given?.cookies ?? {}).length > 0;
    const hasCookies = Object.keys(cookies).length > 0 || (hadCookies && source !== OWN_ACCOUNT);
    if (path === undefined && !hasCookies) return null;
    this.#token = path === undefined ? null : new Reference(source, path);
    this.#user = user;
    this.summary =
      source === OWN_ACCOUNT
        ? user.origin
        : `${source}${user.origin === '' ? '' : `, as a user from ${user.origin}`}`;
    return source;
  }

  async #solve(endpoint: Endpoint, context: DraftContext): Promise<Attempt> {
    const attempt = await solve(endpoint, context, (template) => this.#sender.send(template));
    const earlier = this.attempts.get(endpoint);
    if (earlier === undefined || !isSuccess(earlier)) this.attempts.set(endpoint, attempt);
    return attempt;
  }
}

/** 403 may also be about a role or a CSRF token. */
function lacksLogin(outcome: Outcome): boolean {
  return isRefusal(outcome) && outcome.status !== 403;
}

function findToken(body: unknown, known?: readonly Key[]): readonly Key[] | undefined {
  const paths = [
    known,
    ...TOKEN_KEYS.map((key) => findValue(body, (name) => key.test(name))),
    findValue(body, (name, _, value) => !/refresh/i.test(name) && JWT.test(String(value))),
  ];
  return paths.find((one) => one != null && typeof getAt(body, one) === 'string') ?? undefined;
}

function pinUser({ email, username, password }: User, { address, name, value }: Field): unknown {
  if (address[0] !== 'body' || (typeof value === 'object' && value?.constructor === Object))
    return undefined;
  if (PASSWORD.test(name)) return /new/i.test(name) ? NEW_PASSWORD : password;
  if (/^e-?mail(_?address)?$/i.test(name)) return email;
  if (/^user_?name$/i.test(name)) return username ?? email;
  return /^(login|identifier|user)$|or_?(email|username)/i.test(name)
    ? (email ?? username)
    : undefined;
}

function readUser({ template, number }: Attempt, origin: string): User {
  const fields = listFields(fixUniqueText(template, number)).filter(
    ({ address }) => address[0] === 'body',
  );
  const read = (pattern: RegExp): unknown => fields.find(({ name }) => pattern.test(name))?.value;
  return {
    email: read(/e-?mail/i),
    username: read(/^(user_?name|login|handle)$/i),
    password: read(PASSWORD),
    origin,
  };
}
