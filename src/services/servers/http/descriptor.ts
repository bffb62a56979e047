import type { ServerDescriptor } from '../descriptor.ts';

export const HTTP: ServerDescriptor = {
  description: 'a mock of a third-party HTTP or HTTPS API, with responses by method and path',
  lacks: 'HTTP/2, WebSockets, certificates (clients trust the mock under any name)',
  options: {
    latencyMs: ['times', 'delay before a response, or a range; default [5, 50] ms'],
    errorRate: ['share', 'fraction of requests that get 503 and have no effect; default 0'],
    lostResponseRate: [
      'share',
      'fraction of requests that take effect but lose their response; default 0',
    ],
    safeToRepeat: ['routes', 'routes whose requests are not side effects, such as POST /search'],
    idempotencyKey: [
      'text',
      'the header, or a field such as body.eventId, that identifies a repeated request; default Idempotency-Key',
    ],
    port: ['count', 'the port to listen on in addition to 443; default 80'],
  },
  hasRoutes: true,
  isMock: true,
  port: 80,
  load: async () => (await import('./index.ts')).createHttpFromMapping,
};
