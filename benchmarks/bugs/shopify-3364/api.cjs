// Looks up a product, and reports how long each retry has waited.
const { createGraphQLClient } = require('@shopify/graphql-client');

const QUERY = 'query ($handle: String) { product(handle: $handle) { id } }';

require('../../common/serve.cjs')({
  async 'POST /searches'(handle) {
    const retries = [];
    let respondedMs;
    const client = createGraphQLClient({
      url: 'http://shop/graphql',
      headers: { 'content-type': 'application/json' },
      retries: 3,
      customFetchApi: (url, options) =>
        fetch(url, { ...options, signal: AbortSignal.timeout(5000) }),
      logger({ type, content }) {
        if (type === 'HTTP-Response') respondedMs = performance.now();
        const askedMs = 1000 * content.lastResponse?.headers.get('retry-after');
        if (type === 'HTTP-Retry' && askedMs > 0)
          retries.push({ askedMs, waitedMs: Math.round(performance.now() - respondedMs) });
      },
    });
    const { data } = await client.request(QUERY, { variables: { handle } });
    return { data, retries };
  },
});
