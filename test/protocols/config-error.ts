import { ConfigError } from '../../src/protocols/kit/protocol.ts';

/** Returns the ConfigError that `parse` throws as `key: reason; fix`, or `none` if it succeeds. */
export function getConfigError(parse: () => unknown): string {
  try {
    parse();
  } catch (error) {
    if (error instanceof ConfigError) return `${error.key}: ${error.message}; ${error.fix}`;
    throw error;
  }
  return 'none';
}
