import type { ReadyCheck } from '../service.ts';
import type { ComposeValue, Place } from './compose-value.ts';
import type { ContainerPaths } from './container-paths.ts';
import type { Container } from './container.ts';
import type { Command } from './dockerfile.ts';
import { expandShellVariables } from './interpolate.ts';
import { getShellScript } from './words.ts';

const LOCAL_HOST = String.raw`(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\]|\$\(hostname[^)]*\)|NAME)`;
const UNIT_SECONDS: Readonly<Record<string, number>> = { us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };
/** The default time limit of a readiness check. */
const MIN_TIMEOUT_SECONDS = 120;

/** Converts the health check of a Node.js service. Returns null if the default applies. */
export function readHealthCheck(
  container: Container,
  paths: ContainerPaths,
  canRun: (command: ReadyCheck['command']) => boolean,
): { readonly ready: ReadyCheck; readonly place: Place } | null {
  const section = container.value.get('healthcheck');
  const test = readTest(section.get('test')) ?? container.image.healthcheck;
  if (test === null || test.words[0] === 'NONE' || section.get('disable').flag()) return null;
  const { place } = test;
  const check = convertTest(test.words, container, paths);
  if (check === null || (check.command !== undefined && !canRun(check.command))) {
    container.findings.note(
      place,
      `The health check of ${container.name} cannot be simulated, so it is ready when it listens on a port or is idle. Set \`ready\` to change that.`,
      'ready',
    );
    return null;
  }
  const retries = section.get('retries').isSet ? section.get('retries').count() : 3;
  const seconds = Math.ceil(
    readSeconds(section.get('start_period'), 0) +
      retries * readSeconds(section.get('interval'), 30),
  );
  return {
    ready: seconds > MIN_TIMEOUT_SECONDS ? { ...check, timeout: `${seconds}s` } : check,
    place,
  };
}

function readTest(test: ComposeValue): Command | null {
  if (!test.isSet) return null;
  const words = test.isList ? test.items().map((item) => item.text()) : ['CMD-SHELL', test.text()];
  if (!['CMD', 'CMD-SHELL', 'NONE'].includes(words[0] ?? 'NONE'))
    test.reject(
      'the list must start with CMD, CMD-SHELL or NONE',
      `write ['CMD', '${words[0]!}', ...]`,
    );
  return words.length === 0 ? null : { words, place: test.place };
}

function convertTest(
  [form, ...words]: readonly string[],
  container: Container,
  paths: ContainerPaths,
): ReadyCheck | null {
  const script = form === 'CMD' ? getShellScript(words) : words.join(' ');
  const line = script === null ? words.join(' ') : expandShellVariables(script, container.plainEnv);
  if (/^\s*(\S*\/)?(node|npm|yarn|pnpm|npx|tsx)\s/.test(line)) {
    if (/\s(-e|--eval|-p)\s/.test(line)) return findInlineRequest(line, container);
    if (script === null) return { command: words.map((word) => paths.rewrite(word)) };
    return { command: paths.rewrite(script.replace(/\s*\|\|\s*exit \d+\s*$/, '')) };
  }
  const [, port] =
    /\b(?:nc|ncat|netcat)\s[^&|;]*\s(\d+)\b/.exec(line) ??
    /\/dev\/tcp\/[^/]+\/(\d+)/.exec(line) ??
    [];
  if (port !== undefined) return { port: Number(port) };
  const request = /\b(curl|wget)\s/.test(line) ? findRequest(line, container) : null;
  // Without --fail, curl succeeds for any status.
  const acceptsErrors = /\bcurl\s/.test(line) && !/\s(-[a-zA-Z]*f|--fail)|\bgrep\b/.test(line);
  return request !== null && acceptsErrors ? { port: request.port } : request;
}

/** Finds the request of a script such as `node -e "fetch('http://localhost:' + process.env.PORT)"`. */
function findInlineRequest(script: string, container: Container): ReadyCheck | null {
  const { plainEnv } = container;
  const line = script
    .replaceAll(
      /process\.env\.(\w+)(?:\s*(?:\|\||\?\?)\s*['"]?(\d+)['"]?)?/g,
      (_all, name: string, fallback = '?') => plainEnv[name] ?? String(fallback),
    )
    .replaceAll(/\$\{(\d+)\}|['"]\s*\+\s*\(?(\d+)\)?(?:\s*\+\s*['"])?/g, '$1$2')
    .replaceAll('`', "'");
  const [port, path = '/'] = [/\bport:\s*['"]?(\d+)/, /\bpath:\s*['"](\/[^\s'"]*)/].map(
    (option) => option.exec(line)?.[1],
  );
  if (port !== undefined && /\bhttp\b/.test(line)) return { http: path, port: Number(port) };
  return findRequest(line, container);
}

function findRequest(line: string, { name }: Container): ReadyCheck | null {
  const host = LOCAL_HOST.replace('NAME', name.replaceAll('.', '\\.'));
  const url = new RegExp(`(?:(https?)://|\\s)${host}(?::(\\d+))?(/[^\\s'"|;)]*)?(?=[\\s'"|;)]|$)`);
  const match = url.exec(line);
  if (match === null) return null;
  const [, scheme, port = scheme === 'https' ? '443' : '80', path = '/'] = match;
  return scheme === 'https' ? { port: Number(port) } : { http: path, port: Number(port) };
}

function readSeconds(value: ComposeValue, fallback: number): number {
  if (!value.isSet) return fallback;
  const text = value.text();
  if (!/^(0|(\d+(\.\d+)?(us|ms|s|m|h))+)$/.test(text))
    value.reject(`expected a duration (got "${text}")`, 'write a duration such as 30s or 1m30s');
  return [...text.matchAll(/([\d.]+)([a-z]+)/g)].reduce(
    (sum, [, amount, unit]) => sum + Number(amount) * UNIT_SECONDS[unit!]!,
    0,
  );
}
