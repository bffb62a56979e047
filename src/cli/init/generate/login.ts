import type { Api, Authentication, Operation, RequestBody } from '../api/operation.ts';
import { findField, isRecord, replaceUniqueText } from '../api/sample-values.ts';
import type { Findings } from '../findings.ts';
import { Code, formatAccess, formatValue, joinText } from './code.ts';
import { createRequest, type Target } from './requests.ts';

const LOGIN = /(log-?in|sign-?in|sessions?|token|auth|authenticate)\/?$/i;
const REGISTER = /(register|registration|sign-?up|users?|accounts?)\/?$/i;
const TOKEN_FIELDS = [/^access_?token$/i, /^(token|jwt)$/i, /^(?!refresh|csrf).*token$/i];
/** For a response that is not documented. */
const USUAL_TOKEN = 'body.token ?? body.accessToken ?? body.access_token ?? body.data?.token';

type WithBody = Omit<Operation, 'body'> & { readonly body: RequestBody };

/** The body of `setup`, which returns the options that authenticate a request. */
export interface Setup {
  readonly lines: readonly string[];
  /** False if it only returns a fixed key. */
  readonly sendsRequests: boolean;
}

/** Returns null if the API needs no credentials, or if nothing shows how to get them. */
export function generateSetup(api: Api, target: Target, findings: Findings): Setup | null {
  const { authentication, operations } = api;
  const isNeeded = api.file === null || operations.some(({ isSecured }) => isSecured);
  const login = operations.find((one) => takesPassword(one, LOGIN));
  const variable = authentication?.kind === 'key' ? findKeyVariable(target) : undefined;
  if (login !== undefined && variable === undefined && authentication?.kind !== 'basic') {
    const register = operations.find((one) => takesPassword(one, REGISTER) && !one.isSecured);
    return generateLogin(
      login as WithBody,
      register as WithBody | undefined,
      api,
      target,
      findings,
    );
  }
  if (!isNeeded || authentication === null) return null;
  if (authentication.kind === 'key' && authentication.place === 'query') {
    findings.skipped.push(
      `The API key: add \`${authentication.name}\` to the query of each request.`,
    );
    return null;
  }
  const secret = variable ?? findKeyVariable(target);
  if (secret === undefined || authentication.kind === 'basic')
    findings.skipped.push('Credentials: the description shows no login. Put them in `setup`.');
  else findings.guessed.push(`The API accepts ${secret} as its credential.`);
  const value = secret === undefined ? 'TODO' : target.readVariable(secret);
  const options =
    authentication.kind === 'basic'
      ? { headers: { authorization: joinText('Basic ', new Code("btoa('user:TODO')")) } }
      : authentication.kind === 'cookie'
        ? { cookies: { session: value } }
        : { headers: createHeader(authentication, value) };
  return { lines: formatValue(options, '    ', 'return ', ';'), sendsRequests: false };
}

function findKeyVariable({ variables }: Target): string | undefined {
  return Object.keys(variables).find(
    (name) => /^(X_|APP_|ADMIN_)?(API|AUTH)_(KEY|TOKEN)$/.test(name) && variables[name] !== '',
  );
}

function takesPassword({ method, path, body }: Operation, pattern: RegExp): boolean {
  const fields = typeof body === 'object' ? body?.value : undefined;
  return (
    method === 'post' &&
    !path.includes('{') &&
    pattern.test(path) &&
    findField(fields, (key) => /^(password|passwd|client_?secret)$/i.test(key)) !== null
  );
}

function generateLogin(
  login: WithBody,
  register: WithBody | undefined,
  api: Api,
  target: Target,
  findings: Findings,
): Setup {
  const fix = (value: unknown): unknown =>
    replaceUniqueText(value, ({ prefix, suffix }) => `${prefix}0${suffix}`);
  const [credentials, user] = [fix(login.body.value), fix(register?.body.value)];
  const lines: string[] = [];
  const send = (operation: WithBody, value: unknown, before: string): void => {
    const request = createRequest('http', target.service, {
      ...operation,
      body: { ...operation.body, value },
    });
    lines.push(...formatValue(request, '    ', before, ';'));
  };
  if (register !== undefined) {
    lines.push('    // The user may already exist, so only the login is checked.');
    send(register, login.body.isExample ? adopt(user, credentials) : user, 'await ');
  }
  const canSucceed = login.body.isExample || register !== undefined;
  if (!canSucceed)
    lines.push('    // Replace these credentials with those of a user in your seed data.');
  send(
    login,
    login.body.isExample ? credentials : adopt(credentials, user),
    'const login = await ',
  );
  // With guessed credentials, the public part of the API is still worth testing.
  if (canSucceed && api.file !== null)
    lines.push(
      '    assert(login.status < 400, `login failed: ${login.status} ${JSON.stringify(login.body)}`);',
    );
  else lines.push('    if (login.status >= 400) return {};');
  if (!canSucceed)
    findings.skipped.push(`Credentials for POST ${login.path}: put those of a user in \`setup\`.`);
  const how = register === undefined ? '' : ` as a user from POST ${register.path}`;
  if (api.file === null) findings.guessed.push(`Clients log in with POST ${login.path}${how}.`);
  else if (canSucceed) findings.found.push([api.file, `login with POST ${login.path}${how}`]);
  return { lines: [...lines, ...returnCredentials(login, api, findings)], sendsRequests: true };
}

/** Replaces the fields of `target` with those of `source` that have the same name. */
function adopt(target: unknown, source: unknown): unknown {
  if (!isRecord(target) || !isRecord(source)) return source ?? target;
  return Object.fromEntries(
    Object.entries(target).map(([key, value]) => {
      const own = Object.hasOwn(source, key) ? source[key] : undefined;
      const isConfirmation = /password/i.test(key) && own === undefined;
      return [key, adopt(value, isConfirmation ? source['password'] : own)];
    }),
  );
}

function returnCredentials(login: Operation, api: Api, findings: Findings): string[] {
  const { authentication } = api;
  const cookies = new Code('login.cookies');
  if (authentication?.kind === 'cookie') return formatValue({ cookies }, '    ', 'return ', ';');
  const path = TOKEN_FIELDS.map((pattern) =>
    findField(login.response, (key) => pattern.test(key)),
  ).find((found) => found !== null);
  if (path !== undefined) {
    const headers = createHeader(authentication, new Code(formatAccess('login.body', path)));
    return formatValue({ headers }, '    ', 'return ', ';');
  }
  findings.guessed.push('The login returns a cookie, or a field such as `token` or `accessToken`.');
  const headers = createHeader(authentication, new Code('token'));
  return [
    '    const { body } = login;',
    `    const token = ${USUAL_TOKEN};`,
    '    if (token === undefined) return { cookies: login.cookies };',
    ...formatValue({ headers }, '    ', 'return ', ';'),
  ];
}

function createHeader(authentication: Authentication | null, value: string | Code): object {
  return authentication?.kind === 'key'
    ? { [authentication.name]: value }
    : { authorization: joinText('Bearer ', value) };
}
