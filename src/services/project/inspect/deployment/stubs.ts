import { Call } from '../code.ts';
import type { Deployment, Program } from './deployment.ts';
import {
  findService,
  isMappable,
  isRead,
  listEndpoints,
  nameService,
  parsePort,
  type Endpoint,
} from './endpoints.ts';
import { findKind } from './servers.ts';
import { maskSecrets } from '../../../../util/index.ts';

/** Vendor SDKs whose host is fixed, so that it appears in no variable. */
const SDK_HOSTS: Readonly<Record<string, string>> = {
  stripe: 'api.stripe.com',
  '@sendgrid/mail': 'api.sendgrid.com',
  resend: 'api.resend.com',
  postmark: 'api.postmarkapp.com',
  'mailgun.js': 'api.mailgun.net',
  twilio: 'api.twilio.com',
  '@slack/web-api': 'slack.com',
  openai: 'api.openai.com',
  '@anthropic-ai/sdk': 'api.anthropic.com',
};
/** URLs that a service puts into links and headers, and does not call. */
const OWN_URL =
  /CORS|ORIGIN|FRONTEND|CALLBACK|REDIRECT|PUBLIC|DOMAIN|AUDIENCE|^(VITE|REACT_APP)_|^(APP|BASE|SITE|WEB|CLIENT|SERVER|BACKEND|HOST|NEXTAUTH)(_BASE)?_UR[LI]$|^URL$/;
/** Such as `listen(4000)` and `const port = process.env.PORT || 4000`. */
const DEFAULT_PORT =
  /(?:\blisten\((?:\{\s*port:\s*)?|\bPORT\)?\s*(?:\|\||\?\?)\s*['"]?|\b(?:PORT|port) = )(\d{4,5})\b/;

/** Adds a mock for each HTTP API that the programs call, and connects the programs to each other. */
export function addStubs(deployment: Deployment): void {
  for (const endpoint of listEndpoints(deployment)) {
    const { url, variable } = endpoint;
    if (findKind(deployment, endpoint) !== undefined || OWN_URL.test(variable)) continue;
    // An SDK reads its own variables, such as SENTRY_DSN.
    const vendor = variable.split('_')[0]!.toLowerCase();
    const hasSdk = deployment.packages.some(({ manifest }) =>
      Object.keys(manifest.dependencies).some((name) => name.includes(vendor)),
    );
    if (!hasSdk && !isRead(deployment, endpoint)) continue;
    if (url?.protocol === 'http:' || url?.protocol === 'https:') connect(deployment, endpoint, url);
  }
  connectPrograms(deployment);
  for (const [sdk, host] of Object.entries(SDK_HOSTS)) {
    if (
      deployment.findDependency([sdk]) === undefined ||
      findService(deployment, host, 443) !== undefined
    )
      continue;
    const name = deployment.chooseName(host.split('.').at(-2)!);
    createStub(deployment, name, `the ${sdk} package`, host);
    deployment.hosts.set(host, name);
  }
}

function findPort({ sources }: Deployment, { env, folder }: Program): number {
  const [written] = sources.search(DEFAULT_PORT, folder);
  return parsePort(env['PORT']) ?? parsePort(DEFAULT_PORT.exec(written?.text ?? '')?.[1]) ?? 3_000;
}

/** Follows the addresses in the code at which one package calls another on a developer's machine. */
function connectPrograms(deployment: Deployment): void {
  const services = deployment.programs.filter(({ isJob }) => !isJob);
  for (const program of services.filter(({ hasPort }) => hasPort)) {
    const port = findPort(deployment, program);
    const address = new RegExp(`//(?:localhost|127\\.0\\.0\\.1):${port}\\b`);
    const isCalled = services.some(
      (other) =>
        findPort(deployment, other) !== port && deployment.sources.has(address, other.folder),
    );
    if (isCalled && findService(deployment, 'localhost', port) === undefined)
      deployment.hosts.set(`localhost:${port}`, program.name);
  }
}

function connect(
  deployment: Deployment,
  { program, variable, host, port: written }: Endpoint,
  url: URL,
): void {
  const port = written ?? (url.protocol === 'https:' ? 443 : 80);
  if (findService(deployment, host, port) !== undefined) return;
  const isLocal = host === 'localhost';
  const owners = isLocal
    ? deployment.programs.filter((other) => other.hasPort && findPort(deployment, other) === port)
    : [];
  if (owners.length > 0) {
    if (!owners.includes(program)) deployment.hosts.set(`localhost:${port}`, owners[0]!.name);
    return;
  }
  const name = nameService(
    deployment,
    host,
    variable.replace(/(_(API|BASE|SERVICE))*_(UR[LI]|ENDPOINT|HOST|DSN)$/, ''),
  );
  const hasOwnPort = !isLocal && port !== 80 && port !== 443;
  createStub(deployment, name, variable, url.host, hasOwnPort ? port : undefined);
  if (isLocal) deployment.hosts.set(`localhost:${port}`, `${name}:80`);
  else if (!isMappable(host)) {
    // The mock responds to any path, so it does not need the real token of a webhook.
    const path = maskSecrets(url.pathname.replace(/\/$/, ''));
    const value = `${url.protocol}//${name}${hasOwnPort ? `:${port}` : ''}${path}`;
    for (const other of deployment.programs.filter(
      ({ env }) => env[variable] === program.env[variable],
    ))
      deployment.configure(other.name, { env: { [variable]: value } });
  } else if (host !== name) deployment.hosts.set(host, name);
}

function createStub(
  deployment: Deployment,
  name: string,
  user: string,
  host: string,
  port?: number,
): void {
  const routes = { '*': { status: 200, body: {} } };
  const value = new Call('http', routes, { lostResponseRate: 0.05, port });
  const comment = `A mock for ${user}. Add routes such as 'POST /v1/items' for real responses.`;
  deployment.services.set(name, { value, comment });
  deployment.findings.guessed.push(
    `${name} mocks ${host} (${user}). It responds 200 {} to every request, and loses 5% of the responses.`,
  );
}
