// The gateway runs as an ordinary Node.js program, so it gets time and randomness from the
// simulated globals.
import { Agent, createServer, request as ask } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import {
  Balancer,
  BREAKER_PRESETS,
  CircuitBreaker,
  EJECTION_PRESETS,
  RateLimiter,
  Retry,
} from '../../../resilience/index.ts';
import { RandomStream } from '../../../sim/index.ts';
import { RETRYABLE_METHODS, type GatewaySettings } from './settings.ts';

const SECOND_US = 1_000_000;
const PAUSE_US = 100_000;

const settings = JSON.parse(process.env['GATEWAY']!) as GatewaySettings;
const { balancer, ejection, breaker, perSecond, maxConcurrency, attempts, timeoutMs } = settings;
const origins = settings.to.map((origin) => new URL(origin));
const nowUs = (): number => Math.round(performance.now() * 1_000);
const stream = new RandomStream(String(Math.random()), 'gateway');
const agent = new Agent({ keepAlive: true });

const servers = new Balancer(
  origins.length,
  { policy: balancer, ejection: ejection === 'none' ? null : EJECTION_PRESETS[ejection] },
  stream,
  nowUs,
);
const circuitBreaker =
  breaker === 'none' ? null : new CircuitBreaker(BREAKER_PRESETS[breaker], nowUs);
const limiter =
  perSecond === 0
    ? null
    : new RateLimiter(
        { policy: 'sliding-window', limit: perSecond, windowUs: SECOND_US, burst: 1 },
        nowUs,
      );
const retry = new Retry(
  { attempts, pauseUs: PAUSE_US, doubles: true, jitter: true, budgetPercent: Infinity },
  stream,
);
let inFlight = 0;

/** The upstream response, `silence` for a timeout, or `broken` for a connection error. */
type Outcome = IncomingMessage | 'silence' | 'broken';

const isSuccess = (outcome: Outcome): boolean =>
  typeof outcome === 'object' && outcome.statusCode! < 500;

function forwardOnce({ method, url, headers }: IncomingMessage, body: Buffer): Promise<Outcome> {
  if (servers.rejectsRequests()) return Promise.resolve('broken');
  const server = servers.begin();
  const { hostname, port } = origins[server]!;
  return new Promise((resolve) => {
    let hasEnded = false;
    const end = (outcome: Outcome): void => {
      // The connection can still fail after the headers of the response.
      if (hasEnded) return;
      hasEnded = true;
      resolve(outcome);
      servers.end(server, isSuccess(outcome), typeof outcome === 'object');
    };
    const upstream = ask(
      { hostname, port, method, path: url, headers, agent, timeout: timeoutMs },
      end,
    );
    let hasTimedOut = false;
    upstream.on('timeout', () => {
      hasTimedOut = true;
      upstream.destroy();
    });
    upstream.on('error', () => {
      end(hasTimedOut ? 'silence' : 'broken');
    });
    upstream.end(body);
  });
}

async function forwardWithRetries(request: IncomingMessage, body: Buffer): Promise<Outcome> {
  retry.called();
  for (let failed = 1; ; failed += 1) {
    const outcome = await forwardOnce(request, body);
    if (isSuccess(outcome) || !RETRYABLE_METHODS.includes(request.method!)) return outcome;
    const pauseUs = retry.pauseUs(failed);
    if (pauseUs === null) return outcome;
    if (typeof outcome === 'object') outcome.resume();
    await sleep(pauseUs / 1_000);
  }
}

function sendError(response: ServerResponse, status: number, error: string): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(JSON.stringify({ error }));
}

async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  if (limiter?.admit() === false) {
    sendError(response, 429, `more than ${perSecond} requests in a second`);
    return;
  }
  if (maxConcurrency > 0 && inFlight >= maxConcurrency) {
    sendError(response, 503, `more than ${maxConcurrency} requests under way`);
    return;
  }
  const permit = circuitBreaker?.begin();
  if (permit === null) {
    sendError(response, 503, 'the circuit breaker is open');
    return;
  }
  inFlight += 1;
  const outcome = await forwardWithRetries(request, Buffer.concat(chunks));
  inFlight -= 1;
  if (permit !== undefined) circuitBreaker!.end(permit, isSuccess(outcome) ? 'well' : 'wrong');
  if (outcome === 'silence') sendError(response, 504, `no answer within ${timeoutMs} ms`);
  else if (outcome === 'broken') sendError(response, 502, 'nobody answers there');
  else {
    response.writeHead(outcome.statusCode!, outcome.headers);
    outcome.pipe(response);
  }
}

createServer((request, response) => {
  // The client may have disconnected in the meantime.
  serve(request, response).catch(() => response.destroy());
}).listen(settings.port);
