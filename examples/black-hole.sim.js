import { simulation } from 'splitbrain';
import { gateway } from 'splitbrain/services';

/**
 * One of three replicas fails every request immediately, so it always has the fewest requests in
 * flight. A least-requests load balancer sends it most of the traffic, unless outlier ejection is
 * on. nginx ejects it because it drops connections: it would not eject it for a status of 500.
 */
function shopWith(name, ejection) {
  let failed = 0;
  const stock = (env) => ({ entry: new URL('./stock/server.js', import.meta.url), env });
  return simulation({
    name,
    services: {
      stock1: stock({ DATABASE: 'there' }),
      stock2: stock({ DATABASE: 'there' }),
      stock3: stock({}),
      gateway: gateway({ to: 'http://stock:3000', balancer: 'least-requests', ejection }),
    },
    clients: 8,
    async client({ http, wait }) {
      await wait('200ms');
      for (let visit = 1; visit <= 25; visit += 1) {
        const { status } = await http.get('gateway', '/');
        if (status >= 500) failed += 1;
      }
    },
    faults: 'none',
    duration: '4s',
    always: () => {
      failed = 0;
      return {
        'at most 10% of requests fail': () => failed <= 20 || `${failed} of 200 requests failed`,
      };
    },
  });
}

export const trusting = shopWith('black-hole', 'none');
export const careful = shopWith('black-hole-ejected', 'nginx');
