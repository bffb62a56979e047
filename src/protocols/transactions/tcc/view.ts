import { combineViews, defineView } from '../../kit/program-view.ts';
import { TccCoordinator } from './coordinator.ts';
import { Service } from './service.ts';

/** Displays the coordinator's open transactions and each service's reservations. */
export const { view, lane } = combineViews([
  defineView(TccCoordinator, {
    role: 'coordinator',
    line: ({ globals }) => `coordinator of ${globals.size} open transactions`,
    lane: ({ globals }, nameOf) => {
      const open = [...globals.values()];
      const decided = open.some(({ status }) => status === 'confirm' || status === 'cancel');
      return {
        tone: decided ? 'lead' : open.length > 0 ? 'bid' : 'rest',
        role: decided ? 'confirming or cancelling' : open.length > 0 ? 'trying' : 'coordinator',
        label: open.map(({ gid, status }) => (decided ? `${gid} ${status}` : gid)).join(', '),
        fields: Object.fromEntries(
          open.map(({ gid, status, settled, tried, pending }) => [
            gid,
            { status, settled, tried: tried.map(nameOf), pending: pending.map(nameOf) },
          ]),
        ),
      };
    },
  }),
  defineView(Service, {
    role: 'service',
    line: ({ store }) => `service with ${store.frozen.size} reservations`,
    lane: ({ store: { available, frozen, fence } }) => ({
      tone: frozen.size > 0 ? 'bound' : 'rest',
      role: frozen.size > 0 ? 'with reservations' : 'service',
      label: [...frozen.keys()].join(', '),
      fields: {
        available: Object.fromEntries(available),
        frozen: Object.fromEntries(
          [...frozen].map(([gid, changes]) => [
            gid,
            changes.map(({ account, delta }) => `${account} ${delta}`),
          ]),
        ),
        fence: Object.fromEntries(fence),
      },
    }),
  }),
]);
