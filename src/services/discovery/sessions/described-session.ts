import { replaceUniqueText, type Operation } from '../../project/index.ts';
import { formatOperation } from '../learn/template.ts';
import { NO_OUTCOME, type Session } from './session.ts';

/** Responds as the description says, for a project that does not start. */
export function createDescribedSession(operations: readonly Operation[]): Session {
  const byName = new Map(operations.map((one) => [formatOperation(one.method, one.path), one]));
  return {
    wait: () => Promise.resolve(),
    send({ operation, method, headers, cookies }) {
      const { statuses = [], response, isSecured = false } = byName.get(operation) ?? {};
      const hasCredentials = Object.keys({ ...headers, ...cookies }).length > 0;
      if (isSecured && !hasCredentials) return Promise.resolve({ ...NO_OUTCOME, status: 401 });
      const body = replaceUniqueText(response, ({ prefix, suffix }) => prefix + suffix);
      return Promise.resolve({
        ...NO_OUTCOME,
        status: statuses.find((status) => status < 400) ?? 200,
        isAccepted: true,
        body: body ?? (method === 'post' ? { id: 1, token: 'token' } : {}),
      });
    },
  };
}
