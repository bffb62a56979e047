import { defineFault, RANDOM_SERVER } from '../fault-definition.ts';
import { requiredKey } from '../fault-keys.ts';
import { NO_OP, applyToTargets } from '../node-faults.ts';
import { fact } from '../../../util/index.ts';

/** Connection and DNS faults, for programs that use TCP. */
export const SOCKETS = {
  'reset-connections': defineFault({
    description:
      'all TCP connections of a node are reset on both sides, as by a firewall, even in the middle of a response',
    on: 'sockets',
    keys: { target: requiredKey('target', 'target', 'the nodes whose connections are reset') },
    atOnce: true,
    traits: ['resets-connections'],
    begin: ({ target }, context) =>
      applyToTargets(target, context, ({ host, effect }) => {
        effect.count += host.sockets?.resetConnections() ?? 0;
        return NO_OP;
      }),
    format: ({ target }) => fact`reset all connections of ${target}`,
    describePast: ({ target }) => `reset all connections of ${target}`,
    effectUnit: () => ['connection', 'reset'],
    nemesisEntries: {
      'reset-connections': {
        description: 'all connections of one server are reset, even in the middle of a response',
        draw: () => ({ target: RANDOM_SERVER }),
      },
    },
  }),
  'dns-failure': defineFault({
    description: 'DNS lookups from this node fail',
    on: 'sockets',
    keys: { target: requiredKey('target', 'target', 'the nodes whose DNS lookups fail') },
    begin: ({ target }, context) =>
      applyToTargets(target, context, ({ host, effect }) => {
        host.sockets?.setDnsFailure(effect, true);
        return () => host.sockets?.setDnsFailure(effect, false);
      }),
    format: ({ target }) => fact`fail DNS lookups on ${target}`,
    describePast: ({ target }) => `broke DNS on ${target}`,
    effectUnit: () => ['lookup', 'failed'],
    nemesisEntries: {
      'dns-failure': {
        description: 'DNS lookups from one server fail',
        draw: () => ({ target: RANDOM_SERVER }),
      },
    },
  }),
};
