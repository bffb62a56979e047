import { toTexts, fact } from '../../../util/index.ts';
import { ConnectionScope } from '../connection-faults.ts';
import { defineFault } from '../fault-definition.ts';
import { omittableKey, optionalKey, requiredKey } from '../fault-keys.ts';
import { getMockErrors, type MockError } from '../mock-errors.ts';

/** Faults of the mocks that stand for third-party APIs. */
export const MOCKS = {
  'error-responses': defineFault({
    description:
      'an HTTP mock refuses requests with an error status and a Retry-After header, and does not run their handlers',
    on: 'sockets',
    keys: {
      target: requiredKey('target', 'target', 'the HTTP mocks that refuse requests'),
      from: omittableKey('target', 'from', 'the nodes whose requests are refused; default: any'),
      status: optionalKey('status', 'status', 'the status, such as 429; default 503', 503),
      retryAfter: optionalKey(
        'duration',
        'retryAfterUs',
        'the wait that Retry-After asks for, in whole seconds; default 1s',
        1_000_000,
      ),
      retryAfterFormat: optionalKey(
        'retry-after format',
        'retryAfterFormat',
        'whether Retry-After holds `seconds` (default) or an HTTP `date`',
        'seconds',
      ),
    },
    begin: (action, context) => {
      const scope = new ConnectionScope({ ...action, to: action.target }, context);
      const errors = getMockErrors(context.world.simulation);
      const error: MockError = { ...action, scope, effect: context.effect };
      errors.add(error);
      const end = (): void => {
        errors.delete(error);
      };
      return { targets: scope.to, end, endAmong: end };
    },
    format: (text) => fact`make ${describeResponse(toTexts(text))}`,
    describePast: (text) => `made ${describeResponse(text)}`,
    effectUnit: () => ['request', 'refused'],
  }),
};

function describeResponse(
  text: Readonly<Record<'target' | 'from' | 'status' | 'retryAfter' | 'retryAfterFormat', string>>,
): string {
  const callers = text.from === '' ? '' : ` to ${text.from}`;
  const format = text.retryAfterFormat === 'date' ? ', as a date' : '';
  return `${text.target} respond${callers} with ${text.status} (Retry-After ${text.retryAfter}${format})`;
}
