const { get } = require('node:https');

(async () => {
  for (const url of ['https://payments/v1/charges', 'http://payments/v1/refunds/1']) {
    const response = await fetch(url, { method: 'POST', body: 'x'.repeat(100_000) });
    console.log(response.status, await response.text());
  }
  const options = { servername: 'api.payments.test', maxVersion: 'TLSv1.2', ca: [] };
  get('https://payments/other', options, (response) => {
    console.log(response.resume().statusCode, response.socket.authorized);
  });
})();
