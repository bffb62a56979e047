import { defineFault, ONE } from '../fault-definition.ts';
import { needed } from '../fault-keys.ts';
import { NOTHING, onEach } from '../node-endings.ts';

/** Connection and DNS faults, for programs that use TCP. */
export const SOCKETS = {
  'reset-connections': defineFault({
    says: 'all TCP connections of a node are reset on both sides, as by a firewall, even in the middle of a response',
    on: 'sockets',
    keys: { target: needed('target', 'target', 'the nodes whose connections are reset') },
    atOnce: true,
    begin: ({ target }, site) =>
      onEach(target, site, ({ host, effect }) => {
        effect.count += host.sockets?.resetConnections() ?? 0;
        return NOTHING;
      }),
    words: ({ target }) => `reset all connections of ${target}`,
    describePast: ({ target }) => `reset all connections of ${target}`,
    effectUnit: () => ['connection', 'reset'],
    nemesisEntries: {
      'reset-connections': {
        says: 'all connections of one server are reset, even in the middle of a response',
        draw: () => ({ target: ONE }),
      },
    },
  }),
  'failing-names': defineFault({
    says: 'DNS lookups from this node fail',
    on: 'sockets',
    keys: { target: needed('target', 'target', 'the nodes whose DNS lookups fail') },
    begin: ({ target }, site) =>
      onEach(target, site, ({ host, effect }) => {
        host.sockets?.failNames(effect, true);
        return () => host.sockets?.failNames(effect, false);
      }),
    words: ({ target }) => `fail DNS lookups on ${target}`,
    describePast: ({ target }) => `broke DNS on ${target}`,
    effectUnit: () => ['lookup', 'failed'],
    nemesisEntries: {
      'failing-names': {
        says: 'DNS lookups from one server fail',
        draw: () => ({ target: ONE }),
      },
    },
  }),
};
