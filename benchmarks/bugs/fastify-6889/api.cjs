const app = require('fastify')();

app.post('/orders', async ({ body }) => {
  const response = await fetch('http://payments/charges', {
    method: 'POST',
    headers: { 'idempotency-key': body },
    signal: AbortSignal.timeout(3000),
  });
  await response.text();
  return { isPaid: response.ok };
});

app.listen({ host: '0.0.0.0', port: 3000 });
require('../../common/shutdown.cjs')(() => app.close());
