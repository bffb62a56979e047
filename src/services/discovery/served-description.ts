import { parseOpenApi, type Api } from '../project/index.ts';
import { ScenarioError } from '../../util/index.ts';
import { isPlainObject } from './learn/template.ts';
import type { LiveRoute } from './probe/observations.ts';
import { createRequest, type Session } from './sessions/session.ts';

const LIKELY_ROUTE = /(openapi|swagger|docs?|documentation|spec)[^{]*$|-json$/i;
const UNLIKELY_ROUTE = /\.(js|css|png|html|ya?ml)$|yaml$|documents?$/i;
/** Middleware serves these without registering a route. */
const USUAL_PATHS = ['/openapi.json', '/swagger.json', '/api-docs.json', '/api/openapi.json'];
const MAX_ROUTES = 6;

/** Returns the OpenAPI description that a service serves as JSON, or the reason why it is unusable. */
export async function fetchDescription(
  session: Session,
  routes: readonly LiveRoute[],
): Promise<Api | string | null> {
  const likely = routes
    .filter(
      ({ method, path }) =>
        method === 'get' && LIKELY_ROUTE.test(path) && !UNLIKELY_ROUTE.test(path),
    )
    .map(({ path }) => path);
  for (const url of new Set([...likely.slice(0, MAX_ROUTES), ...USUAL_PATHS])) {
    const request = createRequest('get', url);
    const { body } = await session.send(request);
    if (!isPlainObject(body) || (body['openapi'] ?? body['swagger']) === undefined) continue;
    try {
      return parseOpenApi(body, request.operation);
    } catch (error) {
      if (error instanceof ScenarioError) return error.message;
      throw error;
    }
  }
  return null;
}
