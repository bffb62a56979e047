import type { Framework, FrameworkHost } from './framework.ts';
import { findPrototype, watchMethod } from './intercept.ts';

/** Reports the exceptions of NestJS. Its routes are those of its adapter, Express or Fastify. */
export function watchNest({ reportError }: FrameworkHost): Framework {
  return {
    onModule(file, exports) {
      if (!file.endsWith('/@nestjs/core/exceptions/exceptions-handler.js')) return;
      watchMethod(findPrototype(exports, 'ExceptionsHandler'), 'next', {
        before: (_, [exception]) => {
          // The message of a failed validation is only "Bad Request Exception".
          const details = (exception as { response?: { message?: unknown } }).response?.message;
          for (const error of Array.isArray(details) ? details : [exception]) reportError(error);
        },
      });
    },
    listApps: () => [],
  };
}
