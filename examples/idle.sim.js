import { simulation } from 'splitbrain';

/**
 * The shop reuses keep-alive connections to a server that closes idle ones. A request can be in
 * flight when the connection closes: https://github.com/nodejs/node/issues/47130
 */
function shopWith(name, server) {
  let lost = 0;
  return simulation({
    name,
    services: {
      shop: { entry: new URL(server, import.meta.url) },
      stock: { entry: new URL('./idle/stock.js', import.meta.url) },
    },
    async client({ http, wait }) {
      for (let visit = 1; visit <= 5; visit += 1) {
        await wait('1975ms');
        const response = await http.get('shop', '/').catch(() => null);
        if (response?.status === 502 && response.body === 'ECONNRESET') lost += 1;
      }
    },
    faults: { profile: 'default', until: '8s' },
    duration: '12s',
    always: () => {
      lost = 0;
      return {
        'no request fails with ECONNRESET': () =>
          lost === 0 || 'a request was sent on a connection that the server was closing',
      };
    },
  });
}

export const idle = shopWith('idle', './idle/server.js');
export const fixed = shopWith('idle-fixed', './idle/fixed.js');

// The former names of the fixed variant.
export { fixed as mended, fixed as 'idle-mended' };
