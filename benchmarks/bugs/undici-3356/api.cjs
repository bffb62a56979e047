const { Agent, RetryAgent } = require('undici');

const agent = new RetryAgent(
  new Agent({ connectTimeout: 2000, headersTimeout: 2000, bodyTimeout: 2000 }),
  { maxRetries: 2 },
);

require('../../common/serve.cjs')({
  async 'GET /report'() {
    const { body } = await agent.request({
      origin: 'http://reports:3000',
      path: '/report',
      method: 'GET',
    });
    return body.text();
  },
});
