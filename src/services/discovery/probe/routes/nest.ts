import type { Framework, FrameworkHost } from './framework.ts';
import { readPath, watchMethod } from '../patch.ts';

/** Reports the exceptions of NestJS. Its routes are those of its adapter, Express or Fastify. */
export function watchNest({ reportError }: FrameworkHost): Framework {
  return {
    onModule(file, exports) {
      if (!file.endsWith('/@nestjs/core/exceptions/exceptions-handler.js')) return;
      watchMethod(readPath(exports, 'ExceptionsHandler.prototype'), 'next', {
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
