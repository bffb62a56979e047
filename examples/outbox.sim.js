import { simulation } from 'splitbrain';
import { http } from 'splitbrain/services';

/**
 * Every accepted order must produce an email, even if the shop crashes. The bug is a common one:
 * the relay removes a message from the outbox before delivery is confirmed.
 * See https://github.com/JiRaska/open-bank-oss/pull/3646
 */
function shopWith(name, server) {
  const mail = http({ 'POST /v1/mails': { status: 202 } });
  return simulation({
    name,
    services: { shop: { entry: new URL(server, import.meta.url) }, mail },
    clients: 2,
    async client({ id, http, record, wait }) {
      for (let number = 1; number <= 5; number += 1) {
        await wait('200ms');
        const ordering = record('add', 'mails', `${id}-${number}`);
        try {
          const { status } = await http.post('shop', '/orders', `${id}-${number}`);
          if (status === 201) ordering.ok();
          else ordering.info(`status ${status}`);
        } catch {
          ordering.info('no answer');
        }
      }
      await wait('5s');
      const reading = record('read', 'mails');
      reading.ok(mail.done('POST /v1/mails').map(({ body }) => JSON.parse(body).order));
    },
    faults: { profile: 'default', until: '2s' },
    duration: '8s',
    model: 'set',
  });
}

export const outbox = shopWith('outbox', './outbox/server.js');
export const fixed = shopWith('outbox-fixed', './outbox/fixed.js');

// The former names of the fixed variant.
export { fixed as mended, fixed as 'outbox-mended' };
